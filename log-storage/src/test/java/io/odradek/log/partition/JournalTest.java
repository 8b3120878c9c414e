package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalConfig;
import io.odradek.log.journal.Piece;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.testing.Effort;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests several logs that share the journal of their directory. {@link CrashTest} simulates power losses for a single
 * log.
 */
final class JournalTest {
    private static final int SMALL = 64 << 10;
    private static final int LARGE = 16 << 20;

    private SimDisk sim = new SimDisk(new SplittableRandom(1));
    private final Deque<Runnable> maintenanceTasks = new ConcurrentLinkedDeque<>();
    private final List<IOException> failures = new ArrayList<>();
    private final List<PartitionLog> logs = new ArrayList<>();
    private Disk disk = sim;
    private Path root = Path.of("/");
    private Journal journal = new Journal(disk, root);
    private long processes;

    /** Simulates a process start that opens {@code count} logs. */
    private void start(int count, int journalBytes) throws IOException {
        maintenanceTasks.clear();
        logs.clear();
        journal = new Journal(disk, root);
        for (int i = 0; i < count; i++) {
            logs.add(PartitionLog.open(disk, root.resolve("t-" + i), LogConfig.DEFAULT, OpenInfo.UNKNOWN, journal, 0));
        }
        journal.begin(new JournalConfig(journalBytes, ++processes << 32), maintenanceTasks::add, failures::add);
    }

    /** Like {@link #start}, and gives each log one record and a ticket. */
    private void startWritten(int count, int journalBytes) throws IOException {
        start(count, journalBytes);
        assertEquals(0, appendToAll(10));
        runMaintenance();
    }

    private void runMaintenance() {
        for (Runnable next = maintenanceTasks.poll(); next != null; next = maintenanceTasks.poll()) {
            next.run();
        }
    }

    private static String value(long offset, int bytes) {
        return offset + "x".repeat(bytes);
    }

    private static FlushTask append(PartitionLog log, int bytes) throws LogException {
        log.appendAsLeader(Batches.of(1, value(log.logEndOffset(), bytes)), 1, 0);
        return log.beginFlush();
    }

    /** Appends a record to each log and flushes; returns how many of them the journal took. */
    private int appendToAll(int bytes) throws IOException {
        List<FlushTask> tasks = new ArrayList<>();
        for (PartitionLog log : logs) {
            tasks.add(append(log, bytes));
        }
        FlushTask.runTogether(
                journal, tasks.stream().filter(task -> task.journal() != null).toList());
        int taken = (int) tasks.stream().filter(FlushTask::hasRun).count();
        for (int i = 0; i < tasks.size(); i++) {
            if (!tasks.get(i).hasRun()) {
                tasks.get(i).run();
            }
            logs.get(i).completeFlush(tasks.get(i));
            assertEquals(logs.get(i).logEndOffset(), logs.get(i).flushedOffset());
        }
        return taken;
    }

    private List<List<String>> records() throws IOException {
        List<List<String>> all = new ArrayList<>();
        for (PartitionLog log : logs) {
            all.add(Batches.readAll(log, 0));
        }
        return all;
    }

    private void assertAllSurvivesAPowerCut() throws IOException {
        List<List<String>> before = records();
        sim.crash();
        start(before.size(), SMALL);
        assertEquals(before, records());
    }

    private Path segment(int log) {
        return SegmentFiles.of(root.resolve("t-" + log), 0, SegmentFiles.LOG);
    }

    private void truncate(Path file, long size) throws IOException {
        try (DiskFile open = disk.open(file, Disk.Mode.READ_WRITE)) {
            open.truncate(size);
        }
    }

    private boolean journalHas(String text) {
        return StandardCharsets.ISO_8859_1
                .decode(sim.peek(root.resolve(Journal.NAME)).duplicate())
                .toString()
                .contains(text);
    }

    /** The ring is in its first lap or a later one, and writes go on between the steps of the erasure. */
    @Test
    void anErasureRemovesAllEarlierEntriesAndLosesNoRecordAtAnyStep() throws IOException {
        String marker = "x".repeat(100);
        for (int rounds : new int[] {1, 20, 150}) {
            boolean complete = false;
            for (int steps = 0; !complete; steps++) {
                assertTrue(steps < 100, "the erasure does not end");
                sim = new SimDisk(new SplittableRandom(steps));
                disk = sim;
                startWritten(3, SMALL);
                for (int i = 0; i < rounds; i++) {
                    assertEquals(3, appendToAll(200));
                    runMaintenance();
                }
                assertTrue(journalHas(marker));
                journal.requestErasure();
                for (int i = 0; i < steps; i++) {
                    if (steps % 2 == 0) {
                        appendToAll(10);
                    }
                    complete = journal.continueErasure();
                    Optional.ofNullable(maintenanceTasks.poll()).ifPresent(Runnable::run);
                }
                if (complete) {
                    assertEquals(3, appendToAll(10));
                    assertFalse(journalHas(marker));
                }
                assertAllSurvivesAPowerCut();
            }
        }
        assertEquals(List.of(), failures);
    }

