package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The state of idempotent producers outlives their records in the local log. */
final class ProducerSurvivalTest {
    private static final Path DIRECTORY = Path.of("/t-0");
    private static final LogConfig CONFIG = LogConfig.DEFAULT.withSegmentBytes(160);

    @Test
    void restartIsAtomicAtEveryCrashPoint() throws IOException {
        for (long offset : new long[] {3, 6, 50}) {
            boolean finished = false;
            for (int operation = 0; !finished; operation++) {
                for (int seed = 0; seed < 4; seed++) {
                    finished = restartWithCrash(
                            new SimDisk(new SplittableRandom(operation * 4L + seed)), offset, operation, seed == 0);
                }
            }
        }
    }

    private static boolean restartWithCrash(SimDisk disk, long offset, int operation, boolean crashesTwice)
            throws IOException {
        PartitionLog log = filled(disk);
        boolean finished = false;
        disk.crashAtOperation(disk.operations() + operation);
        try {
            log.restartAt(offset, 4, producerNine());
            finished = true;
        } catch (SimulatedCrash _) {
            // The log is checked below.
        }
        disk.crashAtOperation(-1);
        disk.crash();
        if (crashesTwice) {
            disk.crashAtOperation(disk.operations() + operation);
            try {
                var _ = open(disk, 0);
            } catch (SimulatedCrash _) {
                // The next recovery starts over.
            }
            disk.crashAtOperation(-1);
            disk.crash();
        }
        log = open(disk, 0);
        String state = "%d-%d, epoch %d, sequences %d and %d"
                .formatted(
                        log.logStartOffset(),
                        log.logEndOffset(),
                        log.latestEpoch(),
                        log.lastSequence(1),
                        log.lastSequence(9));
        assertTrue(
                state.equals(offset + "-" + offset + ", epoch 4, sequences -1 and 20")
                        || (!finished && state.equals("0-6, epoch 0, sequences 0 and -1")),
                state + " after a crash at operation " + operation);
        return finished;
    }

    @Test
    void restartedProducersSurviveTruncationRecoveryAndDeletion() throws IOException {
        var disk = new SimDisk(new SplittableRandom(1));
        PartitionLog log = filled(disk);
        log.restartAt(50, 4, producerNine());
        for (int sequence = 21; sequence < 30; sequence++) {
            assertInstanceOf(AppendOutcome.Appended.class, log.appendAsLeader(Batches.from(9, 0, sequence, "v"), 5, 0));
        }
        log.truncateTo(50);
        assertInstanceOf(AppendOutcome.Duplicate.class, log.appendAsLeader(Batches.from(9, 0, 20, "v"), 5, 0));
        appendPlain(log, 5, 5);
        log.advanceLogStart(54, 0).run();
        disk.crash();
        log = open(disk, 0);
        assertEquals(55, log.logEndOffset());
        assertEquals(20, log.lastSequence(9));
    }

    @Test
    void restartOnAFullDiskChangesNothing() throws IOException {
        var disk = new SimDisk(new SplittableRandom(1));
        PartitionLog log = filled(disk);
        disk.capacity(disk.usedBytes());
        assertEquals(
                LogException.Category.FULL,
                assertThrows(LogException.class, () -> log.restartAt(50, 4, producerNine()))
                        .category());
        disk.crash();
        disk.capacity(Long.MAX_VALUE);
        assertEquals(6, open(disk, 0).logEndOffset());
    }

    @Test
    void deletingSegmentsKeepsProducersEvenIfTheLaterSnapshotsAreLost() throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            var disk = new SimDisk(new SplittableRandom(seed));
            PartitionLog log = filled(disk);
            if (seed % 4 < 2) {
                disk.delete(ProducerSnapshotFiles.path(DIRECTORY, 4));
            }
            SegmentDeletion deletion = log.advanceLogStart(5, 0);
            if (seed % 2 == 0) {
                deletion.run();
            }
            disk.crash();
            assertEquals(0, open(disk, 5).lastSequence(1), "seed " + seed);
        }
    }

    @Test
    void copyThatStartsInsideABatchGetsTheEarlierProducers() throws IOException {
        PartitionLog source = filled(new SimDisk(new SplittableRandom(1)));
        var _ = source.appendAsLeader(Batches.from(2, 0, 0, "a", "b"), 0, 0);
        source.advanceLogStart(7, 0).run();
        var disk = new SimDisk(new SplittableRandom(2));
        PartitionLog copy = open(disk, 0);
        copy.restartAt(7, -1, source.producersAt(7, 0));
        assertEquals(-1, copy.lastSequence(2));
        var _ = copy.appendAsFollower(Batches.copy((LogSlice) source.read(7, 1000, 8, true)), 0);
        appendPlain(copy, 0, 0);
        disk.crash();
        copy = open(disk, 0);
        assertEquals(7, copy.logStartOffset());
        assertEquals(0, copy.lastSequence(1));
        assertEquals(1, copy.lastSequence(2));
    }

    private static ProducerTracker producerNine() {
        var producers = new ProducerTracker();
        producers.apply(new RecordBatchView().wrap(Batches.from(9, 0, 20, "v"), 0), 0);
        return producers;
    }

    /** Three segments of two batches; producer 1 has written only offset 0. */
    private static PartitionLog filled(SimDisk disk) throws IOException {
        PartitionLog log = open(disk, 0);
        var _ = log.appendAsLeader(Batches.from(1, 0, 0, "v"), 0, 0);
        appendPlain(log, 0, 5);
        return log;
    }

    private static void appendPlain(PartitionLog log, int epoch, int batches) throws IOException {
        for (int i = 0; i < batches; i++) {
            var _ = log.appendAsLeader(Batches.of(1, "v"), epoch, 0);
        }
        FlushTask flush = log.beginFlush();
        flush.run();
        log.completeFlush(flush);
    }

    private static PartitionLog open(SimDisk disk, long logStartOffset) throws IOException {
        return PartitionLog.open(disk, DIRECTORY, CONFIG, new OpenInfo(false, 0, logStartOffset), 0);
    }
}
