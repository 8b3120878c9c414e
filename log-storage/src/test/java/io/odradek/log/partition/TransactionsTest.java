package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks a log's transaction state against a model: a {@code read_committed} consumer sees exactly the committed
 * records, after any truncation, deletion or crash.
 */
@VirtualTime
final class TransactionsTest {
    private static final Path DIRECTORY = Path.of("/t-0");
    private static final int PRODUCERS = 4;

    /** One batch: of records, or a marker. */
    private record Batch(
            long first, long last, long producer, @Nullable TransactionMarker marker) {}

    private final List<Batch> batches = new ArrayList<>();
    private final Map<Long, Integer> sequences = new HashMap<>();
    private long highWatermark;
    private long stableBefore;

    private static PartitionLog open(SimDisk disk, OpenInfo info) throws LogException {
        return PartitionLog.open(disk, DIRECTORY, LogConformance.CONFIG, info, 0);
    }

    private void append(PartitionLog log, long producer, int records) throws LogException {
        long first = log.logEndOffset();
        int sequence = sequences.getOrDefault(producer, 0);
        BatchBuilder batch =
                new BatchBuilder().producer(producer, (short) 0, sequence).transactional();
        for (int i = 0; i < records; i++) {
            batch.add(first, null, Batches.utf8("x".repeat(100)));
        }
        batches.add(new Batch(first, first + records - 1, producer, null)); // a crash may keep it
        assertInstanceOf(AppendOutcome.Appended.class, log.appendAsLeader(batch.build(), 0, 0));
        sequences.put(producer, sequence + records);
    }

    private void end(PartitionLog log, long producer, boolean commit) throws LogException {
        long at = log.logEndOffset();
        TransactionMarker marker = new TransactionMarker(commit, 0);
        batches.add(new Batch(at, at, producer, marker));
        assertInstanceOf(AppendOutcome.Appended.class, log.appendMarker(producer, (short) 0, marker, 0, 0));
    }

    private static void flush(PartitionLog log, boolean checkpoint) throws LogException {
        if (checkpoint) {
            LogConformance.checkpoint(log);
        } else {
            LogConformance.flush(log);
        }
    }

    /** The marker that ends the transaction of a batch, if there is one. */
    private @Nullable Batch ending(Batch batch) {
        for (Batch later : batches) {
            if (later.marker != null && later.producer == batch.producer && later.first > batch.last) {
                return later;
            }
        }
        return null;
    }

    private long lastStable(PartitionLog log) {
        for (Batch batch : batches) {
            if (batch.first >= highWatermark) {
                break;
            }
            Batch marker = batch.marker == null ? ending(batch) : batch;
            if (batch.last >= log.logStartOffset() && (marker == null || marker.first >= highWatermark)) {
                return Math.max(log.logStartOffset(), batch.first);
            }
        }
        return highWatermark;
    }

    /** Reads as clients do: by a list of aborted transactions, and the markers. */
    private List<Batch> readCommitted(PartitionLog log, long from, long to) throws LogException {
        Deque<AbortedTransaction> ahead = new ArrayDeque<>(log.aborted(from, to).stream()
                .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                .toList());
        Set<Long> aborting = new HashSet<>();
        List<Batch> read = new ArrayList<>();
        for (Batch batch : batches) {
            if (batch.last < from || batch.first >= to) {
                continue;
            }
            while (!ahead.isEmpty() && ahead.getFirst().firstOffset() <= batch.last) {
                aborting.add(ahead.removeFirst().producerId());
            }
            if (batch.marker != null) {
                aborting.remove(batch.producer);
            } else if (!aborting.contains(batch.producer)) {
                read.add(batch);
            }
        }
        return read;
    }

