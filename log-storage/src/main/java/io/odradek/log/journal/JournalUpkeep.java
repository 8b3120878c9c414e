package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.OpenFilesException;
import io.odradek.log.io.Syncs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes room in the journal beside its writer: lets the file grow, and syncs the segments whose
 * entries are the next to be written over. One step at a time, on I/O threads. Thread-safe: one
 * lock around the ring, which is never held while a disk works.
 */
final class JournalUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(JournalUpkeep.class);

    /** A journal takes this part of what is free on its disk, at most. */
    private static final int FREE_SPACE_PART = 64;

    private static final int ZEROS_BYTES = 256 << 10;

    private final Disk disk;
    private final Path directory;
    private final Path path;
    private final int bytesMax;
    private final Executor io;
    private final Consumer<IOException> failed;
    private @Nullable Ring ring;
    private boolean working;
    private boolean ended;

    /** 0 until the file has its first part. */
    private volatile int partBytes;

    JournalUpkeep(Disk disk, Path directory, Path path, int bytesMax, Executor io, Consumer<IOException> failed) {
        this.disk = disk;
        this.directory = directory;
        this.path = path;
        this.bytesMax = bytesMax;
        this.io = io;
        this.failed = failed;
    }

    int partBytes() {
        return partBytes;
    }

    /** See {@link Ring#advance}. */
    synchronized long advance() {
        return ring == null || ended ? -1 : ring.advance();
    }

    /** See {@link Ring#holds}. */
    synchronized void holds(Piece piece) {
        if (ring != null) {
            ring.holds(piece.segment(), piece.length());
        }
    }

    /** See {@link Ring#paid}. */
    synchronized void paid(Path segment) {
        if (ring != null) {
            ring.paid(segment);
        }
    }

    /** See {@link Ring#unsynced}. */
    synchronized List<Path> unsynced() {
        return ring == null ? List.of() : ring.unsynced();
    }

    /** Has done what there is to do; what a full disk refused is tried again. */
    void wake() {
        synchronized (this) {
            if (working || ended || (ring != null && ring.toPrepare() < 0 && !ring.needsSync())) {
                return;
            }
            working = true;
        }
        io.execute(this::work);
    }

    /** No segment counts as synced from now on, and no part is written over. */
    synchronized void end() {
        ended = true;
    }

    private void work() {
        boolean done = false;
        try {
            done = step();
        } catch (DiskFullException | OpenFilesException later) {
            // Logs flush their own files meanwhile.
        } catch (IOException e) {
            failed.accept(e);
        }
        synchronized (this) {
            working = false;
        }
        if (done) {
            wake();
        }
    }

    private boolean step() throws IOException {
        Ring known;
        long growAt;
        Path segment;
        synchronized (this) {
            if (ended) {
                return false;
            }
            known = ring;
            growAt = known == null ? 0 : known.toPrepare();
            segment = known == null || growAt >= 0 ? null : known.toSync();
        }
        if (known == null) {
            return begin();
        }
        if (segment != null) {
            Syncs.byName(disk, segment);
            synchronized (this) {
                known.synced();
            }
        } else if (growAt >= 0) {
            grow(known, growAt);
        }
        return true;
    }

    private boolean begin() throws IOException {
        int bytes = Ring.partBytes(Math.min(bytesMax, disk.usableBytes(directory) / FREE_SPACE_PART));
        if (bytes == 0) {
            return false;
        }
        try {
            disk.open(path, Disk.Mode.CREATE).close();
            fill(0, bytes);
        } catch (DiskFullException | OpenFilesException later) {
            return false;
        } catch (IOException e) {
            // Some file systems refuse direct writes only now. A disk that is broken tells the logs so, too.
            LOG.warn("Flushes in {} go without a journal, and are slower: {}", directory, e.toString());
            end();
            return false;
        }
        disk.syncDirectory(directory);
        var begun = new Ring(bytes);
        begun.prepared();
        synchronized (this) {
            ring = begun;
        }
        partBytes = bytes;
        return true;
    }

    private void grow(Ring known, long at) throws IOException {
        boolean grown = false;
        try {
            if (disk.usableBytes(directory) / FREE_SPACE_PART >= known.partBytes()) {
                fill(at, known.partBytes());
                grown = true;
            }
        } catch (DiskFullException full) {
            // The ring stays smaller.
        }
        synchronized (this) {
            if (grown) {
                known.prepared();
            } else {
                known.stopGrowing();
            }
        }
    }

    /** Blocks that were written once take records without a word to the file system's own journal. */
    private void fill(long from, int bytes) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate(Math.min(ZEROS_BYTES, bytes));
        try (DiskFile file = disk.open(path, Disk.Mode.BLOCKS)) {
            for (int at = 0; at < bytes; at += zeros.capacity()) {
                file.write(zeros.clear().limit(Math.min(zeros.capacity(), bytes - at)), from + at);
            }
            file.sync();
        }
    }
}
