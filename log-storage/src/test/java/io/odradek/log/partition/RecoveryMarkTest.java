package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WholeFile;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What recovery marks cost, and what they save. {@link CrashTest} has them under power losses. */
final class RecoveryMarkTest {
    private static final Path DIRECTORY = Path.of("/data/t-0");
    private static final OpenInfo CRASHED = new OpenInfo(false, 0, 0, 0, 0, true);
    private static final String VALUE = "x".repeat(3_000);

    private SimDisk disk = new SimDisk(new SplittableRandom(1));
    private PartitionLog log;
    private int sequence;

    RecoveryMarkTest() throws IOException {
        disk.createDirectories(Path.of("/data"));
        disk.syncDirectory(Path.of("/"));
        log = PartitionLog.create(disk, DIRECTORY, new UUID(1, 1), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
    }

    /** Returns the bytes appended. */
    private long append(int batches) throws IOException {
        long before = log.sizeInBytes();
        for (int i = 0; i < batches; i++) {
            log.appendAsLeader(Batches.from(7, 0, sequence++, VALUE), 1, 0);
        }
        return log.sizeInBytes() - before;
    }

    private void complete(FlushTask task) throws IOException {
        task.run();
        log.completeFlush(task);
    }

    private void mark() throws IOException {
        log.requestRecoveryMark();
        complete(log.beginFlush());
    }

    private long fsyncs() {
        return disk.operations(SimDisk.Operation.SYNC) + disk.operations(SimDisk.Operation.SYNC_DIRECTORY);
    }

    private void reopen(OpenInfo info) throws IOException {
        log = PartitionLog.open(disk, DIRECTORY, LogConfig.DEFAULT, info, 0);
    }

    private List<Path> markFiles() throws IOException {
        return disk.list(DIRECTORY).stream()
                .filter(file -> file.toString().endsWith(SegmentFiles.RECOVERY_MARKS))
                .toList();
    }

    @Test
    void aMarkCostsOneFsyncBesidesThatOfTheSegment() throws IOException {
        append(10);
        mark();
        append(10);
        long before = fsyncs();
        mark();
        assertEquals(2, fsyncs() - before);
        append(10);
        complete(log.beginFlush());
        before = fsyncs();
        mark();
        assertEquals(1, fsyncs() - before);
        assertEquals(0, log.unverifiedBytes());
    }

    @Test
    void afterAPowerLossRecoveryReadsOnlyWhatFollowsTheLastMark() throws IOException {
        for (int i = 0; i < 5; i++) {
            append(20);
            log.appendAsLeader(
                    Batches.builder(1, "aborted")
                            .producer(8, (short) 0, i)
                            .transactional()
                            .build(),
                    1,
                    0);
            log.appendMarker(8, (short) 0, new TransactionMarker(false, 0), 1, 0);
            mark();
        }
        long tail = append(3);
        complete(log.beginFlush());
        assertEquals(tail, log.unverifiedBytes());
        var aborted = log.aborted(0, log.logEndOffset());
        var records = Batches.readAll(log, 0);
        assertEquals(5, aborted.size());
        SimDisk running = disk;
        for (int seed = 0; seed < 20; seed++) {
            disk = running.copy(new SplittableRandom(seed));
            disk.crash();
            reopen(CRASHED);
            assertEquals(tail, log.unverifiedBytes());
            assertEquals(LogCondition.UNVERIFIED, log.integrity().condition());
            assertEquals(sequence - 1, log.lastSequence(7));
            assertEquals(aborted, log.aborted(0, log.logEndOffset()));
            assertEquals(records.subList(60, records.size()), Batches.readAll(log, 60));
        }
    }

    @Test
    void aCheckpointThatIsNotInTheCheckpointFileYetStillCounts() throws IOException {
        append(20);
        mark();
        append(20);
        complete(log.beginCheckpoint());
        disk.crash();
        reopen(CRASHED);
        assertEquals(0, log.unverifiedBytes());
        assertEquals(40, log.logEndOffset());
    }

    @Test
    void openingAfterAKillNeedsTwoFsyncsOrNone() throws IOException {
        append(5);
        mark();
        append(5);
        log.close(false);
        long before = fsyncs();
        reopen(CRASHED.withDeferredFsync());
        assertEquals(0, fsyncs() - before);
        assertEquals(5, log.flushedOffset());
        assertTrue(log.needsFlush());
        log.close(false);
        reopen(CRASHED);
        assertEquals(2, fsyncs() - before);
        assertEquals(10, log.flushedOffset());
    }

    @Test
    void aTruncationRemovesTheMarksOnlyIfItGoesBelowThem() throws IOException {
        append(10);
        mark();
        append(5);
        log.truncateTo(10);
        assertEquals(1, markFiles().size());
        log.truncateTo(9);
        assertEquals(List.of(), markFiles());
        assertTrue(log.unverifiedBytes() >= log.sizeInBytes());
    }

    @Test
    void aMarkOfAnotherVersionOfTheSegmentIsIgnored() throws IOException {
        append(10);
        mark();
        Path file = markFiles().getFirst();
        var stale = WholeFile.read(disk, file, 1 << 20).orElseThrow();
        log.truncateTo(5);
        for (int i = 0; i < 5; i++) {
            log.appendAsLeader(Batches.from(9, 0, i, VALUE), 1, 0);
        }
        complete(log.beginFlush());
        WholeFile.replace(disk, file, stale);
        disk.crash();
        reopen(CRASHED);
        assertEquals(log.sizeInBytes(), log.unverifiedBytes());
        assertEquals(4, log.lastSequence(7));
        assertEquals(4, log.lastSequence(9));
        assertEquals(List.of(), markFiles());
    }

    @Test
    void aCorruptByteOnlyMakesRecoveryReadMore() throws IOException {
        long first = append(4);
        mark();
        long second = append(3);
        mark();
        Path file = markFiles().getFirst();
        var records = Batches.readAll(log, 0);
        SimDisk running = disk;
        long size;
        try (DiskFile marks = disk.open(file, Disk.Mode.READ)) {
            size = marks.size();
        }
        for (long at = 0; at < size; at++) {
            disk = running.copy(new SplittableRandom(at));
            disk.crash();
            disk.flipBit(file, at * Byte.SIZE + at % Byte.SIZE);
            reopen(CRASHED);
            assertTrue(List.of(second, first + second).contains(log.unverifiedBytes()), "byte " + at);
            assertEquals(records, Batches.readAll(log, 0));
            assertEquals(6, log.lastSequence(7));
        }
    }

    @Test
    void aFullDiskSkipsTheMarkButNotTheFlush() throws IOException {
        append(4);
        mark();
        append(4);
        disk.capacity(disk.usedBytes());
        mark();
        assertEquals(8, log.flushedOffset());
        assertFalse(log.isRecoveryMarkPending());
        disk.capacity(Long.MAX_VALUE);
        append(4);
        mark();
        disk.crash();
        reopen(CRASHED);
        assertEquals(0, log.unverifiedBytes());
        assertEquals(12, log.logEndOffset());
    }

    @Test
    void aFullFileOfMarksIsReplacedByACheckpoint() throws IOException {
        for (int producer = 100; producer < 5_100; producer++) {
            log.appendAsLeader(Batches.from(producer, 0, 0, "v"), 1, 0);
        }
        Set<Path> files = new HashSet<>();
        for (int i = 0; i < 25; i++) {
            append(1);
            mark();
            files.addAll(markFiles());
        }
        assertEquals(2, files.size(), "each mark has 230 kB of producers");
        assertEquals(1, markFiles().size());
        disk.crash();
        reopen(CRASHED);
        assertEquals(0, log.unverifiedBytes());
        assertEquals(24, log.lastSequence(7));
    }

    @Test
    void anOversizedFileOfMarksOnlyMakesRecoveryReadMore() throws IOException {
        long bytes = append(10);
        mark();
        disk.crash();
        log = PartitionLog.open(
                new OversizedFiles(disk, SegmentFiles.RECOVERY_MARKS), DIRECTORY, LogConfig.DEFAULT, CRASHED, 0);
        assertEquals(bytes, log.unverifiedBytes());
        assertEquals(9, log.lastSequence(7));
        assertEquals(List.of(), markFiles());
    }
}
