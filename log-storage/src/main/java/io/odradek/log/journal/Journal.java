package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.OpenFilesException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of a log directory. A small fsync is much cheaper here, on
 * preallocated blocks, than at the growing end of a segment, and one fsync serves all partitions. Segments are
 * written and fsynced before their journal entries are overwritten. Writers never wait for space: a log
 * fsyncs its own segment if the journal does not accept the data.
 *
 * <p>After a restart it restores the bytes that a power loss took from segments ({@link #replay}), and accepts no
 * writes before {@link #begin}. Thread-safe: calls of {@link #write} may overlap, and event loops never wait for a lock
 * that is held during disk I/O.
 */
public final class Journal {
    /** The file's name up to data format 4. */
    public static final String NAME = ".journal";

    /** Its name from data format 5 on, which a shell's {@code *} matches. */
    public static final String VISIBLE_NAME = "journal";

    private final Disk disk;
    private final Path directory;
    private final JournalFile file;
    private final ClosedLogs closedLogs;
    private volatile boolean fileIsDurable;
    private volatile boolean begun;

    /** Whether an erasure waits for a moment without writes in flight. */
    private volatile boolean erasureWanted;

    private final AtomicLong tickets = new AtomicLong();
    private volatile @Nullable JournalBacklog backlog;
    private volatile @Nullable JournalMaintenance upkeep;
    private volatile Consumer<IOException> onFailure = _ -> {};
    private volatile @Nullable IOException failure;
    private final Lock lock = new ReentrantLock();
    private final JournalAppenders appenders;
    private final JournalOverlap overlap = new JournalOverlap();
    private final JournalLimit limit = new JournalLimit();

    /** Receives replayed bytes that belong at {@code position} of a segment. */
    public interface Sink {
        /** Returns false to reject these bytes and stop the replay. */
        boolean take(ByteBuffer bytes, int position) throws IOException;
    }

    /** Receives an entry: bytes that belong at {@code position} of the segment that begins at {@code baseOffset}. */
    public interface EntryVisitor {
        void visit(long ticket, long baseOffset, int position, ByteBuffer bytes) throws IOException;
    }

    /** Performs no I/O. */
    public Journal(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.file = new JournalFile(disk, directory);
        this.closedLogs = new ClosedLogs(disk);
        this.backlog = new JournalBacklog(file);
        this.appenders = new JournalAppenders(file);
    }

    /**
     * Replays what the previous process wrote under {@code ticket}, from the given segment position up to the first
     * gap.
     */
    public void replay(long ticket, long baseOffset, int from, Sink sink) throws IOException {
        JournalBacklog previous = backlog;
        if (previous != null) {
            previous.replay(ticket, baseOffset, from, sink);
        }
    }

    /**
     * Deletes the previous process's entries and starts accepting writes. Call it once no log needs a replay any more.
     *
     * @param io runs the preallocation and the segment fsyncs
     * @param onFailure called on any thread if the disk fails
     */
    public void begin(JournalConfig config, Executor io, Consumer<IOException> onFailure) throws IOException {
        backlog = null;
        file.delete();
        this.onFailure = onFailure;
        tickets.set(config.firstTicket());
        if (JournalRing.partBytes(config.bytesMax()) > 0) {
            upkeep = new JournalMaintenance(disk, directory, file, closedLogs, config.bytesMax(), io, this::onFailure);
        }
        begun = true;
    }

    /**
     * Asks for all entries so far to be overwritten with zeros, each once its segment is fsynced. Writes continue meanwhile.
     * Call {@link #continueErasure} until it is complete.
     */
    public void requestErasure() {
        erasureWanted = true;
    }

    /** Starts or retries the work of {@link #requestErasure} in the background, and returns whether it is complete. Never blocks. */
    public boolean continueErasure() {
        JournalMaintenance activeUpkeep = upkeep;
        if (activeUpkeep == null) {
            return begun && !givesTickets();
        }
        if (erasureWanted && lock.tryLock()) {
            try {
                if (appenders.areIdle()) {
                    beginWantedErasure(activeUpkeep);
                }
            } finally {
                lock.unlock();
            }
        }
        if (erasureWanted || activeUpkeep.isErasing()) {
            activeUpkeep.wake();
            return false;
        }
        return true;
    }

    /** Call it with the lock held. Waits for the writes in flight. */
    private void beginWantedErasure(JournalMaintenance activeUpkeep) {
        if (erasureWanted) {
            appenders.leavePart();
            activeUpkeep.beginErasure();
            erasureWanted = false;
        }
    }

    /** The position up to which the previous process had flushed a segment, as far as its entries show. Blocks. */
    public long backlogEnd(long ticket, long baseOffset) throws IOException {
        JournalBacklog previous = backlog;
        return previous == null ? 0 : previous.end(ticket, baseOffset);
    }

    /** Like {@link #backlogEnd}, for the entries whose payload is torn or corrupt. */
    public long damagedEnd(long ticket, long baseOffset) throws IOException {
        JournalBacklog previous = backlog;
        return previous == null ? 0 : previous.damagedEnd(ticket, baseOffset);
    }

    /** The log in this directory is being closed before its segment has all bytes. Its entries stay until {@link #recovered}. */
    public void keepEntriesFor(Path log) {
        closedLogs.add(log);
    }

    /** The journal to {@link #replay} for a log. After {@link #keepEntriesFor}, that is a view with this process's entries. */
    public Journal forRecoveryOf(Path log) {
        return backlog == null && closedLogs.contains(log) ? new Journal(disk, directory) : this;
    }

    /** A log has been opened, and no longer needs the entries of these tickets. */
    public void recovered(Path log, List<Long> itsTickets) {
        closedLogs.remove(log);
        JournalBacklog previous = backlog;
        if (previous != null) {
            itsTickets.forEach(previous::claim);
        }
    }

    /** Visits the previous process's entries that no log has {@link #recovered}, by segment and position. Blocks. */
    public void forEachUnclaimed(EntryVisitor visitor) throws IOException {
        JournalBacklog previous = backlog;
        if (previous != null) {
            previous.forEachUnclaimed(visitor);
        }
    }

    /** Chooses between {@link #VISIBLE_NAME} and {@link #NAME}, durably, at any time. Blocks. */
    public void setVisible(boolean visible) throws IOException {
        file.setVisible(visible);
        if (file.exists()) {
            disk.syncDirectory(directory);
        }
    }

    /** Returns whether the journal file exists. Blocks. */
    public boolean hasFile() throws IOException {
        return file.exists();
    }

    /** To be called before a ticket is created, so that a ticket without a journal means that the journal was lost. Blocks. */
    public void ensureFile() throws IOException {
        if (!fileIsDurable) {
            file.open(Disk.Mode.CREATE).close();
            disk.syncDirectory(directory);
            fileIsDurable = true;
        }
    }

    public boolean givesTickets() {
        return upkeep != null;
    }

    /**
     * Returns a new ticket: the id under which one log writes until it is truncated or closed. The first call triggers
     * the creation of the file.
     */
    public long ticket() {
        JournalMaintenance activeUpkeep = upkeep;
        if (activeUpkeep != null) {
            activeUpkeep.wake();
        }
        return tickets.getAndIncrement();
    }

    /** Returns whether the journal accepts a range of this length. */
    public boolean takes(int length) {
        JournalMaintenance activeUpkeep = upkeep;
        return activeUpkeep != null && length <= Math.min(JournalEntry.LENGTH_MAX, activeUpkeep.partBytes() / 2);
    }

    /** Tells logs which of the ranges that it {@link #takes} are cheaper here than in their segments. */
    public JournalLimit limit() {
        return limit;
    }

    /** Tells callers of {@link #write} whether their writes should overlap. */
    public JournalOverlap overlap() {
        return overlap;
    }

    /**
     * Makes ranges durable, each of a length that the journal {@link #takes}. Blocks. Concurrent calls may complete in
     * any order.
     *
     * @return how many were written, counting from the first; the next one found no space or could not be read
     */
    public int write(List<Piece> pieces) throws IOException {
        requireHealthy();
        JournalMaintenance activeUpkeep = upkeep;
        if (activeUpkeep == null || pieces.isEmpty()) {
            return 0;
        }
        try {
            return write(pieces, activeUpkeep);
        } catch (DiskFullException | OpenFilesException e) {
            // Copy-on-write file systems need free space even to overwrite a block.
            closeAppenders();
            return 0;
        } catch (IOException e) {
            onFailure(e);
            throw e;
        } finally {
            activeUpkeep.wake();
        }
    }

    /** The entries get their place under the lock, and are copied and committed outside it, so that overlapping writes use several cores. */
    private int write(List<Piece> pieces, JournalMaintenance activeUpkeep) throws IOException {
        JournalAppender to = null;
        try {
            lock.lock();
            try {
                if (upkeep == null) {
                    return 0; // Closed meanwhile.
                }
                beginWantedErasure(activeUpkeep);
                to = appenders.acquire(activeUpkeep.partBytes());
                requireHealthy();
                place(pieces, to, activeUpkeep);
            } finally {
                lock.unlock();
            }
            var _ = to.fill();
            to.commit();
            return to.filled();
        } catch (DiskFullException | OpenFilesException e) {
            throw e;
        } catch (IOException e) {
            halt(e); // Before another writer can get this appender.
            throw e;
        } finally {
            if (to != null) {
                to.release();
            }
        }
    }

    /**
     * Like {@link #write}, for an event loop: it starts the write if that needs no blocking, which is usual where the disk
     * {@linkplain DiskFile#canStartWrite can}. No other write may be in flight, or begin before this one is done.
     *
     * @param done told on that loop whether all ranges are durable; otherwise they still need {@link #write}
     * @return false if nothing was started
     */
    public boolean tryStartWrite(List<Piece> pieces, Consumer<Boolean> done) {
        JournalMaintenance activeUpkeep = upkeep;
        JournalAppender to = activeUpkeep == null ? null : tryAdd(pieces, activeUpkeep);
        if (activeUpkeep == null || to == null) {
            return false;
        }
        to.startCommit(durable -> {
            to.release();
            activeUpkeep.wake();
            done.accept(durable);
        });
        return true;
    }

    /** Returns the appender that has taken all pieces, still acquired. No other write is in flight, so none waits for the lock. */
    private @Nullable JournalAppender tryAdd(List<Piece> pieces, JournalMaintenance activeUpkeep) {
        if (pieces.isEmpty() || failure != null || erasureWanted || !lock.tryLock()) {
            return null;
        }
        JournalAppender to = appenders.tryAcquire();
        try {
            if (to == null) {
                return null;
            }
            if (to.canStart(pieces)) {
                place(pieces, to, activeUpkeep);
                if (to.fill()) {
                    return to;
                }
            }
        } catch (IOException e) {
            halt(e); // The next write reports it.
        } finally {
            lock.unlock();
        }
        Objects.requireNonNull(to).release();
        return null;
    }

    private void closeAppenders() throws IOException {
        lock.lock();
        try {
            appenders.close();
        } finally {
            lock.unlock();
        }
    }

    /** Stops at the first piece for which there is no space. */
    private void place(List<Piece> pieces, JournalAppender to, JournalMaintenance activeUpkeep) throws IOException {
        for (Piece piece : pieces) {
            if (!to.fits(piece)) {
                if (!to.fill()) {
                    return;
                }
                // A stalled write must not still be in flight when the ring comes back to its blocks.
                appenders.awaitOthers(to);
                long next = activeUpkeep.advance();
                if (next < 0) {
                    return;
                }
                to.beginPart(next);
            }
            to.place(piece);
            activeUpkeep.noteWritten(piece);
        }
    }

    /** Notes that the log has fsynced {@code segment} and has no journal write for it in flight. */
    public void synced(Path segment) {
        JournalMaintenance activeUpkeep = upkeep;
        if (activeUpkeep != null) {
            activeUpkeep.noteSegmentSynced(segment);
        }
    }

    /**
     * Rethrows an earlier fsync failure in this directory. The kernel may have dropped dirty pages, and reports that
     * only to the first caller.
     */
    public void requireHealthy() throws IOException {
        IOException known = failure;
        if (known != null) {
            throw new IOException(known.getMessage(), known);
        }
    }

    /** Stops the journal after a disk failure. Its entries are preserved for the next startup. */
    public void halt(IOException cause) {
        if (failure == null) {
            failure = cause;
        }
        JournalMaintenance activeUpkeep = upkeep;
        if (activeUpkeep != null) {
            activeUpkeep.stop();
        }
    }

    private void onFailure(IOException cause) {
        halt(cause);
        onFailure.accept(cause);
    }

    /**
     * @param clean whether all open logs were closed cleanly; the file is then deleted, unless a log that could
     *     not be opened or written still needs it
     */
    public void close(boolean clean) throws IOException {
        JournalMaintenance activeUpkeep = upkeep;
        begun = false;
        upkeep = null;
        if (activeUpkeep != null) {
            activeUpkeep.stop();
        }
        closeAppenders();
        if (clean && backlog == null && failure == null) {
            // A log may have been closed earlier without an fsync, for example during a move to another directory.
            if (activeUpkeep != null) {
                for (Piece piece : activeUpkeep.unsynced()) {
                    if (!activeUpkeep.sync(piece)) {
                        return;
                    }
                }
            }
            file.delete();
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