    @Test
    void aLoweredLimitSendsMediumFlushesToTheirSegments() throws IOException {
        startWritten(2, LARGE);
        assertEquals(2, appendToAll(50_000));
        int before = journal.limit().bytes();
        journal.limit().onFlushed(LARGE, LARGE, 0, 1_000_000_000);
        assertTrue(journal.limit().bytes() < before);
        assertEquals(0, appendToAll(50_000));
        assertEquals(2, appendToAll(10));
        assertAllSurvivesAPowerCut();
    }

    @Test
    void closingWhileTheFileGrowsIsNoDiskFailure() throws IOException {
        boolean[] closing = {false};
        disk = new WrappedDisk(sim) {
            @Override
            public DiskFile open(Path path, Mode mode) throws IOException {
                if (closing[0] && mode == Mode.BLOCKS) {
                    journal.close(true);
                }
                return super.open(path, mode);
            }
        };
        start(1, LARGE);
        appendToAll(10);
        maintenanceTasks.remove().run();
        appendToAll(10);
        closing[0] = true;
        runMaintenance();
        assertFalse(journal.hasFile());
        assertEquals(List.of(), failures);
    }

    @Test
    void eachDirectoryOfAProcessBeginsWithAnotherTicket() {
        JournalConfig config = new JournalConfig(1 << 20, 7);
        assertNotEquals(
                config.of(new UUID(1, 100)).firstTicket(),
                config.of(new UUID(1, 200)).firstTicket());
    }

    @Test
    void oneSyncServesAHundredLogs() throws IOException {
        startWritten(100, LARGE);
        long syncs = sim.operations(SimDisk.Operation.SYNC);
        assertEquals(100, appendToAll(100));
        assertEquals(syncs + 1, sim.operations(SimDisk.Operation.SYNC));
        assertAllSurvivesAPowerCut();
    }

    /** A power cut leaves such holes, because the journal stands in for the segment's fsync. */
    @ParameterizedTest
    @CsvSource({"0, UNVERIFIED, 6", "100, TORN, 5"})
    void aHoleThatTheJournalFillsDoesNotMakeALogSuspect(int tornBytes, LogCondition condition, long end)
            throws IOException {
        startWritten(1, LARGE);
        for (int i = 0; i < 3; i++) {
            assertEquals(1, appendToAll(1000));
        }
        for (int unflushed = 0; unflushed < 2; unflushed++) {
            logs.getFirst().appendAsLeader(Batches.of(1, value(0, 1000)), 1, 0);
        }
        sim.kill();
        try (DiskFile file = disk.open(segment(0), Disk.Mode.READ_WRITE)) {
            file.write(ByteBuffer.allocate(512), 1536);
            file.truncate(file.size() - tornBytes);
        }
        start(1, LARGE);
        assertEquals(condition, logs.getFirst().integrity().condition());
        assertEquals(end, logs.getFirst().logEndOffset());
        assertAllSurvivesAPowerCut();
    }

    /**
     * The first power cut may end the file inside a batch. The second may keep later sectors of the replay but not that
     * one, which leaves a batch that looks corrupt and valid batches after it.
     */
    @Test
    void journaledRecordsSurvivePowerCutsDuringTheirReplay() throws IOException {
        var random = new SplittableRandom(1);
        for (int run = 0; run < Effort.scale(300); run++) {
            sim = new SimDisk(random.split());
            disk = sim;
            startWritten(1, 4 * SMALL);
            for (int i = 0; i < 12; i++) {
                assertEquals(1, appendToAll(random.nextInt(200)));
            }
            List<List<String>> written = records();
            sim.crash();
            for (int cut = 0; cut < 3; cut++) {
                sim.crashAtOperation(sim.operations() + 1 + random.nextInt(60));
                try {
                    start(1, SMALL);
                } catch (SimulatedCrash expected) {
                    // The next start continues the replay.
                }
                sim.crashAtOperation(-1);
                sim.crash();
            }
            start(1, SMALL);
            assertEquals(written, records(), "run " + run);
        }
    }

