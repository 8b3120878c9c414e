package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.Fsync;
import io.odradek.log.io.OpenFilesException;
import io.odradek.log.tail.AbortedChangeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps space available in the journal in the background: preallocates the file, fsyncs the segments whose entries
 * will be overwritten next, and erases parts on request. Runs one step at a time on I/O threads. Thread-safe: one lock guards the ring, and is never
 * held during disk I/O.
 */
final class JournalMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(JournalMaintenance.class);

    /** The journal takes at most 1/64 of the free space on its disk. */
    private static final int FREE_SPACE_DIVISOR = 64;

    private static final int ZEROS_BYTES = 64 << 10;

    /**
     * On a busy disk each write waits for its turn, so smaller ones would fall behind the entries. Logs then fsync their
     * own files, which makes the disk busier still.
     */
    private static final int FILL_BYTES = 2 << 20;

    private final Disk disk;
    private final Path directory;
    private final JournalFile journal;
    private final ClosedLogs closedLogs;
    private final int bytesMax;
    private final Executor io;
    private final Consumer<IOException> onFailure;
    private @Nullable JournalRing ring;
    private boolean running;
    private boolean stopped;

    /** 0 until the file has its first part. */
    private volatile int partBytes;

    JournalMaintenance(
            Disk disk,
            Path directory,
            JournalFile journal,
            ClosedLogs closedLogs,
            int bytesMax,
            Executor io,
            Consumer<IOException> onFailure) {
        this.disk = disk;
        this.directory = directory;
        this.journal = journal;
        this.closedLogs = closedLogs;
        this.bytesMax = bytesMax;
        this.io = io;
        this.onFailure = onFailure;
    }

    int partBytes() {
        return partBytes;
    }

    /** See {@link JournalRing#advance}. */
    synchronized long advance() {
        return ring == null || stopped ? -1 : ring.advance();
    }

    /** See {@link JournalRing#noteWritten}. */
    synchronized void noteWritten(Piece piece) {
        if (ring != null) {
            ring.noteWritten(piece);
        }
    }

    /** See {@link JournalRing#noteSegmentSynced}. */
    synchronized void noteSegmentSynced(Path segment) {
        if (ring != null) {
            ring.noteSegmentSynced(segment);
        }
    }

    /** See {@link JournalRing#unsynced}. */
    synchronized List<Piece> unsynced() {
        return ring == null ? List.of() : ring.unsynced();
    }

    /** See {@link JournalRing#beginErasure}. */
    synchronized void beginErasure() {
        if (ring != null) {
            ring.beginErasure();
        }
    }

    synchronized boolean isErasing() {
        return ring != null && ring.isErasing();
    }

    /** Schedules any pending work, including a retry of what failed on a full disk. */
    void wake() {
        synchronized (this) {
            if (running
                    || stopped
                    || (ring != null && ring.toPrepare() < 0 && !ring.needsSync() && !ring.isErasing())) {
                return;
            }
            running = true;
        }
        io.execute(this::work);
    }

    /** From now on, no segment is marked as synced and no part is overwritten. */
    synchronized void stop() {
        stopped = true;
    }

    private void work() {
        boolean done = false;
        try {
            done = step();
        } catch (DiskFullException | OpenFilesException later) {
            // Logs fsync their own files meanwhile.
        } catch (IOException e) {
            onFailure.accept(e);
        } finally {
            synchronized (this) {
                running = false;
            }
        }
        if (done) {
            wake();
        }
    }

    private boolean step() throws IOException {
        JournalRing currentRing;
        long growAt;
        long eraseAt;
        Piece segment;
        synchronized (this) {
            if (stopped) {
                return false;
            }
            currentRing = ring;
            growAt = currentRing == null ? 0 : currentRing.toPrepare();
            eraseAt = currentRing == null ? -1 : currentRing.toErase();
            segment = currentRing == null || growAt >= 0 || eraseAt >= 0 ? null : currentRing.toSync();
        }
        if (currentRing == null) {
            return begin();
        }
        if (segment != null) {
            if (!sync(segment)) {
                return false;
            }
            synchronized (this) {
                currentRing.synced();
            }
        } else if (growAt >= 0) {
            grow(currentRing, growAt);
        } else if (eraseAt >= 0) {
            erase(currentRing, eraseAt);
        }
        return true;
    }

    private void erase(JournalRing currentRing, long at) throws IOException {
        try {
            fill(at, currentRing.partBytes());
            synchronized (this) {
                currentRing.erased();
            }
        } catch (NoSuchFileException deleted) {
            throwUnlessStopped(deleted);
        }
    }

    /** Closing the journal deletes its file, and does not wait for the running step. */
    private synchronized void throwUnlessStopped(NoSuchFileException deleted) throws NoSuchFileException {
        if (!stopped) {
            throw deleted;
        }
    }

    /** Makes a piece durable in its segment. Returns false if its log must be recovered first. */
    boolean sync(Piece piece) throws IOException {
        try {
            piece.file().writeOut();
        } catch (AbortedChangeException _) {
            return false;
        }
        if (closedLogs.needEntries()) {
            return false;
        }
        Fsync.byPath(disk, piece.segment());
        return true;
    }

    private boolean begin() throws IOException {
        int bytes = JournalRing.partBytes(Math.min(bytesMax, disk.usableBytes(directory) / FREE_SPACE_DIVISOR));
        if (bytes == 0) {
            return false;
        }
        try {
            journal.open(Disk.Mode.CREATE).close();
            fill(0, bytes);
        } catch (DiskFullException | OpenFilesException later) {
            return false;
        } catch (IOException e) {
            // Some file systems reject direct I/O only at the first write. If the disk is broken, the logs will detect
            // that themselves.
            LOG.warn(
                    "Failed to create the journal in {}; each log fsyncs its own files, which is slower: {}",
                    directory,
                    e.toString());
            stop();
            return false;
        }
        disk.syncDirectory(directory);
        var newRing = new JournalRing(bytes);
        newRing.prepared();
        synchronized (this) {
            ring = newRing;
        }
        partBytes = bytes;
        return true;
    }

    private void grow(JournalRing currentRing, long at) throws IOException {
        boolean grown = false;
        try {
            if (disk.usableBytes(directory) / FREE_SPACE_DIVISOR >= currentRing.partBytes()) {
                fill(at, currentRing.partBytes());
                grown = true;
            }
        } catch (DiskFullException full) {
            // The ring stays smaller.
        } catch (NoSuchFileException deleted) {
            throwUnlessStopped(deleted);
        }
        synchronized (this) {
            if (grown) {
                currentRing.prepared();
            } else {
                currentRing.stopGrowing();
            }
        }
    }

    /** Preallocates with zeros, so that later writes need no metadata update in the file system's own journal. */
    private void fill(long from, int bytes) throws IOException {
        ByteBuffer zeros = JournalAppender.allocate(ZEROS_BYTES);
        try (DiskFile file = journal.open(Disk.Mode.BLOCKS)) {
            for (int at = 0; at < bytes; at += FILL_BYTES) {
                int length = Math.min(FILL_BYTES, bytes - at);
                var sources = new ByteBuffer[Math.ceilDiv(length, ZEROS_BYTES)];
                Arrays.setAll(sources, i -> zeros.slice(0, Math.min(ZEROS_BYTES, length - i * ZEROS_BYTES)));
                file.write(sources, from + at);
            }
            file.sync();
        }
    }
}
