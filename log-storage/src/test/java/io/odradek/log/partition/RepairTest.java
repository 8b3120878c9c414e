package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks that corruption on disk is detected, never served, and repaired from another replica's bytes. */
final class RepairTest {
    private static final Path DIRECTORY = Path.of("/t-0");
    private static final int BATCHES = 60;

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));
    private final PartitionLog corrupt;
    private final PartitionLog healthy;
    private final Path closed = SegmentFiles.of(DIRECTORY, 0, SegmentFiles.LOG);

    RepairTest() throws IOException {
        corrupt = filled(disk);
        healthy = filled(new SimDisk(new SplittableRandom(2)));
        assertTrue(corrupt.segmentCount() > 2, "one closed segment at least");
    }

    private static PartitionLog filled(SimDisk on) throws IOException {
        PartitionLog log = PartitionLog.open(on, DIRECTORY, LogConformance.CONFIG, OpenInfo.UNKNOWN, 0);
        LogConformance.fill(log, BATCHES / 2, 3);
        log.assignEpochStart(7, log.logEndOffset());
        return LogConformance.fill(log, BATCHES / 2, 7);
    }

    private Path active() {
        long base = corrupt.segmentEnd(0);
        while (corrupt.segmentEnd(base) < corrupt.logEndOffset()) {
            base = corrupt.segmentEnd(base);
        }
        return SegmentFiles.of(DIRECTORY, base, SegmentFiles.LOG);
    }

    private byte[] content(Path path) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            ByteBuffer all = ByteBuffer.allocate((int) file.size());
            while (all.hasRemaining() && file.read(all, all.position()) >= 0) {}
            return all.array();
        }
    }

    private void write(Path path, int position, byte[] bytes) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ_WRITE)) {
            file.write(ByteBuffer.wrap(bytes), position);
        }
    }

    private static ByteBuffer bytes(PartitionLog log, long from, int atMost) throws IOException {
        LogSlice slice = assertInstanceOf(LogSlice.class, log.read(from, atMost, log.logEndOffset(), true));
        try (slice) {
            ByteBuffer copy = ByteBuffer.allocate(slice.sizeInBytes());
            slice.copyTo(copy);
            return copy.flip();
        }
    }

    private HeldSegment hold(long offset) throws IOException {
        return Objects.requireNonNull(corrupt.hold(offset, corrupt.logEndOffset()));
    }

    /** Repairs as a broker does, fetching more batches until they suffice. */
    private HeldSegment.Mending repair(HeldSegment held, SegmentDamage corruption, int responseBytes)
            throws IOException {
        ByteBuffer given = ByteBuffer.allocate(1 << 16);
        long next = corruption.repairOffset();
        while (true) {
            given.put(bytes(healthy, next, responseBytes));
            HeldSegment.Mending result =
                    held.repair(corruption, given.duplicate().flip());
            if (!(result instanceof HeldSegment.Mending.NeedsMore(long from))) {
                return result;
            }
            next = from;
        }
    }

    private void everyFlippedBitIsDetectedAndRepaired(Path path) throws IOException {
        byte[] original = content(path);
        long base = SegmentFiles.offset(path, SegmentFiles.LOG).orElseThrow();
        SplittableRandom random = new SplittableRandom(11);
        for (int i = 0; i < 400; i++) {
            // Every bit of the first batch's header, then bits anywhere.
            long bit = i < 61 * 8 ? i : random.nextLong(original.length * 8L);
            disk.flipBit(path, bit);
            try (HeldSegment held = hold(base)) {
                SegmentDamage corruption = held.findCorruption();
                assertNotNull(corruption, "bit " + bit);
                assertInstanceOf(
                        HeldSegment.Mending.Done.class,
                        repair(held, corruption, random.nextInt(1, 3000)),
                        "bit " + bit);
                assertNull(held.findCorruption(), "bit " + bit);
            }
            assertArrayEquals(original, content(path), "bit " + bit);
        }
    }

    @Test
    void everyFlippedBitOfASealedSegmentIsDetectedAndRepaired() throws IOException {
        everyFlippedBitIsDetectedAndRepaired(closed);
    }

    @Test
    void everyFlippedBitOfTheActiveSegmentIsDetectedAndRepaired() throws IOException {
        everyFlippedBitIsDetectedAndRepaired(active());
    }

    @Test
    void aSliceReportsItsValidPrefix() throws IOException {
        int size = content(closed).length;
        int batch = bytes(corrupt, 0, 1).limit();
        try (LogSlice slice = (LogSlice) corrupt.read(0, 1 << 20, corrupt.logEndOffset(), true)) {
            assertEquals(slice.sizeInBytes(), slice.validBytes());
            assertEquals(size, slice.sizeInBytes());
            disk.flipBit(closed, (batch + 70L) * 8);
            assertEquals(batch, slice.validBytes(), "the first batch is intact");
            disk.flipBit(closed, 70L * 8);
            assertEquals(0, slice.validBytes());
        }
    }

    @Test
    void aLostPageWithSeveralBatchesIsRepaired() throws IOException {
        byte[] original = content(closed);
        int batch = bytes(corrupt, 0, 1).limit();
        write(closed, batch + 10, new byte[3 * batch]);
        try (HeldSegment held = hold(0)) {
            SegmentDamage corruption = Objects.requireNonNull(held.findCorruption());
            assertEquals(batch, corruption.position());
            assertEquals(2, corruption.offset());
            assertEquals(0, corruption.repairPosition());
            assertInstanceOf(HeldSegment.Mending.Done.class, repair(held, corruption, 1));
            assertNull(held.findCorruption());
        }
        assertArrayEquals(original, content(closed));
    }

    @Test
    void twoCorruptionsAreRepairedOneAfterTheOther() throws IOException {
        byte[] original = content(closed);
        disk.flipBit(closed, 65 * 8);
        disk.flipBit(closed, (original.length - 3L) * 8);
        try (HeldSegment held = hold(0)) {
            repair(held, Objects.requireNonNull(held.findCorruption()), 1 << 16);
            SegmentDamage second = Objects.requireNonNull(held.findCorruption());
            assertTrue(second.position() > 0);
            repair(held, second, 1 << 16);
            assertNull(held.findCorruption());
        }
        assertArrayEquals(original, content(closed));
    }

    @Test
    void batchesThatDoNotFitAreNotWritten() throws IOException {
        disk.flipBit(closed, 65 * 8);
        byte[] before = content(closed);
        try (HeldSegment held = hold(0)) {
            SegmentDamage corruption = Objects.requireNonNull(held.findCorruption());
            ByteBuffer other = bytes(healthy, 0, 1 << 20);
            other.put(70, (byte) ~other.get(70));
            assertInstanceOf(
                    HeldSegment.Mending.Differs.class,
                    held.repair(corruption, other),
                    "the replacement is itself corrupt");
            ByteBuffer later = bytes(healthy, 30, 1 << 20);
            assertFalse(held.repair(corruption, later) instanceof HeldSegment.Mending.Done);
        }
        assertArrayEquals(before, content(closed));
    }

    @Test
    void uncommittedBatchesAreNotChecked() throws IOException {
        disk.flipBit(active(), 65 * 8);
        long base = SegmentFiles.offset(active(), SegmentFiles.LOG).orElseThrow();
        assertNull(corrupt.hold(base, base));
        try (HeldSegment held = Objects.requireNonNull(corrupt.hold(0, 2))) {
            assertNull(held.findCorruption());
        }
    }
}
