package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WholeFile;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the integrity checks that a log runs on its files when it is opened. */
final class LogIntegrityTest {
    private static final Path DIRECTORY = Path.of("/t-0");
    private static final LogConfig CONFIG =
            new LogConfig(2000, Long.MAX_VALUE, 500, LogConformance.CONFIG.rules(), Long.MAX_VALUE);
    private static final int END = 200;
    private static final OpenInfo CLEAN = new OpenInfo(true, END, 0);

    private final SimDisk disk = new SimDisk(new SplittableRandom(5));

    @BeforeEach
    void writeAndClose() throws IOException {
        LogConformance.fill(
                        PartitionLog.create(disk, DIRECTORY, new UUID(1, 2), CONFIG, OpenInfo.UNKNOWN, 0), END / 2, 3)
                .close(true);
    }

    private PartitionLog open(OpenInfo info) throws LogException {
        return PartitionLog.open(disk, DIRECTORY, CONFIG, info, 0);
    }

    private List<Long> bases() throws IOException {
        return disk.list(DIRECTORY).stream()
                .flatMap(file ->
                        SegmentFiles.offset(file, SegmentFiles.LOG).stream().boxed())
                .sorted()
                .toList();
    }

    private ByteBuffer read(Path file) throws IOException {
        return WholeFile.read(disk, file, 1 << 20).orElseThrow();
    }

