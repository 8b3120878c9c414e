package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.model.LogModel.Batch;
import io.odradek.log.model.LogModel.Entry;
import io.odradek.log.model.LogModel.Producer;
import io.odradek.log.model.LogModel.Transaction;
import io.odradek.log.model.LogReaders.Read;
import io.odradek.log.partition.ProducerState;
import io.odradek.log.partition.TimestampedOffset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Compares what each kind of reader gets from one replica with the model. */
final class ReplicaCheck {

    /**
     * The partition-wide state.
     *
     * @param history the leader's model
     * @param deletedBelow the highest log start offset so far
     * @param compactedBelow no compaction was planned beyond it
     */
    record Facts(
            LogModel history,
            long highWatermark,
            long deletedBelow,
            long compactedBelow,
            long deleteRetentionMs,
            long nowMs) {}

    private final ModelReplica replica;
    private final ReadableLog log;
    private final LogModel history;
    private final Facts facts;
    private final RandomGenerator random;
    private final List<Read> stored;
    private final List<Read> markers = new ArrayList<>();

    ReplicaCheck(ModelReplica replica, ReadableLog log, Facts facts, RandomGenerator random) throws IOException {
        this.replica = replica;
        this.log = log;
        this.history = replica.history;
        this.facts = facts;
        this.random = random;
        this.stored = LogReaders.stored(log, this::checkBatch);
    }

    void run() throws IOException {
        assertTrue(log.logStartOffset() <= facts.deletedBelow, "the log starts too late");
        checkRecords();
        checkConsumers();
        checkTimeLookup();
        if (history.agreesTo(facts.history) >= facts.compactedBelow) {
            checkDeletedKeys();
            checkProducers();
        }
    }

    private void checkBatch(RecordBatchView batch) {
        Batch written = history.at(batch.baseOffset());
        assertEquals(written.base(), batch.baseOffset());
        assertEquals(written.next(), batch.nextOffset());
        assertEquals(written.leaderEpoch(), batch.leaderEpoch());
        if (batch.lastOffset() >= facts.deletedBelow) {
            assertEquals(written.leaderEpoch(), log.epochAt(batch.lastOffset()), "leader epoch");
        }
        if (batch.isControl()) {
            assertEquals(
                    !written.aborts(),
                    TransactionMarker.find(batch).orElseThrow().commit());
            markers.add(new Read(batch.baseOffset(), written.appendedMs(), "", null));
        }
    }

    /** Every record is as it was written, and none is missing without a reason. */
    private void checkRecords() {
        long compactable = Math.min(facts.compactedBelow, facts.highWatermark);
        Map<String, Entry> latest = facts.history.latest(compactable, facts.nowMs);
        int next = 0;
        for (Batch batch : history.batches()) {
            for (Entry entry : batch.entries()) {
                if (next < stored.size() && stored.get(next).offset() == entry.offset()) {
                    assertEquals(
                            new Read(entry.offset(), entry.timestamp(), entry.key(), entry.value()),
                            stored.get(next++));
                } else if (entry.offset() >= facts.deletedBelow) {
                    boolean replaced = latest.getOrDefault(entry.key(), entry).offset() > entry.offset();
                    boolean expired = entry.value() == null
                            && Math.max(batch.appendedMs(), entry.dueMs()) + facts.deleteRetentionMs <= facts.nowMs;
                    assertTrue(
                            entry.offset() < compactable
                                    && (batch.aborts() || (entry.dueMs() <= facts.nowMs && (replaced || expired))),
                            () -> "lost " + entry);
                }
            }
        }
        assertEquals(stored.size(), next, "records that were never written");
    }

    private void checkDeletedKeys() {
        Map<String, Long> last = new HashMap<>();
        for (Read read : stored) {
            if (read.offset() >= facts.deletedBelow
                    && read.offset() < facts.compactedBelow
                    && !history.at(read.offset()).aborts()) {
                last.put(read.key(), read.offset());
            }
        }
        history.latest(facts.compactedBelow, Long.MAX_VALUE)
                .forEach((key, entry) -> assertEquals(
                        entry.offset(), last.getOrDefault(key, entry.offset()), "a deleted key reappeared"));
    }

    private void checkConsumers() throws IOException {
        long watermark = replica.highWatermark;
        long stable = replica.log.committed(watermark);
        assertTrue(stable >= history.lastStable(watermark), () -> "a finished transaction blocks readers at " + stable);
        List<Transaction> open = history.openAt(log.logEndOffset());
        open.retainAll(facts.history.openAt(facts.highWatermark));
        long from = random.nextBoolean() ? log.logStartOffset() : random.nextLong(log.logStartOffset(), watermark + 1);
        int fetchBytes = random.nextBoolean() ? 1 << 20 : random.nextInt(400);
        boolean committed = random.nextInt(4) > 0;
        long limit = committed ? stable : watermark;
        List<Read> expected = new ArrayList<>();
        for (Read read : stored) {
            Batch batch = history.at(read.offset());
            assertFalse(
                    read.offset() < stable && open.contains(batch.transaction()), "an open transaction is readable");
            if (read.offset() >= from && batch.next() <= limit && !(committed && batch.aborts())) {
                expected.add(read);
            }
        }
        assertEquals(
                expected,
                LogReaders.consume(log, from, limit, fetchBytes, committed),
                committed ? "read_committed" : "read_uncommitted");
    }

    private void checkTimeLookup() throws IOException {
        List<Read> all = new ArrayList<>(stored);
        all.addAll(markers);
        all.sort(Comparator.comparingLong(Read::offset));
        long time = all.isEmpty() ? 0 : all.get(random.nextInt(all.size())).timestamp() + random.nextInt(2);
        assertEquals(
                firstReaching(all, time), log.firstAtOrAfter(time).map(TimestampedOffset::offset), "lookup by time");
        long max = all.stream().mapToLong(Read::timestamp).max().orElse(0);
        assertEquals(firstReaching(all, max), log.maxTimestamp().map(TimestampedOffset::offset), "largest timestamp");
    }

    private static Optional<Long> firstReaching(List<Read> all, long time) {
        return all.stream().filter(read -> read.timestamp() >= time).findFirst().map(Read::offset);
    }

    private void checkProducers() {
        for (long id = 0; id < ModelWorkload.PRODUCERS; id++) {
            Batch data = history.lastOf(id, false);
            Batch last = history.lastOf(id, true);
            if (data != null && last != null && data.base() >= Math.min(facts.deletedBelow, replica.producersFrom)) {
                ProducerState state = replica.log.producer(id);
                assertEquals(
                        last.producer(),
                        state == null ? null : new Producer(id, state.epoch(), state.lastSequence()),
                        "producer state");
            }
        }
    }
}
