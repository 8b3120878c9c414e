package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.OpenFilesException;
import io.odradek.log.io.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code .journal} of a log directory. A flush of a few bytes costs a disk far less here,
 * in blocks that exist, than at the growing end of a segment, and one serves all logs. Segments are
 * written as without it, and synced before their entries are written over. Nobody ever waits for
 * room: what the journal does not take, its log flushes itself.
 *
 * <p>After a start it gives logs back what a power cut took ({@link #replay}), and takes nothing
 * before {@link #begin}. Thread-safe: {@link #write} holds a lock of its own, and shards never wait
 * for one that is held while a disk works.
 */
public final class Journal {
    public static final String NAME = ".journal";

    private final Disk disk;
    private final Path directory;
    private final Path path;
    private volatile boolean fileIsDurable;
    private final AtomicLong tickets = new AtomicLong();
    private volatile @Nullable JournalBacklog backlog;
    private volatile @Nullable JournalMaintenance upkeep;
    private volatile Consumer<IOException> onFailure = _ -> {};
    private volatile @Nullable IOException failure;
    private @Nullable JournalAppender appender;

    /** Takes bytes that belong at {@code position} of a segment. */
    public interface Sink {
        /** False if it does not want them, nor any that follow. */
        boolean take(ByteBuffer bytes, int position) throws IOException;
    }

    /** Touches no file. */
    public Journal(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.path = directory.resolve(NAME);
        this.backlog = new JournalBacklog(disk, path);
    }

    /** Hands over what an earlier process wrote under {@code ticket}, from a position of a segment on, up to the first gap. */
    public void replay(long ticket, long baseOffset, int from, Sink sink) throws IOException {
        JournalBacklog previous = backlog;
        if (previous != null) {
            previous.replay(ticket, baseOffset, from, sink);
        }
    }

    /**
     * No log needs what an earlier process left: that is deleted, and pieces are taken from now on.
     *
     * @param io where the file grows and segments are synced
     * @param onFailure told, on any thread, when the disk fails
     */
    public void begin(JournalConfig config, Executor io, Consumer<IOException> onFailure) throws IOException {
        backlog = null;
        disk.delete(path);
        this.onFailure = onFailure;
        tickets.set(config.firstTicket());
        if (JournalRing.partBytes(config.bytesMax()) > 0) {
            upkeep = new JournalMaintenance(disk, directory, path, config.bytesMax(), io, this::onFailure);
        }
    }

    /** The position up to which the previous process had flushed a segment, as far as its entries show. Blocks. */
    public long backlogEnd(long ticket, long baseOffset) throws IOException {
        JournalBacklog previous = backlog;
        return previous == null ? 0 : previous.end(ticket, baseOffset);
    }

    /** Blocks. */
    public boolean hasFile() throws IOException {
        return disk.exists(path);
    }

    /** To be called before a ticket is created, so that a ticket without a journal means that the journal was lost. Blocks. */
    public void ensureFile() throws IOException {
        if (!fileIsDurable) {
            disk.open(path, Disk.Mode.CREATE).close();
            disk.syncDirectory(directory);
            fileIsDurable = true;
        }
    }

    public boolean givesTickets() {
        return upkeep != null;
    }

    /** A number under which one log writes until it is truncated or closed. The first has the file made. */
    public long ticket() {
        JournalMaintenance activeUpkeep = upkeep;
        if (activeUpkeep != null) {
            activeUpkeep.wake();
        }
        return tickets.getAndIncrement();
    }

    /** Whether a piece of so many bytes is worth offering. */
    public boolean takes(int length) {
        JournalMaintenance activeUpkeep = upkeep;
        return activeUpkeep != null && length <= Math.min(JournalEntry.LENGTH_MAX, activeUpkeep.partBytes() / 2);
    }

    /**
     * Makes pieces durable, of which each was one that it {@link #takes}. Blocks.
     *
     * @return how many, from the first on; for the others there is no room
     */
    public synchronized int write(List<Piece> pieces) throws IOException {
        requireHealthy();
        JournalMaintenance activeUpkeep = upkeep;
        if (activeUpkeep == null || pieces.isEmpty()) {
            return 0;
        }
        try {
            return write(pieces, activeUpkeep);
        } catch (DiskFullException | OpenFilesException e) {
            // File systems that never write in place need room for every block. What follows begins a part of its own.
            closeFile();
            return 0;
        } catch (IOException e) {
            onFailure(e);
            throw e;
        } finally {
            activeUpkeep.wake();
        }
    }

    private int write(List<Piece> pieces, JournalMaintenance activeUpkeep) throws IOException {
        JournalAppender to = appender;
        if (to == null) {
            to = new JournalAppender(disk.open(path, Disk.Mode.BLOCKS), activeUpkeep.partBytes());
            appender = to;
        }
        int taken = 0;
        for (Piece piece : pieces) {
            if (!to.fits(piece)) {
                long next = activeUpkeep.advance();
                if (next < 0) {
                    break;
                }
                to.beginPart(next);
            }
            to.add(piece);
            activeUpkeep.noteWritten(piece);
            taken++;
        }
        to.commit();
        return taken;
    }

    /** Its log has synced {@code segment}, and no piece of it is under way. */
    public void synced(Path segment) {
        JournalMaintenance activeUpkeep = upkeep;
        if (activeUpkeep != null) {
            activeUpkeep.noteSegmentSynced(segment);
        }
    }

    /**
     * Throws what a sync in this directory has failed with. The system may have forgotten pages then,
     * and tells only the first who asks.
     */
    public void requireHealthy() throws IOException {
        IOException known = failure;
        if (known != null) {
            throw new IOException(known.getMessage(), known);
        }
    }

    /** The disk has failed somebody. What the journal holds stays in it for the next start. */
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
     * @param clean whether the logs in use were closed cleanly: then the file goes, unless a log that could
     *     not be opened still needs it
     */
    public synchronized void close(boolean clean) throws IOException {
        JournalMaintenance activeUpkeep = upkeep;
        upkeep = null;
        if (activeUpkeep != null) {
            activeUpkeep.stop();
        }
        closeFile();
        if (clean && backlog == null && failure == null) {
            // A log may have been put down before, as on its way to another directory.
            for (Path segment : activeUpkeep == null ? List.<Path>of() : activeUpkeep.unsynced()) {
                Fsync.byPath(disk, segment);
            }
            disk.delete(path);
        }
    }

    private void closeFile() throws IOException {
        JournalAppender open = appender;
        appender = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
