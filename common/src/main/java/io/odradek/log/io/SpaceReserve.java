package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * Disk space that other programs cannot take, because a file occupies it. A write that must not fail gets a part of it when the
 * disk is full. Thread-safe; all methods but {@link #heldBytes} block.
 */
public final class SpaceReserve {
    public static final String FILE = ".reserved-space";

    /** What a node needs to start and to delete records. */
    public static final long STARTUP_BYTES = 1 << 20;

    private static final int STEP_BYTES = 64 << 10;

    /** Random, and longer than the blocks that file systems compress. */
    private static final byte[] FILLER = new byte[256 << 10];

    static {
        new SplittableRandom(0).nextBytes(FILLER);
    }

    private final Disk disk;
    private final Path path;
    private volatile long heldBytes;

    public SpaceReserve(Disk disk, Path directory) {
        this.disk = disk;
        this.path = directory.resolve(FILE);
    }

    /** As of the last change. */
    public long heldBytes() {
        return heldBytes;
    }

    /** Grows to this size, or by as much as {@code bytesMax} and the disk allow. */
    public synchronized void growTo(long bytes, long bytesMax) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            long found = file.size();
            heldBytes = found;
            long target = Math.min(bytes, found + bytesMax);
            for (long size = found; size < target; size = heldBytes) {
                int step = (int) Math.min(FILLER.length, target - size);
                file.write(ByteBuffer.wrap(FILLER, 0, step), size);
                heldBytes = size + step;
            }
            if (target > found) {
                file.sync();
            }
        } catch (DiskFullException | OpenFilesException _) {
            // It keeps what it has.
        }
    }

    /** A {@link RetryingDisk.Remedy}. It frees little at a time, because the program that filled the disk may take the rest. */
    public synchronized void release(IOException shortage, int earlierAttempts) throws IOException {
        if (!(shortage instanceof DiskFullException)) {
            throw shortage;
        }
        try (DiskFile file = disk.open(path, Disk.Mode.READ_WRITE)) {
            long size = file.size();
            heldBytes = Math.max(0, size - (STEP_BYTES >> Math.max(0, 3 - earlierAttempts)));
            if (size == 0) {
                throw shortage;
            }
            file.truncate(heldBytes);
        } catch (NoSuchFileException | AccessDeniedException | BlockedPathException _) {
            heldBytes = 0;
            throw shortage;
        }
    }
}
