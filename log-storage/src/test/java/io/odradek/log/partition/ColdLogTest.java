package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.io.SimDisk;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.lang.ScopedValue.CallableOp;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that non-blocking reads of a log that is not in the page cache return the same results as blocking ones, and
 * never wait for the disk.
 */
final class ColdLogTest {
    private static final Path DIRECTORY = Path.of("/t-0");
    private static final LogConfig CONFIG = LogConfig.DEFAULT.withSegmentBytes(200_000);
    private static final CleanRules RULES = new CleanRules(0, 0, 1_000_000, 1000, 200_000, 10 << 20);

    /** Enough for more segments than a reader has attempts. */
    private static final int BATCHES = 8_000;

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));
    private final NonBlockingReader reader = new NonBlockingReader();
    private final List<Path> blockingReads = new ArrayList<>();
    private PartitionLog log;
    private int attempts;

    enum ReadOperation {
        READ,
        READ_MESSAGES,
        ABORTED,
        SIZE,
        BY_TIME,
        LATEST_TIME,
        APPENDED_AFTER,
        SEGMENT_STARTS,
        RETENTION,
        COMPACTION;

        Object run(PartitionLog log) throws IOException {
            long end = log.logEndOffset();
            return switch (this) {
                case READ -> describe(log.read(1_230, 100_000, end, true));
                case READ_MESSAGES -> describe(log.readMessages(1_001, 100_000, end, true));
                case ABORTED -> log.aborted(900, 2_100);
                case SIZE -> log.sizeInBytes();
                case BY_TIME -> log.firstAtOrAfter(7_321);
                case LATEST_TIME -> log.maxTimestamp();
                case APPENDED_AFTER -> log.firstAppendedAfter(BATCHES - 100, 0);
                case SEGMENT_STARTS -> log.segmentStarts();
                case RETENTION -> log.retentionStartOffset(new Retention(3_000, 6_000_000), end, BATCHES);
                case COMPACTION -> log.planCleaning(RULES, end, BATCHES);
            };
        }

        private static String describe(ReadOutcome outcome) throws IOException {
            try (LogSlice slice = (LogSlice) outcome) {
                return slice + " at " + slice.position();
            }
        }
    }

    ColdLogTest() throws IOException {
        log = PartitionLog.open(disk, DIRECTORY, CONFIG, OpenInfo.UNKNOWN, 0);
        for (int i = 0; i < BATCHES; i++) {
            BatchBuilder batch = new BatchBuilder().add(i, null, ByteBuffer.allocate(1_000));
            boolean aborts = i % 1_000 == 999;
            log.appendAsLeader((aborts ? batch.producer(i, (short) 0, 0).transactional() : batch).build(), 0, i);
            if (aborts) {
                log.appendMarker(i, (short) 0, new TransactionMarker(false, 0), 0, i);
            }
        }
        openCold();
        disk.onColdRead(blockingReads::add);
    }

    private void openCold() throws IOException {
        long end = log.logEndOffset();
        log.close(true);
        log = PartitionLog.open(disk, DIRECTORY, CONFIG, new OpenInfo(true, end, 0), 0);
        disk.dropCaches();
        blockingReads.clear();
    }

    @AfterEach
    void noFileStaysOpen() throws IOException {
        log.close(false);
        assertEquals(0, disk.openFiles(), () -> disk.openFilesByName().toString());
    }

    private interface BetweenAttempts {
        void run() throws IOException;
    }

    private Object retryUntilDone(ReadOperation operation, BetweenAttempts betweenAttempts) throws IOException {
        return retryUntilDone(() -> operation.run(log), betweenAttempts);
    }

    private Object retryUntilDone(CallableOp<Object, IOException> operation, BetweenAttempts betweenAttempts)
            throws IOException {
        for (attempts = 1; attempts < 1_000; attempts++) {
            try {
                return reader.tryRead(operation);
            } catch (PageCacheMissException miss) {
                disk.onColdRead(_ -> {});
                miss.prefetch();
                disk.onColdRead(blockingReads::add);
                betweenAttempts.run();
            }
        }
        throw new AssertionError("The read was deferred forever");
    }

    @Test
    void aTruncationPrefetchesTheSnapshotBeforeATornOne() throws IOException {
        disk.flipBit(ProducerSnapshotFiles.path(DIRECTORY, log.segmentBase(5_000)), 20);
        retryUntilDone(
                () -> {
                    log.prefetchTruncation(5_000);
                    return true;
                },
                () -> {});
        log.truncateTo(5_000);
        assertEquals(
                List.of(),
                blockingReads.stream()
                        .filter(file -> file.toString().matches(".*(snapshot|log)"))
                        .toList());
    }

    @Test
    void aReadTakesNoMoreAttemptsIfItsLogMustCloseItsFilesMeanwhile() throws IOException {
        Object expected = retryUntilDone(ReadOperation.READ, () -> {});
        int undisturbed = attempts;
        openCold();

        assertEquals(expected, retryUntilDone(ReadOperation.READ, log::closeFiles));
        assertEquals(undisturbed, attempts);
    }

    @Test
    void failedReadsDoNotUseUpTheAttemptsOfALaterOne() {
        for (int i = 0; i < 100; i++) {
            assertThrows(PageCacheMissException.class, () -> reader.tryRead(() -> ReadOperation.READ.run(log)));
            assertThrows(
                    IOException.class,
                    () -> reader.tryRead(() -> {
                        throw new IOException("too many open files");
                    }));
        }
    }

    @Test
    void compactionOpensAGroupOfManyCleanSegmentsWithoutBlocking() throws IOException {
        long end = log.logEndOffset();
        log.close(true);
        log = PartitionLog.open(disk, DIRECTORY, CONFIG, new OpenInfo(true, end, 0, end - 500), 0);
        var oneGroup = new CleanRules(0, 0, 1_000_000, 1000, 100 << 20, 10 << 20);
        var plan = (CleanPlan.Clean) log.planCleaning(oneGroup, end, BATCHES);
        Cleaning cleaning = log.beginCleaning(plan, oneGroup, new OffsetMap(1 << 16, 1, 100), BATCHES);
        disk.dropCaches();
        blockingReads.clear();
        int mostAttempts = 0;
        while (retryUntilDone(() -> Objects.requireNonNullElse(cleaning.next(), "done"), log::releaseHandles)
                instanceof CleaningStep step) {
            mostAttempts = Math.max(mostAttempts, attempts);
            assertEquals(List.of(), blockingReads);
            step.run();
            cleaning.done(step);
            blockingReads.clear();
        }
        assertTrue(mostAttempts > 33, "the group must need more attempts than a reader has, not " + mostAttempts);
    }

    @ParameterizedTest
    @EnumSource
    void returnsTheSameAsABlockingRead(ReadOperation operation) throws IOException, PageCacheMissException {
        Object expected = operation.run(log);
        assertFalse(blockingReads.isEmpty(), "the operation must read from the disk");
        openCold();

        assertEquals(expected, retryUntilDone(operation, () -> {}));
        assertEquals(List.of(), blockingReads);
        assertEquals(expected, reader.tryRead(() -> operation.run(log)), "the next read succeeds at once");
    }

    @ParameterizedTest
    @EnumSource
    void finishesEvenIfPrefetchedDataIsEvictedBeforeEveryRetry(ReadOperation operation) throws IOException {
        Object expected = operation.run(log);
        openCold();
        assertEquals(expected, retryUntilDone(operation, () -> {
            log.releaseHandles();
            disk.dropCaches();
        }));
    }

    @Test
    void aLongTransactionIsFoundAcrossMoreSegmentsThanAReaderHasAttempts() throws IOException, PageCacheMissException {
        long from = log.logEndOffset();
        begin(1, 10);
        for (int producer = 2; producer < 50; producer++) {
            begin(producer, 150_000);
            abort(producer);
        }
        long marker = log.logEndOffset();
        abort(1);
        begin(50, 150_000);
        openCold();

        var expected = List.of(new AbortedTransaction(1, from, marker, marker + 1));
        assertEquals(expected, retryUntilDone(() -> log.aborted(from, from + 1), () -> {}));
        assertEquals(List.of(), blockingReads);

        log.releaseHandles();
        disk.dropCaches();
        assertEquals(expected, retryUntilDone(() -> log.aborted(from, from + 1), () -> {}));
        assertEquals(List.of(), blockingReads);
        assertTrue(attempts <= 5, "only the first segment and the marker's are loaded and read again: " + attempts);
    }

    @Test
    void noAbortSummaryIsCachedForASegmentThatBecomesActiveAgain() throws IOException {
        begin(1, 150_000);
        begin(1_000_001, 150_000); // In a segment without earlier aborts.
        begin(1_000_000, 10);
        long end = log.logEndOffset();
        begin(2, 150_000);
        assertEquals(List.of(), log.aborted(end - 1, end));

        log.truncateTo(end - 1);
        begin(3, 10);
        assertEquals(List.of(), log.aborted(end - 1, end));
        abort(3);
        begin(4, 150_000);
        begin(5, 150_000);
        assertEquals(List.of(new AbortedTransaction(3, end - 1, end, end - 3)), log.aborted(end - 1, end));
    }

    private void begin(long producer, int bytes) throws IOException {
        BatchBuilder batch = new BatchBuilder().add(BATCHES, null, ByteBuffer.allocate(bytes));
        log.appendAsLeader(
                batch.producer(producer, (short) 0, 0).transactional().build(), 0, BATCHES);
    }

    private void abort(long producer) throws IOException {
        log.appendMarker(producer, (short) 0, new TransactionMarker(false, 0), 0, BATCHES);
    }

    @Test
    void aFileThatNeverAppearsCachedIsPrefetchedOnce() throws IOException {
        Object expected = ReadOperation.READ.run(log);
        disk.dropCaches();
        assertEquals(expected, retryUntilDone(ReadOperation.READ, disk::dropCaches));
        assertEquals(2, attempts);
    }

    @Test
    void aCachedRangeIsCheckedAgainAfterAWhile() throws IOException, PageCacheMissException {
        assertFalse(Batches.readAll(log, 1_000).isEmpty());
        try (LogSlice slice = (LogSlice) log.read(1_230, 100_000, log.logEndOffset(), true)) {
            assertFalse(reader.<Boolean, IOException>tryContinueRead(5_000_000_000L, slice::isCold));
            disk.dropCaches();
            assertFalse(reader.<Boolean, IOException>tryContinueRead(5_500_000_000L, slice::isCold));
            assertTrue(reader.<Boolean, IOException>tryContinueRead(6_500_000_000L, slice::isCold));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDiskThatFailsOnceFailsTheLog(boolean segmentIsOpen) throws IOException {
        if (segmentIsOpen) {
            ReadOperation.READ.run(log);
            disk.dropCaches();
            blockingReads.clear();
        }
        disk.failNext(SimDisk.Operation.READ, 1);
        LogException e = assertThrows(LogException.class, () -> retryUntilDone(ReadOperation.READ, () -> {}));
        assertEquals(LogException.Category.FAILED, e.category());
        assertEquals(List.of(), blockingReads);
    }

    @Test
    void aCorruptIndexIsRebuiltCompletely() throws IOException {
        Object expected = ReadOperation.SEGMENT_STARTS.run(log);
        openCold();
        Path index = SegmentFiles.of(DIRECTORY, 0, SegmentFiles.OFFSET_INDEX);
        try (var file = disk.open(index, SimDisk.Mode.READ_WRITE)) {
            file.write(ByteBuffer.allocate(4).putInt(0, Integer.MAX_VALUE), file.size() - 4);
        }
        assertEquals(expected, retryUntilDone(ReadOperation.SEGMENT_STARTS, () -> {}));
    }

    @Test
    void aPrefetchToleratesDeletedFiles() throws IOException {
        PageCacheMissException unopened =
                assertThrows(PageCacheMissException.class, () -> reader.tryRead(() -> ReadOperation.READ.run(log)));
        ReadOperation.READ.run(log);
        disk.dropCaches();
        PageCacheMissException open =
                assertThrows(PageCacheMissException.class, () -> reader.tryRead(() -> ReadOperation.READ.run(log)));
        log.advanceLogStart(5_000, 0).run();
        List<Path> files = disk.files();
        unopened.prefetch();
        open.prefetch();
        assertEquals(files, disk.files());
    }

    @Test
    void appendsAndSegmentDeletionReadNothingOnTheEventLoop() throws IOException {
        log.appendAsLeader(Batches.of(BATCHES, "next"), 0, BATCHES);
        SegmentDeletion deletion = log.advanceLogStart(5_000, 0);
        assertEquals(List.of(), blockingReads);
        deletion.run();
        assertEquals(1, blockingReads.size(), "the I/O thread reads only the first remaining producer snapshot");
    }

    @Test
    void aSliceKnowsWhetherItsMiddleIsCold() throws IOException, PageCacheMissException {
        retryUntilDone(ReadOperation.READ, () -> {});
        try (LogSlice slice = (LogSlice) log.read(0, 190_000, log.logEndOffset(), true)) {
            assertTrue(reader.<Boolean, IOException>tryRead(slice::isCold));
            assertEquals(slice.sizeInBytes(), slice.validBytes());
            assertFalse(reader.<Boolean, IOException>tryRead(slice::isCold));
        }
    }
}
