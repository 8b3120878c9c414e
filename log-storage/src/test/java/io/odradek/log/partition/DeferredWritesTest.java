package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.io.WholeFile;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalConfig;
import io.odradek.log.segment.SegmentFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log whose records wait in its tail, with a journal. {@link CrashTest} cuts the power of one at every step. */
final class DeferredWritesTest {
    private static final Path ROOT = Path.of("/data");
    private static final Path DIRECTORY = ROOT.resolve("t-0");
    private static final Path SEGMENT = SegmentFiles.of(DIRECTORY, 0, SegmentFiles.LOG);

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));
    private final Deque<Runnable> maintenance = new ArrayDeque<>();
    private final List<String> expected = new ArrayList<>();
    private final ManualWrites writes = new ManualWrites();
    private OptionalWrites.Write duringNextWrite = () -> {};
    private final Disk device = new InterceptedDisk(disk) {
        @Override
        protected void before(Call call, Path path) throws IOException {
            if (call == Call.WRITE) {
                OptionalWrites.Write due = duringNextWrite;
                duringNextWrite = () -> {};
                due.run();
            }
        }
    };
    private Journal journal = new Journal(device, ROOT);
    private PartitionLog log;

    DeferredWritesTest() throws IOException {
        disk.createDirectories(ROOT);
        disk.syncDirectory(Path.of("/"));
        log = open(DIRECTORY);
        journal.begin(new JournalConfig(64 << 10, 1), maintenance::add, _ -> {});
        append(10);
        assertFalse(flush(log));
    }

    private PartitionLog open(Path directory) throws LogException {
        PartitionLog opened = PartitionLog.open(device, directory, LogConfig.DEFAULT, OpenInfo.UNKNOWN, journal, 0);
        opened.deferWrites(writes);
        return opened;
    }

    private void restart() throws LogException {
        journal = new Journal(device, ROOT);
        log = open(DIRECTORY);
    }

    private void append(int bytes) throws LogException {
        String value = Character.toString('a' + expected.size() % 26).repeat(bytes);
        long offset = log.logEndOffset();
        log.appendAsLeader(Batches.of(1, value), 1, 0);
        expected.add(offset + "@1:" + value);
    }

    private void appendToJournal(int batches) throws LogException {
        for (int i = 0; i < batches; i++) {
            append(300);
            assertTrue(flush(log));
        }
    }

    /** Returns whether the journal took it. */
    private boolean flush(PartitionLog flushed) throws LogException {
        return complete(flushed, flushed.beginFlush());
    }

    private boolean complete(PartitionLog flushed, FlushTask task) throws LogException {
        if (task.journal() != null) {
            FlushTask.runTogether(journal, List.of(task));
        }
        boolean journaled = task.hasRun();
        if (!journaled) {
            task.run();
        }
        flushed.completeFlush(task);
        while (!maintenance.isEmpty()) {
            maintenance.remove().run();
        }
        return journaled;
    }

    private void assertComplete() throws IOException {
        assertEquals(expected, Batches.readAll(log, log.logStartOffset()));
    }

    private LogSlice slice() throws LogException {
        return assertInstanceOf(LogSlice.class, log.read(0, Integer.MAX_VALUE, log.logEndOffset(), true));
    }

    @Test
    void appendsRollsAndDeletionsMakeNoDiskCall() throws IOException {
        log.reconfigure(LogConfig.DEFAULT.withSegmentBytes(3 << 20));
        long before = disk.operations();
        for (int i = 0; i < 60; i++) {
            append(i % 2 == 0 ? 16_000 : 200_000);
        }
        assertComplete();
        log.markTiered(true);
        log.requestRecoveryMark();
        FlushTask checkpoint = log.beginCheckpoint();
        SegmentDeletion deletion = log.advanceLogStart(40, 0);
        assertEquals(before, disk.operations());
        assertEquals(1, log.writtenOffset());

        deletion.run();
        complete(log, checkpoint);
        assertEquals(61, log.writtenOffset());
        disk.crash();
        restart();
        expected.subList(0, 40).clear();
        assertComplete();
    }

    @Test
    void aRepairKeepsTheRecordsThatAreAppendedDuringItsWrite() throws IOException {
        appendToJournal(3);
        ByteBuffer intact = Batches.copy(slice());
        log.writes().drain();
        log.releaseHandles();
        disk.flipBit(SEGMENT, 200 * 8);
        try (HeldSegment held = Objects.requireNonNull(log.hold(0, log.logEndOffset()))) {
            duringNextWrite = () -> append(12_000);
            assertInstanceOf(
                    HeldSegment.Mending.Done.class, held.repair(Objects.requireNonNull(held.findCorruption()), intact));
        }
        append(10);
        flush(log);
        assertEquals(6, expected.size());
        assertComplete();
        disk.crash();
        restart();
        assertComplete();
    }

    @Test
    void theJournalRefusesARangeThatATruncationHasReplaced() throws IOException {
        append(100);
        FlushTask overtaken = log.beginFlush();
        assertNotNull(overtaken.journal());
        log.truncateTo(1);
        append(100);
        assertFalse(complete(log, overtaken));
    }

    @Test
    void aSliceIsSentFromTheTailAndThenFromTheFile() throws IOException {
        append(900_000);
        var sent = new ByteArrayOutputStream();
        try (LogSlice slice = slice()) {
            assertNull(slice.sendable());
            long before = disk.operations();
            while (sent.size() < slice.sizeInBytes()) {
                slice.transferTo(
                        sent.size(), Math.min(100_000, slice.sizeInBytes() - sent.size()), Channels.newChannel(sent));
                if (sent.size() > 200_000 && !log.writes().isEmpty()) {
                    assertEquals(before, disk.operations());
                    log.writes().drain();
                }
            }
        }
        assertEquals(expected, Batches.render(ByteBuffer.wrap(sent.toByteArray())));
    }

    @Test
    void anIdleTailReturnsItsMemoryButNeverUnwrittenBytes() throws IOException {
        append(500_000);
        for (int i = 0; i < 10; i++) {
            assertTrue(log.writes().sweep());
        }
        assertEquals(500_000, (double) writes.memory().unwrittenBytes(), Disk.BLOCK_BYTES);
        log.writes().drain();
        assertFalse(log.writes().sweep());
        assertEquals(0, writes.memory().usedBytes());
        assertEquals(0, writes.memory().unwrittenBytes());
        assertComplete();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onAFullDiskALogOpensFromTheJournalAndFreesSpace(boolean deletes) throws IOException {
        append(50_000);
        flush(log);
        appendToJournal(4);
        disk.capacity(disk.usedBytes());
        for (int i = 0; i < 2; i++) {
            disk.crash();
            restart();
            assertComplete();
            assertEquals(6, log.flushedOffset());
            assertEquals(
                    LogException.Category.FULL,
                    assertThrows(LogException.class, () -> append(1)).category());
            assertTrue(JournalTicket.isIn(disk, DIRECTORY));
        }
        if (deletes) {
            log.advanceLogStart(6, 0).run();
            expected.clear();
        } else {
            disk.capacity(Long.MAX_VALUE);
        }
        log.writes().drain();
        assertFalse(JournalTicket.isIn(disk, DIRECTORY));
        append(10);
        flush(log);
        disk.crash();
        restart();
        assertComplete();
    }

    @Test
    void theJournalKeepsWhatAClosedLogCouldNotWrite() throws IOException {
        appendToJournal(4);
        disk.capacity(disk.usedBytes());
        log.close(false);
        disk.capacity(Long.MAX_VALUE);
        PartitionLog other = open(ROOT.resolve("t-1"));
        for (int i = 0; i < 200; i++) {
            other.appendAsLeader(Batches.of(1, "x".repeat(1000)), 1, 0);
            flush(other);
        }
        log = open(DIRECTORY);
        assertComplete();
    }

    @Test
    void theEntriesOfAMovedLogAreQuarantinedAndOutlastAFullDisk() throws IOException {
        appendToJournal(4);
        disk.kill();
        disk.rename(DIRECTORY, Path.of("/moved"));
        Path copies = UnclaimedEntries.quarantine(disk, ROOT, new Journal(disk, ROOT), 5)
                .orElseThrow();
        disk.crash();
        Quarantine.purge(disk, ROOT, 0, Long.MAX_VALUE);
        assertEquals(
                expected.subList(1, 5),
                Batches.render(WholeFile.read(disk, disk.list(copies).getFirst(), 1 << 20)
                        .orElseThrow()));
        Quarantine.purge(disk, ROOT, 6, 0);
        assertFalse(disk.exists(copies));
    }

    @Test
    void claimedEntriesAreNotQuarantined() throws IOException {
        appendToJournal(4);
        disk.kill();
        restart();
        assertEquals(Optional.empty(), UnclaimedEntries.quarantine(disk, ROOT, journal, 5));
    }

    @Test
    void theFormatChangesWhileTheJournalIsInUseAndNeverUnderstatesItsName() throws IOException {
        new FormatMigration(disk, ROOT).finish();
        appendToJournal(2);
        boolean finished = false;
        for (int n = 0; !finished; n++) {
            SimDisk copy = disk.copy(new SplittableRandom(n));
            copy.crashAtOperation(copy.operations() + n + 1);
            try {
                DataFormat.raise(copy, ROOT, new Journal(copy, ROOT));
                finished = true;
            } catch (SimulatedCrash _) {
                copy.crash();
                assertTrue(DataFormat.read(copy, ROOT) == 5 || copy.exists(ROOT.resolve(".journal")));
            }
        }
        DataFormat.raise(disk, ROOT, journal);
        assertEquals(5, DataFormat.read(disk, ROOT));
        assertTrue(disk.exists(ROOT.resolve("journal")));
        assertFalse(disk.exists(ROOT.resolve(".journal")));
        disk.crash();
        restart();
        assertComplete();
    }

    @Test
    void anUncheckedExceptionInAChangeClosesTheLog() throws IOException {
        List<OptionalWrites.Write> changes =
                List.of(() -> append(10), () -> log.truncateTo(0), () -> log.truncateFullyAndStartAt(0));
        for (OptionalWrites.Write change : changes) {
            log.writes().drain();
            log.deferWrites(null);
            duringNextWrite = () -> {
                throw new ArithmeticException("a bug");
            };
            assertThrows(ArithmeticException.class, change::run);
            assertEquals(
                    LogException.Category.CLOSED,
                    assertThrows(LogException.class, () -> append(1)).category());
            log.close(false);
            log = open(DIRECTORY);
            assertComplete();
        }
    }

    @Test
    void anUncheckedExceptionInADeferredChangeIsNoDiskFailure() throws IOException {
        appendToJournal(3);
        duringNextWrite = () -> {
            throw new ArithmeticException("a bug");
        };
        assertThrows(ArithmeticException.class, log.writes()::drain);

        assertEquals(
                LogException.Category.CLOSED,
                assertThrows(LogException.class, log::checkWrites).category());
        log.close(false);
        log = open(DIRECTORY);
        assertComplete();
    }

    /** As during a compaction's swap. */
    @Test
    void aFileThatIsAbsentOnlyDuringAPrefetchIsNoDiskFailure() throws Exception {
        log.close(true);
        log = open(DIRECTORY);
        var reader = new NonBlockingReader();
        Path aside = DIRECTORY.resolve("aside");
        int misses = 0;
        while (true) {
            try {
                assertInstanceOf(LogSlice.class, reader.tryRead(() -> log.read(0, 1_000, 1, true)))
                        .close();
                break;
            } catch (PageCacheMissException miss) {
                misses += SEGMENT.equals(miss.path()) ? 1 : 0;
                disk.rename(SEGMENT, aside);
                miss.prefetch();
                disk.rename(aside, SEGMENT);
            }
        }
        assertTrue(misses > 0);
    }
}