    /** The small journal wraps around many times, and is sometimes full. */
    @Test
    void overlappingFlushesSurviveAPowerCutWhicheverOfThemHaveRun() throws IOException {
        var random = new SplittableRandom(1);
        int overlaps = 0;
        for (int run = 0; run < Effort.scale(150); run++) {
            sim = new SimDisk(random.split());
            disk = sim;
            startWritten(1, SMALL);
            PartitionLog log = logs.getFirst();
            List<FlushTask> inFlight = new ArrayList<>();
            for (int steps = random.nextInt(400); steps > 0; steps--) {
                if (random.nextInt(3) == 0) {
                    log.appendAsLeader(Batches.of(1, value(log.logEndOffset(), random.nextInt(500))), 1, 0);
                    if (inFlight.isEmpty() || inFlight.getLast().mayBeOverlapped()) {
                        overlaps += inFlight.isEmpty() ? 0 : 1;
                        inFlight.add(log.beginFlush());
                    }
                } else if (!inFlight.isEmpty()) {
                    advance(log, inFlight, random.nextInt(inFlight.size()));
                }
                if (random.nextInt(20) == 0) {
                    runMaintenance();
                }
            }
            List<String> flushed = Batches.readAll(log, 0).subList(0, (int) log.flushedOffset());
            sim.crash();
            start(1, SMALL);
            List<String> recovered = records().getFirst();
            assertTrue(recovered.size() >= flushed.size(), "run " + run + " lost flushed records");
            assertEquals(flushed, recovered.subList(0, flushed.size()));
            List<String> findings = logs.getFirst().integrity().findings();
            assertTrue(findings.stream().noneMatch(finding -> finding.contains("journal")), findings::toString);
        }
        assertTrue(overlaps > Effort.scale(1_000), overlaps + " overlaps");
    }

    /** Runs the task, or completes it if it has run. */
    private void advance(PartitionLog log, List<FlushTask> inFlight, int index) throws LogException {
        FlushTask task = inFlight.get(index);
        if (task.hasRun()) {
            log.completeFlush(inFlight.remove(index));
            return;
        }
        if (task.journal() != null) {
            FlushTask.runTogether(journal, List.of(task));
        }
        if (!task.hasRun()) {
            task.run();
        }
    }

    @Test
    void onlyJournalFlushesOverlap() throws IOException {
        startWritten(1, LARGE);
        PartitionLog log = logs.getFirst();
        log.appendAsLeader(Batches.of(1, "a"), 1, 0);
        FlushTask checkpoint = log.beginCheckpoint();
        log.appendAsLeader(Batches.of(1, "b"), 1, 0);
        assertFalse(checkpoint.mayBeOverlapped());
        checkpoint.run();
        log.completeFlush(checkpoint);

        FlushTask task = log.beginFlush();
        assertNotNull(task.journal());
        assertFalse(task.mayBeOverlapped());
        log.appendAsLeader(Batches.of(1, "c"), 1, 0);
        assertTrue(task.mayBeOverlapped());
        log.truncateTo(log.logEndOffset() - 2);
        for (int i = 0; i < 3; i++) {
            log.appendAsLeader(Batches.of(1, "d"), 1, 0);
            assertFalse(task.mayBeOverlapped());
        }
    }

    @Test
    void concurrentWritersLeaveAJournalThatRestoresEverything(@TempDir Path directory) throws Exception {
        disk = new NioDisk();
        root = directory;
        startWritten(6, LARGE);
        long first = logs.getFirst().sizeInBytes();
        try (var threads = Executors.newFixedThreadPool(logs.size())) {
            List<Future<?>> writers = new ArrayList<>();
            for (PartitionLog log : logs) {
                writers.add(threads.submit(() -> {
                    for (int i = 0; i < 40; i++) {
                        FlushTask task = append(log, i * 37 % 5_000);
                        FlushTask.runTogether(journal, List.of(task));
                        log.completeFlush(task);
                    }
                    return null;
                }));
            }
            for (Future<?> writer : writers) {
                writer.get();
            }
        }
        List<List<String>> written = records();
        for (int i = 0; i < logs.size(); i++) {
            logs.get(i).close(false);
            truncate(segment(i), first);
        }
        journal.close(false);
        start(logs.size(), LARGE);
        assertEquals(written, records());
        for (PartitionLog log : logs) {
            log.close(true);
        }
    }