    @Test
    void onlyACleanShutdownOfAConfirmedLogProvesIt() throws IOException {
        assertEquals(LogCondition.COMPLETE, open(CLEAN).integrity().condition());
        open(new OpenInfo(false, END, 0)).close(true);
        PartitionLog unconfirmed = open(CLEAN);
        assertEquals(LogCondition.UNVERIFIED, unconfirmed.integrity().condition());
        unconfirmed.integrity().confirm();
        unconfirmed.close(true);
        assertEquals(LogCondition.COMPLETE, open(CLEAN).integrity().condition());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, -1})
    void aMissingSegmentIsReportedWithItsOffsets(int which) throws IOException {
        List<Long> bases = bases();
        long from = bases.get(Math.floorMod(which, bases.size()));
        long to = which < 0 ? END : bases.get(which + 1);
        SegmentFiles.delete(disk, DIRECTORY, from);
        LogIntegrity integrity = open(CLEAN).integrity();
        assertEquals(which < 0 ? LogCondition.INCOMPLETE : LogCondition.CORRUPT, integrity.condition());
        assertTrue(
                integrity.findings().getFirst().startsWith("offsets %d to %d are missing".formatted(from, to - 1)),
                integrity.findings()::toString);
    }

    @Test
    void segmentsAfterAGapAreQuarantined() throws IOException {
        List<Long> bases = bases();
        Path last = SegmentFiles.of(DIRECTORY, bases.getLast(), SegmentFiles.LOG);
        ByteBuffer records = read(last);
        SegmentFiles.delete(disk, DIRECTORY, bases.get(bases.size() - 2));
        assertEquals(LogCondition.SUSPECT, open(OpenInfo.UNKNOWN).integrity().condition());
        assertEquals(records, read(Path.of("/.quarantine/0/t-0").resolve(last.getFileName())));
    }

    @Test
    void anAppendReadsNothingThoughTheSegmentBeginsWithZeros() throws IOException {
        Path other = Path.of("/u-0");
        LogConfig config = CONFIG.withSegmentBytes(1 << 20);
        LogConformance.fill(PartitionLog.create(disk, other, new UUID(1, 3), config, OpenInfo.UNKNOWN, 0), END / 2, 3)
                .close(true);
        try (DiskFile file = disk.open(SegmentFiles.of(other, 0, SegmentFiles.LOG), Disk.Mode.READ_WRITE)) {
            file.write(ByteBuffer.allocate(64), 0);
        }
        PartitionLog log = LogConformance.fill(PartitionLog.open(disk, other, config, CLEAN, 0), 1, 3);
        long reads = disk.operations(SimDisk.Operation.READ);
        LogConformance.fill(log, 3, 3);
        assertEquals(reads, disk.operations(SimDisk.Operation.READ));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptiedLogReportsNoEpochThatWasNotItsLast(boolean flushed) throws IOException {
        PartitionLog log = LogConformance.fill(open(CLEAN), 1, 4);
        long end = log.logEndOffset();
        log.advanceLogStart(end, 0).run();
        if (flushed) {
            LogConformance.flush(log);
        }
        PartitionLog recovered = open(new OpenInfo(false, END, 0));
        assertEquals(end, recovered.logEndOffset());
        assertEquals(flushed ? 4 : -1, recovered.latestEpoch());
    }

    @Test
    void retentionIsNotMistakenForLossIfACrashLosesItsCheckpoint() throws IOException {
        long start = bases().get(2) + 2;
        open(CLEAN).advanceLogStart(start, 0).run();
        disk.crash();
        PartitionLog log = open(new OpenInfo(false, END, 0));
        assertEquals(LogCondition.UNVERIFIED, log.integrity().condition());
        assertEquals(start, log.logStartOffset());
    }

    @ParameterizedTest
    @ValueSource(strings = {SegmentFiles.OFFSET_INDEX, SegmentFiles.TIME_INDEX})
    void anyFlippedBitInAnIndexIsRepaired(String suffix) throws IOException {
        for (long base : List.of(bases().getFirst(), bases().getLast())) {
            Path index = SegmentFiles.of(DIRECTORY, base, suffix);
            ByteBuffer original = read(index);
            assertTrue(base > 0 || original.hasRemaining());
            for (int bit = 0; bit < original.remaining() * Byte.SIZE; bit++) {
                disk.flipBit(index, bit);
                PartitionLog log = open(CLEAN);
                assertEquals(END, Batches.readAll(log, 0).size());
                assertEquals(LogCondition.COMPLETE, log.integrity().condition());
                log.close(true);
                assertEquals(original, read(index), "bit " + bit);
            }
        }
    }

    @Test
    void aMissingEpochCheckpointIsRebuilt() throws IOException {
        EpochCheckpoint.delete(disk, DIRECTORY);
        PartitionLog log = open(CLEAN);
        assertEquals(3, log.epochAt(0));
        assertEquals(LogCondition.COMPLETE, log.integrity().condition());
    }

    @Test
    void noFlippedBitChangesAnOffsetOfACheckpointUnnoticed() throws IOException {
        var file = new CheckpointFile(disk, DIRECTORY, CheckpointFile.LOG_START_OFFSETS);
        var partition = new CheckpointFile.Partition("t", 0);
        file.writeWithChecksum(Map.of(partition, 1234L));
        assertEquals(Map.of(partition, 1234L), file.read());
        Path path = DIRECTORY.resolve(CheckpointFile.LOG_START_OFFSETS);
        for (int bit = 0; bit < read(path).remaining() * Byte.SIZE; bit++) {
            disk.flipBit(path, bit);
            try {
                assertEquals(1234L, file.read().get(partition), "bit " + bit);
            } catch (LogException noticed) {
                assertEquals(LogException.Category.CORRUPT, noticed.category());
            }
            disk.flipBit(path, bit);
        }
    }

    @Test
    void aSegmentOfAnotherTopicIsFoundBeforeAnyCheckpoint() throws IOException {
        Path young = Path.of("/young-0");
        PartitionLog log = PartitionLog.create(disk, young, new UUID(3, 4), CONFIG, OpenInfo.UNKNOWN, 0);
        log.appendMarker(7, (short) 0, new TransactionMarker(true, 0), 3, 0);
        LogConformance.flush(log);
        log.close(false);
        WholeFile.replace(
                disk,
                SegmentFiles.of(young, 0, SegmentFiles.LOG),
                read(SegmentFiles.of(DIRECTORY, 0, SegmentFiles.LOG)));
        assertEquals(
                LogCondition.CORRUPT,
                PartitionLog.open(disk, young, CONFIG, OpenInfo.UNKNOWN, 0)
                        .integrity()
                        .condition());
    }

    @Test
    void aDeletionThatRecoveryFinishesIsNoLossWithoutItsCheckpoint() throws IOException {
        long start = bases().get(2);
        PartitionLog log = open(CLEAN);
        var _ = log.advanceLogStart(start, 0);
        log.close(false);
        open(new OpenInfo(false, END, start));
        assertEquals(start, bases().getFirst());
        disk.crash();
        assertEquals(List.of(), open(new OpenInfo(false, END, 0)).integrity().findings());
    }

    @Test
    void findingsBeyondTheLimitLoseTheirTextButStillCount() throws IOException {
        LogIntegrity integrity = open(CLEAN).integrity();
        for (int i = 0; i < 200; i++) {
            integrity.note(LogCondition.INCOMPLETE, "finding " + i);
        }
        integrity.hole(1, 4, "a hole");
        assertEquals(20, integrity.findings().size());
        assertEquals(LogCondition.CORRUPT, integrity.condition());
        assertEquals(3, integrity.missingOffsets());
    }
}
