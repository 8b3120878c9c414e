package io.odradek.sim.node;

import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A fault applied to one file, or to every file of one partition directory, while no process runs. */
public enum FileFault {
    DELETED,
    EMPTIED,
    TRUNCATED,
    ZEROED_BLOCK,
    FLIPPED_BIT,
    OLDER_COPY;

    private static final int BLOCK_BYTES = 4096;

    /** @param older an earlier state of the same disk */
    public void apply(SimHost host, Path path, SimDisk older, RandomGenerator random) {
        SimDisk disk = host.disk();
        try {
            var files = new TreeSet<>(disk.isDirectory(path) ? disk.list(path) : List.of(path));
            if (this == OLDER_COPY && older.isDirectory(path)) {
                files.addAll(older.list(path));
            }
            for (Path file : files) {
                if (this != OLDER_COPY) {
                    replace(disk, file, harm(read(disk, file), random));
                } else {
                    replace(disk, file, isSegmentOfEarlierTopic(path, disk, older) ? null : read(older, file));
                }
            }
            if (this == DELETED) {
                replace(disk, path, null);
            }
            if (!path.startsWith(Drives.METADATA)) {
                host.lostFile();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A segment of a deleted topic with the same name is no copy of this one, which did not exist then. Its batches
     * carry no topic id, so it cannot be recognized before the first checkpoint of this one.
     */
    private static boolean isSegmentOfEarlierTopic(Path path, SimDisk disk, SimDisk older) throws IOException {
        Path topicId = path.resolveSibling("partition.metadata");
        Path checksums = Path.of(path.toString().replaceFirst("\\.log$", ".checksums"));
        return path.toString().endsWith(".log")
                && !disk.exists(checksums)
                && !Arrays.equals(read(disk, topicId), read(older, topicId));
    }

    private byte @Nullable [] harm(byte @Nullable [] bytes, RandomGenerator random) {
        if (this == DELETED || bytes == null) {
            return null;
        }
        if (this == EMPTIED || bytes.length == 0) {
            return new byte[0];
        }
        int at = random.nextInt(bytes.length);
        if (this == ZEROED_BLOCK) {
            int block = at - at % BLOCK_BYTES;
            Arrays.fill(bytes, block, Math.min(bytes.length, block + BLOCK_BYTES), (byte) 0);
        } else if (this == FLIPPED_BIT) {
            bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(Byte.SIZE)));
        }
        return this == TRUNCATED ? Arrays.copyOf(bytes, at) : bytes;
    }

    private static byte @Nullable [] read(SimDisk disk, Path file) throws IOException {
        return WholeFile.read(disk, file, Integer.MAX_VALUE)
                .map(ByteBuffer::array)
                .orElse(null);
    }

    private static void replace(SimDisk disk, Path file, byte @Nullable [] bytes) throws IOException {
        if (bytes == null) {
            disk.delete(file);
            disk.syncDirectory(Objects.requireNonNull(file.getParent()));
        } else {
            WholeFile.replace(disk, file, ByteBuffer.wrap(bytes));
        }
    }
}
