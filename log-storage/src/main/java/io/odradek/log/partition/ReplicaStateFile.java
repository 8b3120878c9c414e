package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.UNSYNCED;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The one writer of a log's {@link ReplicaState}. A change goes to the page cache at once, and becomes durable with the
 * next fsync of the log's directory, like the creation or deletion of a file. Thread-safe; no fsync holds the lock.
 */
final class ReplicaStateFile {
    private final Disk disk;
    private final Path directory;
    private volatile ReplicaState state = ReplicaState.INITIAL;
    private long changes;
    /** Whether the page cache may lack the state, or take it for durable although its fsync has failed. */
    private boolean mustRewrite;

    private boolean closed;

    ReplicaStateFile(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Starts from this state. If it is {@link ReplicaFact#UNSYNCED}, the next fsync of the directory writes the file. */
    synchronized void open(ReplicaState found) {
        state = found;
        mustRewrite = has(UNSYNCED);
    }

    long get(ReplicaFact fact) {
        return state.get(fact);
    }

    boolean has(ReplicaFact flag) {
        return get(flag) != 0;
    }

    boolean set(ReplicaFact flag, boolean value) throws IOException {
        return set(flag, value ? 1 : 0);
    }

    /** Returns whether the value has changed. It has not if this throws. */
    synchronized boolean set(ReplicaFact fact, long value) throws IOException {
        if (closed || value == get(fact)) {
            return false;
        }
        ReplicaState next = state.with(fact, value);
        if (fact.needsFsync()) {
            next = next.with(UNSYNCED, 1);
            changes++;
        }
        try (DiskFile file = openFile()) {
            file.write(next.encode(), 0);
        }
        state = next;
        return true;
    }

    /** Fsyncs the file, if it has changed, and then the log's directory. Blocks. */
    void syncWithDirectory() throws IOException {
        if (!has(UNSYNCED)) {
            disk.syncDirectory(directory);
            return;
        }
        long synced = syncFile();
        disk.syncDirectory(directory);
        synchronized (this) {
            if (synced == changes) {
                var _ = OptionalWrites.tryWrite(() -> set(UNSYNCED, false));
            }
        }
    }

    /** Returns the number of changes that are durable. */
    private long syncFile() throws IOException {
        try (DiskFile file = openFile()) {
            long synced;
            synchronized (this) {
                if (mustRewrite && !closed) {
                    file.write(state.encode(), 0);
                    mustRewrite = false;
                }
                synced = changes;
            }
            file.sync();
            return synced;
        } catch (IOException e) {
            synchronized (this) {
                mustRewrite = true;
            }
            throw e;
        }
    }

    private DiskFile openFile() throws IOException {
        return disk.open(directory.resolve(ReplicaState.FILE), Disk.Mode.CREATE);
    }

    /** Ignores the changes of I/O threads that are still running: the file may belong to a reopened log by then. */
    synchronized void close() {
        closed = true;
    }

    synchronized boolean isClosed() {
        return closed;
    }
}
