package io.odradek.log.tail;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.OpenFilesException;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one log's files, in order. Until {@link #defer}, each is applied at once. Afterwards they wait for
 * {@link #drain}. A change that meets a shortage stays first and is repeated; any other failure is final.
 *
 * <p>Only the log's owner submits. The monitor guards the list and is never held during I/O, and {@link #io} admits one
 * draining thread.
 */
public final class WriteQueue {
    /** A change of the log's files. It must be safe to repeat after a failure, and must not use the log's state in memory. */
    public interface Change {
        void apply() throws IOException;
    }

    /** A queued change. The list is intrusive, because a broker may have 100,000 empty ones. */
    private static final class Node {
        final long sequence;
        final @Nullable LogFile file;

        /** The first offset that it writes; {@link Long#MAX_VALUE} unless it appends records. */
        final long offset;

        Change change;
        boolean started;

        @Nullable
        Node next;

        Node(long sequence, @Nullable LogFile file, long offset, Change change) {
            this.sequence = sequence;
            this.file = file;
            this.offset = offset;
            this.change = change;
        }
    }

    private final Disk disk;
    private final Object io = new Object();
    private @Nullable Node first;
    private @Nullable Node last;
    private long submitted;
    private volatile @Nullable IOException failure;
    private volatile @Nullable WriteScheduler scheduler;

    /** Null while changes are applied at once. */
    private @Nullable TailMemory memory;

    /** The tail with the latest records. No other keeps bytes that are written. */
    private @Nullable Tail newest;

    /** Guarded by {@link #io}. */
    private boolean closed;

    public WriteQueue(Disk disk) {
        this.disk = disk;
    }

    /** Its calls bypass the queue. */
    public Disk disk() {
        return disk;
    }

    // ------------------------------------------------------------------ for the owner

    /** @param newScheduler null to apply changes at once again, after those that are queued */
    public void defer(@Nullable WriteScheduler newScheduler) {
        scheduler = newScheduler;
        memory = newScheduler == null ? null : newScheduler.memory();
        setNewest(null);
        if (!isEmpty()) {
            schedule(true);
        }
    }

    /** Queues all further changes, for a recovery that has no space for them. */
    public void deferUntilSpaceIsFree(DiskFullException full) {
        memory = new TailMemory(0);
        failure = full;
    }

    public boolean defers() {
        return memory != null;
    }

    public void submit(Change change) throws IOException {
        submit(null, Long.MAX_VALUE, change);
    }

    /** @param file stays open for the change */
    void submit(@Nullable LogFile file, long offset, Change change) throws IOException {
        if (defers()) {
            add(file, offset, change);
            schedule(offset == Long.MAX_VALUE);
        } else {
            drain();
            change.apply();
        }
    }

    private synchronized void add(@Nullable LogFile file, long offset, Change change) {
        if (last != null
                && !last.started
                && Objects.equals(last.file, file)
                && Math.max(last.offset, offset) < Long.MAX_VALUE) {
            last.change = change; // It also writes the earlier records.
            return;
        }
        var node = new Node(++submitted, file, offset, change);
        if (file != null) {
            file.shared().retain();
        }
        if (last == null) {
            first = node;
        } else {
            last.next = node;
        }
        last = node;
    }

    private void schedule(boolean urgent) {
        WriteScheduler current = scheduler;
        if (current != null) {
            current.schedule(urgent);
        }
    }

    /** Throws unless this many bytes of records may be appended. */
    public void admit(int bytes) throws IOException {
        requireProgress();
        WriteScheduler current = scheduler;
        if (current != null) {
            current.admit(bytes);
        }
    }

    /** Throws if a failed change holds up the queue. */
    public void requireProgress() throws IOException {
        if (!defers()) {
            drain();
        }
        IOException known = failure;
        if (known != null) {
            throw known;
        }
    }

    /** See {@link WriteScheduler#holdsSpace}. */
    public boolean holdsSpace() {
        WriteScheduler current = scheduler;
        return current == null || current.holdsSpace();
    }

    /** The bytes that the segment with the latest records lacks. */
    public long unwrittenBytes() {
        return newest == null ? 0 : newest.unwrittenBytes();
    }

    /** Frees memory that readers no longer need. Returns whether another sweep must follow. */
    public boolean sweep() {
        if (newest != null && !newest.sweep()) {
            newest = null;
        }
        return newest != null || !isEmpty();
    }

    void setNewest(@Nullable Tail tail) {
        if (newest != null && !newest.equals(tail)) {
            newest.stopCaching();
        }
        newest = tail;
    }

    TailMemory memory() {
        return Objects.requireNonNull(memory);
    }

    void beforeFileOpen() {
        WriteScheduler current = scheduler;
        if (current != null) {
            current.beforeFileOpen();
        }
    }

    // ------------------------------------------------------------------ for any thread

    public synchronized boolean isEmpty() {
        return first == null;
    }

    public boolean hasFailed() {
        return failure != null;
    }

    /** Whether the first change has met a shortage, and so will be repeated. */
    public boolean awaitsResource() {
        IOException known = failure;
        return known instanceof DiskFullException || known instanceof OpenFilesException;
    }

    /** The first offset that the files lack; {@link Long#MAX_VALUE} if there is none. */
    public synchronized long firstUnwrittenOffset() {
        long offset = Long.MAX_VALUE;
        for (Node node = first; node != null; node = node.next) {
            offset = Math.min(offset, node.offset);
        }
        return offset;
    }

    /** Applies the changes that were submitted so far. Blocks. */
    public void drain() throws IOException {
        long upTo;
        synchronized (this) {
            if (first == null) {
                return;
            }
            upTo = submitted;
        }
        synchronized (io) {
            for (Node node = start(upTo); node != null; node = start(upTo)) {
                apply(node);
                remove(node);
            }
        }
    }

    /** Like {@link #drain}, but leaves a failure to {@link #requireProgress}. Returns whether there was none. */
    public boolean tryDrain() {
        try {
            drain();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private synchronized @Nullable Node start(long upTo) {
        if (first == null || first.sequence > upTo) {
            return null;
        }
        first.started = true;
        return first;
    }

    private void apply(Node node) throws IOException {
        IOException earlier = failure;
        if (earlier != null && !awaitsResource()) {
            throw earlier;
        }
        try {
            if (node.file == null || !node.file.isDiscarded()) {
                node.change.apply();
            }
            failure = null;
        } catch (IOException e) {
            failure = e;
            throw e;
        } catch (RuntimeException | Error e) {
            failure = new AbortedChangeException(e);
            throw e;
        }
    }

    private void remove(Node node) throws IOException {
        synchronized (this) {
            first = node.next;
            last = first == null ? null : last;
        }
        if (node.file != null) {
            node.file.shared().release();
        }
    }

    /** Runs {@code work} while no change is being applied; not at all once the queue is closed. Blocks. */
    public void runExclusively(Change work) throws IOException {
        synchronized (io) {
            if (!closed) {
                work.apply();
            }
        }
    }

    /** Closing can block, as on a network file system or for the last handle of a deleted file. */
    void close(DiskFile file) throws IOException {
        WriteScheduler current = scheduler;
        if (current == null) {
            file.close();
            return;
        }
        current.runBlocking(() -> {
            try {
                file.close();
            } catch (IOException _) {
                // Only an fsync vouches for its bytes, and reports their loss.
            }
        });
    }

    /** Drops the queued changes. Blocks while one is being applied. */
    public void close() throws IOException {
        synchronized (io) {
            closed = true;
            for (Node node = start(Long.MAX_VALUE); node != null; node = start(Long.MAX_VALUE)) {
                remove(node);
            }
        }
    }
}