    /** The first write's second range turns out to be truncated, which leaves its place empty between the two writes. */
    @Test
    void aWriteDoesNotWaitWhileAnotherCopiesItsRecords() throws Exception {
        startWritten(1, LARGE);
        assertEquals(1, appendToAll(10));
        FlushTask other = append(logs.getFirst(), 5_000);
        var truncated = (DiskFile) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DiskFile.class}, (_, _, _) -> {
                    Thread writer = Thread.ofPlatform().start(() -> FlushTask.runTogether(journal, List.of(other)));
                    assertTrue(writer.join(Duration.ofSeconds(10)), "the other write waits");
                    return -1;
                });
        try (DiskFile readable = disk.open(segment(0), Disk.Mode.READ)) {
            List<Piece> pieces = List.of(
                    new Piece(7, segment(0), readable, 0, 0, 10), new Piece(7, segment(0), truncated, 0, 10, 9_000));
            assertEquals(1, journal.write(pieces));
        }
        logs.getFirst().completeFlush(other);
        assertEquals(1, appendToAll(10));
        assertAllSurvivesAPowerCut();
    }

    @Test
    void largeAppendsAreWrittenOnce() throws IOException {
        startWritten(1, LARGE);
        assertEquals(1, appendToAll(100_000));
        assertEquals(0, appendToAll(140_000));
        assertEquals(1, appendToAll(10));
        assertAllSurvivesAPowerCut();
    }

    @Test
    void segmentsAreSyncedBeforeTheirEntriesAreOverwritten() throws IOException {
        startWritten(10, SMALL);
        assertEquals(10, appendToAll(100));
        List<PartitionLog> idle = List.copyOf(logs.subList(1, logs.size()));
        logs.removeAll(idle);
        for (int i = 0; i < 300; i++) {
            assertEquals(1, appendToAll(1000));
            runMaintenance();
        }
        logs.addAll(idle);
        try (DiskFile file = disk.open(root.resolve(Journal.NAME), Disk.Mode.READ)) {
            assertEquals(SMALL, file.size());
        }
        assertAllSurvivesAPowerCut();
    }

    @Test
    void logsFlushTheirOwnFilesWhileTheJournalIsFull() throws IOException {
        startWritten(10, SMALL);
        for (int i = 0; i < 100; i++) {
            appendToAll(200);
            runMaintenance();
        }
        int taken = 10;
        for (int i = 0; i < 100 && taken > 0; i++) {
            taken = appendToAll(200);
        }
        assertEquals(0, taken);
        runMaintenance();
        assertEquals(10, appendToAll(200));
        assertAllSurvivesAPowerCut();
    }

    @Test
    void itTakesLittleOfASmallDiskAndNothingOfAFullOne() throws IOException {
        sim.capacity(1 << 20);
        startWritten(1, LARGE);
        try (DiskFile file = disk.open(root.resolve(Journal.NAME), Disk.Mode.READ)) {
            assertEquals(0, file.size());
        }
        assertEquals(0, appendToAll(10));

        sim.capacity(8 << 20);
        startWritten(1, LARGE);
        for (int i = 0; i < 300; i++) {
            assertEquals(1, appendToAll(1000));
            runMaintenance();
        }
        try (DiskFile file = disk.open(root.resolve(Journal.NAME), Disk.Mode.READ)) {
            assertTrue(file.size() <= (8 << 20) / 64);
        }
    }

    @Test
    void afterAFailedSegmentSyncNothingIsAcknowledgedOrOverwritten() throws IOException {
        startWritten(1, SMALL);
        for (int i = 0; i < 60; i++) {
            appendToAll(1500);
            runMaintenance();
        }
        while (maintenanceTasks.isEmpty()) {
            assertEquals(1, appendToAll(1500));
        }
        long acknowledged = logs.getFirst().flushedOffset();
        sim.failNext(SimDisk.Operation.SYNC, 1);
        runMaintenance();
        assertEquals(1, failures.size());
        assertEquals(
                LogException.Category.FAILED,
                assertThrows(LogException.class, () -> appendToAll(10)).category());
        journal.close(true);
        sim.crash();
        start(1, SMALL);
        assertTrue(logs.getFirst().logEndOffset() >= acknowledged);
    }

    @Test
    void aNewLogReplaysNothingOfAnOldOneWithItsName() throws IOException {
        startWritten(1, SMALL);
        assertEquals(1, appendToAll(10));
        logs.removeFirst().delete();
        logs.add(PartitionLog.open(disk, root.resolve("t-0"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, journal, 0));
        appendToAll(10);
        assertAllSurvivesAPowerCut();
        assertEquals(1, logs.getFirst().logEndOffset());
    }

    @Test
    void recordsWrittenByAReleaseWithoutJournalAreKept() throws IOException {
        startWritten(1, SMALL);
        for (int i = 0; i < 5; i++) {
            assertEquals(1, appendToAll(100));
        }
        sim.kill();
        var older = PartitionLog.open(disk, root.resolve("t-0"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        older.truncateTo(2);
        older.appendAsLeader(Batches.of(1, value(2, 100)), 2, 0);
        List<String> written = Batches.readAll(older, 0);
        older.close(true);
        start(1, SMALL);
        assertEquals(List.of(written), records());
    }

    @Test
    void aCorruptEntryEndsTheReplay() throws IOException {
        startWritten(1, SMALL);
        long first = logs.getFirst().sizeInBytes();
        for (int i = 0; i < 3; i++) {
            assertEquals(1, appendToAll(1000));
        }
        List<String> written = records().getFirst();
        sim.kill();
        truncate(segment(0), first);
        try (DiskFile file = disk.open(root.resolve(Journal.NAME), Disk.Mode.READ_WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'?'}), 1500);
        }
        start(1, SMALL);
        assertEquals(List.of(written.subList(0, 2)), records());
    }

    @Test
    void aCleanCloseLeavesNoTrace() throws IOException {
        startWritten(1, SMALL);
        FlushTask task = append(logs.getFirst(), 10);
        assertNotNull(task.journal());
        FlushTask.runTogether(journal, List.of(task));
        logs.getFirst().completeFlush(task);
        logs.getFirst().close(true);
        journal.close(true);
        assertEquals(
                List.of(),
                sim.files().stream()
                        .filter(file -> file.toString().contains("journal"))
                        .toList());
        assertEquals(0, sim.openFiles());
    }

    @Test
    void aCleanCloseSyncsOnlyTheLogsThatWereClosedUncleanly() throws IOException {
        startWritten(20, LARGE);
        assertEquals(20, appendToAll(10));
        List<List<String>> written = records();
        for (int i = 0; i < logs.size(); i++) {
            logs.get(i).close(i >= 15);
        }
        long syncs = sim.operations(SimDisk.Operation.SYNC);
        journal.close(true);
        assertEquals(syncs + 15, sim.operations(SimDisk.Operation.SYNC));
        sim.syncDirectory(root);
        sim.crash();
        start(20, LARGE);
        assertEquals(written, records());
    }

    @Test
    void theJournalIsDisabledIfTheFileSystemRejectsItsWrites() throws IOException {
        start(1, SMALL);
        appendToAll(10);
        sim.failNext(SimDisk.Operation.WRITE, 1);
        runMaintenance();
        assertEquals(0, appendToAll(10));
        assertEquals(List.of(), failures);
        assertAllSurvivesAPowerCut();
    }

    @Test
    void aSizeOfZeroDisablesTheJournal() throws IOException {
        startWritten(1, 0);
        assertNull(append(logs.getFirst(), 10).journal());
        assertFalse(JournalTicket.isIn(disk, root.resolve("t-0")));
    }

    @Test
    void lostSegmentBytesAreRestoredOnTheRealDisk(@TempDir Path directory) throws IOException {
        disk = new NioDisk();
        root = directory;
        startWritten(3, LARGE);
        long first = logs.getFirst().sizeInBytes();
        var random = new SplittableRandom(1);
        for (int i = 0; i < 30; i++) {
            assertEquals(3, appendToAll(random.nextInt(i % 3 == 0 ? 120_000 : 3000)));
            runMaintenance();
        }
        List<List<String>> written = records();
        for (int i = 0; i < logs.size(); i++) {
            logs.get(i).close(false);
            truncate(segment(i), first + i * 1000L);
        }
        journal.close(false);
        start(3, LARGE);
        assertEquals(written, records());
        for (PartitionLog log : logs) {
            log.close(true);
        }
    }

    @Test
    void aLogHasOnlyAFewFlushesInFlight() throws IOException {
        startWritten(1, LARGE);
        PartitionLog log = logs.getFirst();
        List<FlushTask> inFlight = new ArrayList<>(List.of(append(log, 10)));
        for (int i = 0; i < 40; i++) {
            log.appendAsLeader(Batches.of(1, value(log.logEndOffset(), 10)), 1, 0);
            if (inFlight.getLast().mayBeOverlapped()) {
                inFlight.add(log.beginFlush());
            }
        }
        assertEquals(4, inFlight.size());
        for (FlushTask task : inFlight) {
            task.run();
            log.completeFlush(task);
        }
        appendToAll(10);
        assertAllSurvivesAPowerCut();
    }
}
