package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.TimestampType;
import io.odradek.log.io.AsyncWriteDisk;
import io.odradek.log.io.Disk;
import io.odradek.log.io.SimDisk;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalConfig;
import io.odradek.log.tail.TailMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A log on a {@link SimDisk} together with a model of its durability guarantees. Every step updates both, so that
 * {@link #recoverAndCheck} can detect a violation after a crash at any point.
 */
final class CrashWorkload {

    static final LogConfig CONFIG = new LogConfig(
            6000,
            Long.MAX_VALUE,
            300,
            new BatchRules(5000, TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, false),
            Long.MAX_VALUE);

    private static final Path ROOT = Path.of("/data");
    private static final CheckpointFile.Partition NAME = new CheckpointFile.Partition("t", 0);

    /** One record that was appended. */
    record Entry(long offset, int epoch, String value, long producer, int sequence) {
        @Override
        public String toString() {
            return brief(offset + "@" + epoch + ":" + value);
        }
    }

    private final SimDisk disk;

    private final Disk device;

    private final RandomGenerator random;
    private final CheckpointFile recoveryPoints;
    private final CheckpointFile logStarts;
    private final Map<Long, Integer> nextSequence = new HashMap<>();

    /** Entries below the log start are deleted, but may reappear after a crash. */
    private List<Entry> entries = new ArrayList<>();

    private long start;

    /** The highest start offset allowed after a crash; an operation in flight may or may not have taken effect. */
    private long startMax;

    private long durableOffset;
    private int epoch = 1;
    private int serial;

    /** The entries before a truncation that is not durable yet; some may reappear. */
    private @Nullable List<Entry> abandoned;

    private long abandonedStart;
    private @Nullable PartitionLog log;
    private final List<String> trace = new ArrayList<>();

    private final int journalBytes;
    private final Deque<Runnable> maintenanceTasks = new ArrayDeque<>();
    private @Nullable Journal journal;
    private long processes;
    private int journaled;
    private int startedWrites;
    private boolean marking;
    private LogConfig config = CONFIG;
    private @Nullable FlushTask inFlight;

    /** Why the log is unusable or closed; null while it is in use. */
    private LogException.@Nullable Category ended = LogException.Category.FAILED;

    CrashWorkload(SimDisk disk, RandomGenerator random) throws IOException {
        this(disk, random, 0);
    }

    /**
     * @param journalBytes 0: the log flushes its own files
     */
    CrashWorkload(SimDisk disk, RandomGenerator random, int journalBytes) throws IOException {
        this(disk, disk, random, journalBytes);
    }

    CrashWorkload(SimDisk disk, Disk device, RandomGenerator random, int journalBytes) throws IOException {
        this.device = new AsyncWriteDisk(device) {
            @Override
            protected boolean canStart() {
                return journaled % 5 > 0;
            }

            @Override
            protected void start(BooleanSupplier write, Consumer<Boolean> done) {
                startedWrites++;
                done.accept(write.getAsBoolean());
            }
        };

        this.journalBytes = journalBytes;
        this.disk = disk;
        this.random = random;
        disk.createDirectories(ROOT);
        disk.syncDirectory(Path.of("/"));
        recoveryPoints = new CheckpointFile(disk, ROOT, CheckpointFile.RECOVERY_POINTS);
        logStarts = new CheckpointFile(disk, ROOT, CheckpointFile.LOG_START_OFFSETS);
    }

    private static String brief(String record) {
        String stem = record.replaceAll("x*$", "");
        return stem + "+" + (record.length() - stem.length());
    }

    private List<String> readFrom(long offset) throws IOException {
        List<String> records = new ArrayList<>();
        for (String record : Batches.readAll(log(), offset)) {
            if (Long.parseLong(record.substring(0, record.indexOf('@'))) >= offset) {
                records.add(brief(record));
            }
        }
        return records;
    }

    private PartitionLog log() {
        return Objects.requireNonNull(log);
    }

    private long end() {
        return entries.isEmpty() ? start : Math.max(start, entries.getLast().offset + 1);
    }

    long logEnd() {
        return log().logEndOffset();
    }

    /** The steps so far, for a failure's message. */
    String trace() {
        return String.join("\n", trace);
    }

    void note(String step) {
        trace.add(disk.operations() + " " + step + ", end " + end() + ", durable " + durableOffset);
    }

    // ------------------------------------------------------------------ steps

    void open() throws IOException {
        note("open");
        maintenanceTasks.clear();
        inFlight = null;
        ended = LogException.Category.FAILED;

        var opened = new Journal(device, ROOT);
        journal = opened;
        openLog();
        opened.begin(new JournalConfig(journalBytes, ++processes << 32), maintenanceTasks::add, e -> {
            ended = LogException.Category.FAILED;
            throw new UncheckedIOException(e);
        });
        ended = null;
    }

    private void openLog() throws IOException {
        OpenInfo info = new OpenInfo(
                CleanShutdownMarker.take(disk, ROOT),
                recoveryPoints.read().getOrDefault(NAME, 0L),
                logStarts.read().getOrDefault(NAME, 0L));
        if (marking && journalBytes == 0) {
            info = info.withDeferredFsync();
        }
        log = PartitionLog.open(device, ROOT.resolve("t-0"), config, info, journal, 0);
        log.whenUnusable(e -> ended = e.category());
        if (journalBytes > 0) {
            // With the smaller budget, the tail keeps no written bytes.
            log.deferWrites(new ManualWrites(new TailMemory(processes % 2 == 0 ? 1 << 24 : 1 << 11)));
        }
    }

    /** Takes effect when the log is next opened. */
    void segmentBytes(int bytes) {
        config = CONFIG.withSegmentBytes(bytes);
    }

    /** Has half of the flushes write a recovery mark. Without a journal, recovery also defers its fsyncs. */
    void useRecoveryMarks() {
        marking = true;
    }

    private void maybeRequestMark() {
        if (marking && random.nextBoolean()) {
            note("mark");
            log().requestRecoveryMark();
        }
    }

    /** How many flushes the journal has taken. */
    int journaled() {
        return journaled;
    }

    /** How many of them an event loop would have started itself. */
    int startedWrites() {
        return startedWrites;
    }

    /** Runs the journal's pending background tasks. */
    void runMaintenance() {
        note("upkeep");
        for (Runnable next = maintenanceTasks.poll(); next != null; next = maintenanceTasks.poll()) {
            next.run();
        }
    }

    /** Applies the queued writes. */
    void sweep() throws LogException {
        note("sweep");
        var _ = log().writes().tryDrain();
        var _ = log().writes().sweep();
        log().checkWrites();
    }

    private void complete(FlushTask task) throws LogException {
        inFlight = task;
        Journal taskJournal = task.journal();
        if (taskJournal != null
                && !(FlushTask.tryStartTogether(taskJournal, List.of(task), _ -> {}) && task.hasRun())) {
            FlushTask.runTogether(taskJournal, List.of(task));
        }
        if (task.hasRun()) {
            journaled++;
        } else {
            task.run();
        }
        inFlight = null;
        log().completeFlush(task);
    }

    /** Appends and flushes batch by batch, like a producer that waits for each acknowledgement. */
    void appendOneByOne(int batches, int valueBytes) throws IOException {
        for (int i = 0; i < batches; i++) {
            append(1, valueBytes, 2);
            flush(false, false);
        }
    }

    /** A truncation, and perhaps an append, overtake a flush. */
    void truncateDuringFlush(long to) throws IOException {
        maybeRequestMark();
        FlushTask task = log().beginFlush();
        inFlight = task;
        truncateNow(to);
        newEpoch();
        if (random.nextBoolean()) {
            append(2, 300, 7);
        }
        complete(task);
    }

    void append(int records, int valueBytes, long producer) throws LogException {
        note("append " + records + " of " + valueBytes + " from " + producer);
        BatchBuilder batch = new BatchBuilder();
        int sequence = producer < 0 ? -1 : nextSequence.getOrDefault(producer, 0);
        if (producer >= 0) {
            batch.producer(producer, (short) 0, sequence);
        }
        long first = end();
        List<Entry> added = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            String value = serial++ + "x".repeat(valueBytes);
            batch.add(first + i, null, Batches.utf8(value));
            int own = producer < 0 ? -1 : sequence + i;
            added.add(new Entry(first + i, epoch, value, producer, own));
        }
        entries.addAll(added); // before the call: a crash inside may keep the batch
        if (producer >= 0) {
            nextSequence.put(producer, sequence + records);
        }
        AppendOutcome outcome = log().appendAsLeader(batch.build(), epoch, 0);
        assertInstanceOf(AppendOutcome.Appended.class, outcome, outcome::toString);
        assertEquals(end(), log().logEndOffset());
        if (abandoned != null) {
            sweep(); // The model knows one truncation at a time.
        }
        settled();
    }

    void newEpoch() {
        note("epoch " + (epoch + 1));
        epoch++;
        log().assignEpochStart(epoch, end());
    }

    void flush(boolean checkpoint, boolean appendMeanwhile) throws IOException {
        note("flush " + checkpoint + appendMeanwhile);
        maybeRequestMark();
        FlushTask task = checkpoint ? log().beginCheckpoint() : log().beginFlush();
        inFlight = task;
        long covered = end();
        if (appendMeanwhile) {
            append(2, 900, 7);
        }
        complete(task);
        settled();
        durableOffset = Math.max(durableOffset, covered);
        assertEquals(durableOffset, log().flushedOffset());
        if (checkpoint) {
            recoveryPoints.write(Map.of(NAME, log().recoveryPoint()));
        }
    }

    /** From now on, a crash cannot bring truncated records back. */
    private void settled() {
        abandoned = null;
        startMax = start;
    }

    private void abandon() {
        if (abandoned == null) {
            abandoned = entries;
            abandonedStart = start;
        }
    }

    void truncate(long to) throws IOException {
        note("truncate " + to);
        if (random.nextBoolean() && !log().isReadyToTruncate(to) && random.nextBoolean()) {
            flush(false, true);
        }
        truncateNow(to);
    }

    private void truncateNow(long to) throws IOException {
        note("cut " + to);
        abandon();
        durableOffset = Math.min(durableOffset, to - 2); // a batch of up to three records goes as a whole
        long end = log().truncateTo(to);
        durableOffset = Math.min(durableOffset, end);
        forgetFrom(end);
        if (end < start) { // the batch that held the start is gone
            start = end;
            logStarts.write(Map.of(NAME, end));
        }
        check(); // the state of readable records must be known; that of deleted ones may be
    }

    private void forgetFrom(long end) {
        entries = new ArrayList<>(entries.stream().filter(e -> e.offset < end).toList());
        learnSequences();
    }

    /** A producer whose state and records the log has lost continues with its next sequence number. */
    private void learnSequences() {
        for (long producer = 0; producer < 10; producer++) {
            int last = log().lastSequence(producer);
            if (last >= 0) {
                nextSequence.put(producer, last + 1);
            }
        }
    }

    void restartAt(long offset) throws IOException {
        note("restart " + offset);
        abandon();
        durableOffset = Long.MIN_VALUE;
        entries = new ArrayList<>();
        start = offset;
        startMax = Math.max(startMax, offset);
        logStarts.write(Map.of(NAME, Math.min(offset, log().logStartOffset())));
        log().truncateFullyAndStartAt(offset);
        nextSequence.clear();
    }

    void advanceStart(long to) throws IOException {
        note("start " + to);
        start = to;
        startMax = Math.max(startMax, to);
        SegmentDeletion deletion = log().advanceLogStart(to, 0);
        logStarts.write(Map.of(NAME, to));
        deletion.run();
    }

    void closeCleanlyAndReopen() throws IOException {
        note("close");
        log().close(true);
        ended = LogException.Category.FAILED;
        Objects.requireNonNull(journal).close(true);
        settled();
        durableOffset = end();
        recoveryPoints.write(Map.of(NAME, log().recoveryPoint()));
        CleanShutdownMarker.leave(disk, ROOT, 1);
        open();
        learnSequences();
        check();
    }

    void closeFiles() throws IOException {
        log().close(false);
        Objects.requireNonNull(journal).close(false);
    }

    void kill() throws IOException {
        note("kill");
        disk.closeAll();
        ended = LogException.Category.FAILED;
        if (journalBytes > 0) {
            // Buffered records are lost unless they were flushed, and the journal undoes a truncation that is not
            // durable.
            recoverAndCheck();
            return;
        }
        open();
        settled();
        durableOffset = marking && journalBytes == 0 ? Math.max(durableOffset, log().flushedOffset()) : end();
        learnSequences();
        check();
    }

    void release() throws LogException {
        note("release");
        log().releaseHandles();
    }

    /** Performs one random operation. */
    void randomStep() throws IOException {
        switch (random.nextInt(28)) {
            case 0 -> newEpoch();
            case 1, 2, 3 -> flush(false, false);
            case 4 -> flush(false, true);
            case 5 -> flush(true, false);
            case 6 -> flush(true, true);
            case 7 -> {
                if (end() > start && random.nextBoolean()) {
                    truncate(random.nextLong(Math.max(start + 1, end() - 20), end() + 1));
                    newEpoch();
                }
            }
            case 8 -> {
                if (random.nextInt(3) == 0) {
                    restartAt(random.nextBoolean() ? end() + 50 : Math.max(0, end() - 30));
                    epoch++;
                }
            }
            case 9 -> advanceStart(random.nextLong(start, end() + 1));
            case 10 -> release();
            case 11 -> closeCleanlyAndReopen();
            case 12 -> kill();
            case 13, 14 -> runMaintenance();
            case 15, 16 -> appendOneByOne(1 + random.nextInt(8), random.nextInt(600));
            case 18 -> sweep();
            case 17 -> {
                if (end() > start + 1) {
                    truncateDuringFlush(random.nextLong(Math.max(start + 1, end() - 5), end()));
                }
            }
            default ->
                append(
                        1 + random.nextInt(3),
                        random.nextInt(4) == 0 ? random.nextInt(1400) : random.nextInt(60),
                        random.nextInt(-1, 3));
        }
    }

    // ------------------------------------------------------------------ after a crash

    /** Opens the log after a crash, checks it against the guarantees, and adopts its state in the model. */
    void recoverAndCheck() throws IOException {
        note("recover");
        open();
        adoptAndCheck();
    }

    /**
     * Continues after a step has thrown, as a broker does: with the same log if that is usable, with the same journal if
     * the log has closed itself, and otherwise in a new process. The step may or may not have taken effect.
     */
    void carryOn() throws IOException {
        note("carry on: " + ended);
        if (inFlight != null) {
            try {
                complete(inFlight);
            } catch (LogException e) {
                note("its flush failed: " + e);
            }
        }
        if (ended != null && log != null) {
            log.close(false);
        }
        if (ended == LogException.Category.CLOSED) {
            openLog();
            ended = null;
        } else if (ended != null) {
            Objects.requireNonNull(journal).close(false);
            disk.closeAll();
            open();
        }
        sweep();
        complete(log().beginFlush());
        adoptAndCheck();
    }

    @SuppressWarnings("ReferenceEquality") // Compares the lists by identity.
    private void adoptAndCheck() throws IOException {
        long recoveredStart = log().logStartOffset();
        long recoveredEnd = log().logEndOffset();
        List<String> records = readFrom(recoveredStart);
        List<Entry> old = abandoned;
        // An empty log may still have what was deleted before the truncation.
        boolean cameBack = old != null && (records.isEmpty() || !isPartOf(entries, records));
        List<Entry> history = old != null && cameBack ? old : entries;
        assertTrue(
                recoveredEnd >= durableOffset, () -> "flushed to " + durableOffset + ", recovered to " + recoveredEnd);
        assertTrue(recoveredStart <= startMax, () -> "began at " + startMax + ", recovered from " + recoveredStart);
        List<Entry> kept = new ArrayList<>();
        for (Entry e : history) {
            if (e.offset >= recoveredStart && e.offset < recoveredEnd) {
                kept.add(e);
            }
        }
        assertEquals(kept.stream().map(Entry::toString).toList(), records);
        assertTrue(
                kept.size() == recoveredEnd - recoveredStart,
                () -> "a hole in " + recoveredStart + " to " + recoveredEnd);
        entries = new ArrayList<>(
                history.stream().filter(e -> e.offset < recoveredEnd).toList());
        start = recoveredStart;
        startMax = start;
        if (history == old && start < abandonedStart) {
            // A lower start offset was checkpointed for a reset that did not happen, so earlier deleted records
            // reappeared without their epochs.
            advanceStart(Math.min(abandonedStart, recoveredEnd));
        }
        durableOffset = recoveredEnd;
        abandoned = null;
        learnSequences();
        check();
        epoch = Math.max(epoch, log().latestEpoch());
    }

    private static boolean isPartOf(List<Entry> history, List<String> records) {
        return new HashSet<>(history.stream().map(Entry::toString).toList()).containsAll(records);
    }

    /** Compares all observable state with the model. */
    void check() throws IOException {
        assertEquals(end(), log().logEndOffset());
        List<Entry> readable = entries.stream().filter(e -> e.offset >= start).toList();
        assertEquals(readable.stream().map(Entry::toString).toList(), readFrom(start));
        Map<Long, Integer> last = new HashMap<>();
        int previousEpoch = -1;
        for (Entry e : readable) {
            assertEquals(e.epoch, log().epochAt(e.offset));
            if (e.epoch != previousEpoch && previousEpoch >= 0) {
                assertEquals(new EpochEnd(previousEpoch, e.offset), log().endOffsetForEpoch(previousEpoch));
            }
            previousEpoch = e.epoch;
            if (e.producer >= 0) {
                last.put(e.producer, e.sequence);
            }
        }
        for (Map.Entry<Long, Integer> producer : last.entrySet()) {
            assertEquals(producer.getValue(), log().lastSequence(producer.getKey()));
        }
        assertTrue(log().latestEpoch() >= previousEpoch);
        if (!readable.isEmpty()) {
            Entry middle = readable.get(readable.size() / 2);
            assertEquals(
                    middle.offset,
                    log().firstAtOrAfter(middle.offset).orElseThrow().offset());
        }
    }

    /** Checks that a retry of a producer's last batch returns its original offsets. */
    void checkDuplicate(long producer) throws LogException {
        append(1, 5, producer);
        Entry sent = entries.getLast();
        ByteBuffer again = new BatchBuilder()
                .producer(producer, (short) 0, sent.sequence)
                .add(sent.offset, null, Batches.utf8(sent.value))
                .build();
        assertEquals(new AppendOutcome.Duplicate(sent.offset, sent.offset, -1), log().appendAsLeader(again, epoch, 0));
    }
}
