package io.odradek.sim.node;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A bit flipped in a controller's metadata directory while its process was down.
 *
 * @param original the original byte
 */
record MetadataBitFlip(SimDisk disk, Path file, long bit, byte original) {

    /**
     * Corrupts a file that is certainly fsynced: a closed log segment, a snapshot, or the vote. Corruption of the
     * latest write cannot be told from a torn write. Returns empty if there is no such file.
     */
    static Optional<MetadataBitFlip> in(SimDisk disk, Path directory, RandomGenerator random) {
        List<Path> files = new ArrayList<>();
        List<Path> logs = new ArrayList<>();
        for (Path path : disk.files()) {
            if (path.startsWith(directory) && !path.toString().endsWith(".tmp")) {
                (isLog(path) ? logs : files).add(path);
            }
        }
        files.addAll(logs.subList(0, Math.max(0, logs.size() - 1)));
        if (files.isEmpty()) {
            return Optional.empty();
        }
        Path victim = files.get(random.nextInt(files.size()));
        try {
            long size;
            try (DiskFile file = disk.open(victim, Disk.Mode.READ)) {
                size = file.size();
            }
            if (size == 0) {
                return Optional.empty();
            }
            long bit = random.nextLong(size * 8);
            MetadataBitFlip bitFlip = new MetadataBitFlip(disk, victim, bit, byteAt(disk, victim, bit));
            disk.flipBit(victim, bit);
            return Optional.of(bitFlip);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isLog(Path path) {
        return path.toString().endsWith(".raftlog");
    }

    private static byte byteAt(SimDisk disk, Path path, long bit) throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            int _ = file.read(one, bit / 8);
        }
        return one.get(0);
    }

    /** Whether the bit is in the log, all of which every startup reads. */
    boolean mustBeFound() {
        return isLog(file);
    }

    /** Flips the bit back, unless the file has been replaced. */
    void undo() {
        try {
            boolean there = disk.files().contains(file);
            if (there && ((byteAt(disk, file, bit) ^ original) & 0xff) == 1 << (bit % 8)) {
                disk.flipBit(file, bit);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
