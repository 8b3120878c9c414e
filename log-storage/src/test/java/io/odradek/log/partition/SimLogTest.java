package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SimLogTest extends LogConformance {

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));

    @Override
    Disk disk() {
        return disk;
    }

    @Override
    Path root() {
        return Path.of("/");
    }

    @Test
    void aSequentialReaderDoesNotSearchTheWholeIndexAgain() throws IOException {
        int batches = 3_000; // Each batch has an index entry, which makes 12 pages.
        PartitionLog log = PartitionLog.open(disk, directory(), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        String value = "v".repeat(LogConfig.DEFAULT.indexIntervalBytes());
        for (int i = 0; i < batches; i++) {
            var _ = log.appendAsLeader(Batches.of(i, value), 1, i);
        }
        var random = new SplittableRandom(1);
        for (int i = 0; i < batches; i++) {
            readOneBatch(log, random.nextInt(batches));
        }
        long before = disk.operations(SimDisk.Operation.READ);
        for (int i = 0; i < batches; i++) {
            readOneBatch(log, i);
        }
        long reads = disk.operations(SimDisk.Operation.READ) - before;
        // Four reads per batch are for headers in the segment.
        assertTrue(reads < 4.5 * batches, reads + " reads");
    }

    private static void readOneBatch(PartitionLog log, long offset) throws IOException {
        int bytes = 3 * LogConfig.DEFAULT.indexIntervalBytes() / 2;
        try (var slice = (LogSlice) log.read(offset, bytes, log.logEndOffset(), true)) {
            assertEquals(offset + 1, slice.nextOffset());
            assertTrue(slice.sizeInBytes() < bytes);
        }
    }

    @Test
    void aFlushThatCannotWriteTheEpochsIsRetriedOnceThereIsSpace() throws IOException {
        PartitionLog log = fill(open(), 60, 3);
        long end = log.logEndOffset();
        disk.capacity(disk.usedBytes());
        LogException full = assertThrows(LogException.class, () -> flush(log));
        assertEquals(LogException.Category.FULL, full.category());
        assertEquals(0, log.flushedOffset());
        assertTrue(log.needsFlush());

        disk.capacity(Long.MAX_VALUE);
        flush(log);
        assertEquals(end, log.flushedOffset());
        disk.crash();
        PartitionLog again = open();
        assertEquals(end, again.logEndOffset());
        assertEquals(3, again.latestEpoch());
        again.close(true);
    }

    @Test
    void theFailureToRemoveAPartialBatchIsTheOneReported() throws IOException {
        PartitionLog log = fill(open(), 3, 3);
        disk.capacity(disk.usedBytes());
        disk.failNext(SimDisk.Operation.TRUNCATE, 1);
        LogException failed = assertThrows(LogException.class, () -> fill(log, 1, 3));
        assertEquals(LogException.Category.FAILED, failed.category());
        assertTrue(failed.toString().contains("Input/output error"), failed::toString);
    }

    /** The broker keeps querying the log until its directory is offline. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogWhoseTruncationFailedStillReportsItsEndOffset(boolean fully) throws IOException {
        int failures = 0;
        for (boolean failed = true; failed; failures++) {
            PartitionLog log = fill(open(), 60, 3);
            flush(log);
            long start = log.logStartOffset();
            long end = log.logEndOffset();
            log.close(true);
            log = open(new OpenInfo(true, start, end));
            disk.failAtOperation(disk.operations() + 1 + failures);
            failed = false;
            try {
                if (fully) {
                    log.truncateFullyAndStartAt(end + 5);
                } else {
                    log.truncateTo(start + 1);
                }
            } catch (LogException e) {
                failed = true;
                assertTrue(log.logEndOffset() >= 0 && log.logEndOffset() <= end, log.logEndOffset() + " of " + end);
            }
            disk.failAtOperation(-1);
            disk.crash();
        }
        assertTrue(failures > 10, failures + " operations");
    }

    /** The listener must hear of the failure even if the caller, such as a loading coordinator, does not report it. */
    @Test
    void aPermanentFailureNotifiesTheListenerOnce() throws IOException {
        PartitionLog log = fill(open(), 60, 3);
        long start = log.logStartOffset();
        long end = log.logEndOffset();
        flush(log);
        log.close(true);
        log = open(new OpenInfo(true, end, start));
        List<LogException> reported = new ArrayList<>();
        log.whenUnusable(reported::add);
        disk.failNext(SimDisk.Operation.OPEN, 1);
        PartitionLog failing = log;
        LogException first = assertThrows(LogException.class, () -> failing.read(start, 1000, end, true));
        assertThrows(LogException.class, () -> failing.read(start, 1000, end, true));
        assertEquals(List.of(first), reported);
        log.close(false);
    }

    /** As an operator does when the disk is full, whether the log has one segment or several. */
    @ParameterizedTest
    @ValueSource(ints = {8, 60})
    void deletingAllRecordsFreesSpaceOnAFullDisk(int batches) throws IOException {
        PartitionLog log = fill(open(), batches, 3);
        flush(log);
        assertEquals(batches > 10, log.segmentCount() > 1);
        disk.capacity(disk.usedBytes());
        freeSpace(log);
    }

    private void freeSpace(PartitionLog log) throws IOException {
        long end = log.logEndOffset();
        long used = disk.usedBytes();
        log.advanceLogStart(end, 0).run();
        assertEquals(end, log.logStartOffset());
        assertEquals(1, log.segmentCount());
        assertTrue(disk.usedBytes() < used / 2, disk.usedBytes() + " of " + used);
        fill(log, 1, 3);
        flush(log);
        assertEquals(log.logEndOffset(), log.flushedOffset());
        log.close(true);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 60})
    void aLogOpensOnAFullDiskSoThatSpaceCanBeFreed(int batches) throws IOException {
        PartitionLog log = fill(open(), batches, 3);
        long end = log.logEndOffset();
        flush(log);
        disk.crash();
        disk.capacity(disk.usedBytes());
        log = open();
        assertEquals(end, log.logEndOffset());
        assertEquals(end, log.flushedOffset());
        freeSpace(log);
        log = open(new OpenInfo(true, end, end));
        assertEquals(end, log.logStartOffset());
        log.close(true);
    }

    /** After a leader change, one thread may truncate 1,000 logs at once. */
    @Test
    void aTruncationDoesNotFsyncButTheNextAppendDoesUnlessFlushed() throws IOException {
        PartitionLog log = fill(open(), 10, 3);
        flush(log);
        long syncs = disk.operations(SimDisk.Operation.SYNC);
        long names = disk.operations(SimDisk.Operation.SYNC_DIRECTORY);
        assertEquals(14, log.truncateTo(15));
        assertTrue(log.isTruncationPending());
        assertTrue(log.needsFlush());
        assertEquals(syncs, disk.operations(SimDisk.Operation.SYNC));
        assertEquals(names, disk.operations(SimDisk.Operation.SYNC_DIRECTORY));
        flush(log);
        assertFalse(log.isTruncationPending());

        syncs = disk.operations(SimDisk.Operation.SYNC);
        fill(log, 1, 4);
        assertEquals(syncs, disk.operations(SimDisk.Operation.SYNC));
        log.truncateTo(14);
        fill(log, 1, 4);
        assertTrue(disk.operations(SimDisk.Operation.SYNC) > syncs);
        assertFalse(log.isTruncationPending());
        log.close(true);
    }

    /** The snapshots that vouch for later segments must be durably deleted before those segments are. */
    @Test
    void aPreparedAndFlushedTruncationOfWholeSegmentsDoesNotFsync() throws IOException {
        PartitionLog log = fill(open(), 60, 3);
        flush(log);
        assertTrue(log.segmentCount() > 2);
        long end = log.logEndOffset();
        long names = disk.operations(SimDisk.Operation.SYNC_DIRECTORY);
        assertFalse(log.isReadyToTruncate(15));
        assertEquals(end, log.logEndOffset());
        assertEquals(names, disk.operations(SimDisk.Operation.SYNC_DIRECTORY));
        flush(log);

        names = disk.operations(SimDisk.Operation.SYNC_DIRECTORY);
        assertTrue(log.isReadyToTruncate(15));
        assertEquals(14, log.truncateTo(15));
        assertEquals(1, log.segmentCount());
        assertEquals(names, disk.operations(SimDisk.Operation.SYNC_DIRECTORY));
        log.close(true);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 4})
    void aTruncationInTheFirstSegmentFsyncsNothing(long offset) throws IOException {
        fill(open(), 60, 3).close(true);
        PartitionLog log = open();
        assertFalse(log.isReadyToTruncate(offset));
        flush(log);
        long fsyncs = disk.operations(SimDisk.Operation.SYNC) + disk.operations(SimDisk.Operation.SYNC_DIRECTORY);
        assertEquals(offset - offset % 2, log.truncateTo(offset));
        assertEquals(
                fsyncs, disk.operations(SimDisk.Operation.SYNC) + disk.operations(SimDisk.Operation.SYNC_DIRECTORY));
        log.close(true);
    }

    /** As on a new disk, when the leader's log begins later. */
    @Test
    void anEmptyLogMovesItsStartWithoutAnFsync() throws IOException {
        PartitionLog log = open();
        long names = disk.operations(SimDisk.Operation.SYNC_DIRECTORY);
        log.truncateFullyAndStartAt(1000);
        assertEquals(names, disk.operations(SimDisk.Operation.SYNC_DIRECTORY));
        flush(log);
        assertEquals(1000, log.flushedOffset());
        disk.crash();
        log = open();
        assertEquals(1000, log.logStartOffset());
        log.close(true);
    }

    @Test
    void whetherToRollIsKnownWithoutReadingWhereTheFirstRecordHasNoTime() throws IOException {
        PartitionLog log = open();
        log.appendAsLeader(Batches.of(-1, "a"), 0, 1);
        long reads = disk.operations(SimDisk.Operation.READ);
        log.appendAsLeader(Batches.of(-1, "b"), 0, 2);
        assertEquals(reads, disk.operations(SimDisk.Operation.READ));
        assertEquals(2, log.logEndOffset());
        log.close(true);
    }

    /** For example, when the process has run out of file descriptors. */
    @Test
    void anAppendThatCannotOpenTheLogsFileChangesNothing() throws IOException {
        boolean[] refuses = {false};
        Disk refusing = new WrappedDisk(disk) {
            @Override
            public DiskFile open(Path path, Mode mode) throws IOException {
                if (refuses[0]) {
                    throw new DiskFullException(path, "no file may be opened", null);
                }
                return super.open(path, mode);
            }
        };
        PartitionLog log = fill(PartitionLog.open(refusing, directory(), CONFIG, OpenInfo.UNKNOWN, 0), 10, 0);
        flush(log);
        log.releaseHandles();
        refuses[0] = true;
        LogException refused = assertThrows(LogException.class, () -> fill(log, 1, 0));
        assertEquals(LogException.Category.FULL, refused.category());
        refuses[0] = false;
        fill(log, 1, 0);
        log.close(true);
    }

    @Test
    void aLogThatCannotBeOpenedHoldsNoFileOpen() throws IOException {
        PartitionLog log = fill(open(), 60, 3);
        flush(log);
        disk.crash();
        long failed = 0;
        while (true) {
            disk.failAtOperation(disk.operations() + failed + 1);
            PartitionLog opened;
            try {
                opened = open();
            } catch (LogException e) {
                assertEquals(LogException.Category.FAILED, e.category());
                assertEquals(Map.of(), disk.openFilesByName(), String.valueOf(e.getMessage()));
                failed++;
                continue;
            }
            disk.failAtOperation(-1);
            opened.close(true);
            break;
        }
        assertTrue(failed > 20, failed + " operations were seen to fail");
    }
}