    private void check(PartitionLog log, SplittableRandom random) throws LogException {
        long start = log.logStartOffset();
        long stable = lastStable(log);
        assertEquals(stable, log.committed(highWatermark), log::toString);
        assertTrue(stable >= stableBefore, () -> "stable up to " + stableBefore + ", then to " + stable);
        stableBefore = stable;
        if (stable <= start) {
            return;
        }
        long from = random.nextLong(start, stable);
        long to = random.nextLong(from, stable) + 1;
        List<Batch> committed = new ArrayList<>();
        for (Batch batch : batches) {
            if (batch.last >= from && batch.first < to && batch.marker == null) {
                Batch marker = ending(batch);
                if (marker != null && marker.marker != null && marker.marker.commit()) {
                    committed.add(batch);
                }
            }
        }
        assertEquals(committed, readCommitted(log, from, to), () -> "from " + from + " to " + to);
    }

    /**
     * Adopts the log's end after a crash or truncation. Consumers see no new data until a new leader has committed all
     * of it.
     */
    private void keepBelow(PartitionLog log) {
        highWatermark = log.logEndOffset();
        batches.removeIf(batch -> batch.first >= log.logEndOffset());
        sequences.clear();
        for (long producer = 0; producer < PRODUCERS; producer++) {
            sequences.put(producer, log.lastSequence(producer) + 1);
        }
    }

    private PartitionLog step(PartitionLog log, SimDisk disk, SplittableRandom random) throws IOException {
        long producer = random.nextLong(PRODUCERS);
        switch (random.nextInt(20)) {
            case 0 -> {
                flush(log, true);
                if (random.nextBoolean()) {
                    log.truncateTo(random.nextLong(highWatermark, log.logEndOffset() + 1));
                    keepBelow(log);
                    flush(log, false);
                }
            }
            case 1 -> {
                OpenInfo info = new OpenInfo(false, log.recoveryPoint(), log.logStartOffset());
                log.close(false);
                PartitionLog next = open(disk, info);
                keepBelow(next);
                return next;
            }
            case 2 ->
                log.advanceLogStart(random.nextLong(log.logStartOffset(), log.committed(highWatermark) + 1), 0)
                        .run();
            case 3 -> log.releaseHandles();
            case 4, 5, 6, 7 -> end(log, producer, random.nextBoolean());
            case 8 -> flush(log, random.nextBoolean());
            case 9, 10 -> highWatermark = Math.max(highWatermark, random.nextLong(log.flushedOffset() + 1));
            default -> append(log, producer, 1 + random.nextInt(3));
        }
        return log;
    }

    private void run(long seed) throws IOException {
        batches.clear();
        sequences.clear();
        highWatermark = 0;
        stableBefore = 0;
        SplittableRandom random = new SplittableRandom(seed);
        SimDisk disk = new SimDisk(random.split());
        PartitionLog log = open(disk, OpenInfo.UNKNOWN);
        for (int crash = 0; crash < 4; crash++) {
            for (int i = 0; i < 60; i++) {
                log = step(log, disk, random);
                check(log, random);
            }
            flush(log, random.nextBoolean());
            long flushed = log.logEndOffset();
            OpenInfo info = new OpenInfo(false, log.recoveryPoint(), log.logStartOffset());
            disk.crashAtOperation(disk.operations() + 1 + random.nextInt(20));
            try {
                while (true) {
                    append(log, 0, 1);
                    end(log, 0, false);
                    flush(log, false);
                }
            } catch (SimulatedCrash e) {
                disk.crash();
            }
            disk.crashAtOperation(-1);
            log = open(disk, info);
            assertTrue(log.logEndOffset() >= flushed);
            keepBelow(log);
            check(log, random);
        }
        log.close(true);
    }

    /** Replay one: {@code ./test log-storage TransactionsTest -Dodradek.seed=SEED}. */
    @Test
    void readCommittedSeesExactlyTheCommittedRecords() throws IOException {
        for (long seed : Seeds.stream(300).toArray()) {
            try {
                run(seed);
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("replay with ./test log-storage TransactionsTest -Dodradek.seed=" + seed, e);
            }
        }
    }
}
