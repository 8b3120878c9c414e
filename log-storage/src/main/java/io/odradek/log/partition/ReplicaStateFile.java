package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.UNSYNCED;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The one writer of a log's {@link ReplicaState}. A change goes to the page cache, and becomes durable with the
 * next fsync of the log's directory, like the creation or deletion of a file. Thread-safe, except for {@link #get} and
 * {@link #set}, which are confined to the log and never take the lock. No fsync holds it.
 */
final class ReplicaStateFile {
    private final Disk disk;
    private final Path directory;
    private final WriteQueue writes;

    /** What the file has. */
    private volatile ReplicaState state = ReplicaState.INITIAL;

    /** What it will have once the log's queue is drained. It lacks the facts that were {@linkplain #write written} directly, and an idle log has none. */
    private @Nullable ReplicaState submitted;

    private long changes;
    /** Whether the page cache may lack the state, or take it for durable although its fsync has failed. */
    private boolean mustRewrite;

    private boolean closed;

    ReplicaStateFile(Disk disk, Path directory, WriteQueue writes) {
        this.writes = writes;
        this.disk = disk;
        this.directory = directory;
    }

    /** Starts from this state. If it is {@link ReplicaFact#UNSYNCED}, the next fsync of the directory writes the file. */
    synchronized void open(ReplicaState found) {
        state = found;

        mustRewrite = isUnsynced();
    }

    long get(ReplicaFact fact) {
        return latest().get(fact);
    }

    private ReplicaState latest() {
        return submitted == null ? state : submitted;
    }

    /** The log's queue is empty. Confined to the log. */
    void dropCachedCopy() {
        submitted = null;
    }

    long written(ReplicaFact fact) {
        return state.get(fact);
    }

    boolean isUnsynced() {
        return written(UNSYNCED) != 0;
    }

    boolean has(ReplicaFact flag) {
        return get(flag) != 0;
    }

    boolean set(ReplicaFact flag, boolean value) throws IOException {
        return set(flag, value ? 1 : 0);
    }

    /** Returns whether the value has changed. It has not if this throws. */
    boolean set(ReplicaFact fact, long value) throws IOException {
        if (value == get(fact)) {
            return false;
        }
        writes.submit(() -> write(fact, value));
        submitted = writes.defers() ? latest().with(fact, value) : null;
        return true;
    }

    /** Changes the file, bypassing the queue. Blocks. */
    synchronized void write(ReplicaFact fact, long value) throws IOException {
        if (closed || value == written(fact)) {
            return;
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
    }

    /** Fsyncs the file, if it has changed, and then the log's directory. Blocks. */
    void syncWithDirectory() throws IOException {
        if (!isUnsynced()) {
            disk.syncDirectory(directory);
            return;
        }
        long synced = syncFile();
        disk.syncDirectory(directory);
        synchronized (this) {
            if (synced == changes) {
                var _ = OptionalWrites.tryWrite(() -> write(UNSYNCED, 0));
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
