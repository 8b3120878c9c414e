package io.odradek.log.dir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.testing.Effort;
import io.odradek.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a power loss at any point leaves exactly one complete log of the replica. */
final class ReplicaSwapTest {
    private static final Path FROM = Path.of("/from");
    private static final Path TO = Path.of("/to");

    /** A short name, or the longest allowed topic name. */
    private String replica = "a.topic-7";

    private static final UUID ID = new UUID(3, 4);
    private static final byte[] ALL = {1, 2, 3};

    private final long seed = Seeds.first();

    private SimDisk prepared(int run) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(seed + run));
        write(disk, FROM.resolve(replica));
        write(disk, ReplicaSwap.future(TO, replica, ID));
        disk.syncDirectory(Path.of("/"));
        disk.syncDirectory(FROM);
        disk.syncDirectory(TO);
        return disk;
    }

    private static void write(Disk disk, Path directory) throws IOException {
        disk.createDirectories(directory);
        try (DiskFile file = disk.open(directory.resolve("log"), Disk.Mode.CREATE)) {
            file.write(ByteBuffer.wrap(ALL), 0);
            file.sync();
        }
        disk.syncDirectory(directory);
    }

    private void swap(Disk disk) throws IOException {
        ReplicaSwap.promote(disk, TO, replica, ID);
        ReplicaSwap.retire(disk, FROM, replica, ID);
        ReplicaSwap.settle(disk, TO, replica, ID);
    }

    private boolean isComplete(Disk disk, Path directory) throws IOException {
        Path log = directory.resolve(replica).resolve("log");
        if (!disk.exists(log)) {
            return false;
        }
        ByteBuffer read = ByteBuffer.allocate(10);
        try (DiskFile file = disk.open(log, Disk.Mode.READ)) {
            return file.read(read, 0) == ALL.length && ByteBuffer.wrap(ALL).equals(read.flip());
        }
    }

    private static long countOf(Disk disk, String suffix) throws IOException {
        long count = 0;
        for (Path directory : List.of(FROM, TO)) {
            count += disk.list(directory).stream()
                    .filter(p -> p.toString().endsWith(suffix))
                    .count();
        }
        return count;
    }

    private static List<String> names() {
        return List.of("a.topic-7", "n".repeat(249) + "-12345", "n".repeat(215) + "-0");
    }

    @ParameterizedTest
    @MethodSource("names")
    void withoutACrashTheCopyReplacesTheLog(String name) throws Exception {
        replica = name;
        SimDisk disk = prepared(0);
        swap(disk);
        assertTrue(isComplete(disk, TO));
        assertFalse(disk.exists(FROM.resolve(replica)));
        assertEquals(1, countOf(disk, ReplicaSwap.DELETED));
        ReplicaSwap.recover(disk, List.of(FROM, TO));
        assertTrue(isComplete(disk, TO));
    }

    @ParameterizedTest
    @MethodSource("names")
    void aCrashAtAnyPointLeavesOneCompleteLog(String name) throws Exception {
        replica = name;
        long first = prepared(0).operations();
        for (int run = 0; run < Effort.scale(1_000); run++) {
            SimDisk disk = prepared(run);
            SplittableRandom random = new SplittableRandom(seed + run);
            crash(disk, first + 1 + random.nextInt(16), () -> swap(disk));
            // The recovery may crash too.
            crash(disk, disk.operations() + 1 + random.nextInt(16), () -> ReplicaSwap.recover(disk, List.of(FROM, TO)));
            ReplicaSwap.recover(disk, List.of(FROM, TO));
            String where = "seed " + (seed + run) + ": " + disk.files();
            assertTrue(isComplete(disk, FROM) != isComplete(disk, TO), where);
            assertEquals(0, countOf(disk, ReplicaSwap.MOVED), where);
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void crash(SimDisk disk, long at, Work work) throws IOException {
        disk.crashAtOperation(at);
        try {
            work.run();
        } catch (SimulatedCrash e) {
            // Expected.
        }
        disk.crash();
    }
}
