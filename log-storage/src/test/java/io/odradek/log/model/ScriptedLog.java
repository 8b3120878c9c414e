package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.io.SimDisk;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/** A log with helper methods for tests that script each step. */
final class ScriptedLog {
    static final long SEGMENT_MS = 1000;
    static final CleanRules RULES = new CleanRules(0, 0, Long.MAX_VALUE, 100, 1, 1000);

    final ModelReplica replica;
    long nowMs = 10_000;

    ScriptedLog() throws IOException {
        this(DeliveryRules.IMMEDIATE, 1);
    }

    ScriptedLog(DeliveryRules delivery, long diskSeed) throws IOException {
        var config = new LogConfig(1 << 30, SEGMENT_MS, 100, BatchRules.DEFAULT, Long.MAX_VALUE, 0, delivery);
        replica = new ModelReplica(new SimDisk(new SplittableRandom(diskSeed)), config, nowMs, false);
    }

    PartitionLog log() {
        return replica.log;
    }

    /** One batch of {@code key=value}, or of a key alone for a tombstone. */
    void put(String... records) throws IOException {
        append(batch(records));
    }

    void putInTransaction(long producer, String... records) throws IOException {
        append(batch(records)
                .producer(producer, (short) 0, log().lastSequence(producer) + 1)
                .transactional());
    }

    void putDueAt(long dueMs, String key, String value) throws IOException {
        append(new BatchBuilder()
                .compression(Compression.GZIP)
                .add(
                        nowMs,
                        ModelWorkload.utf8(key),
                        ModelWorkload.utf8(value),
                        List.of(new LogRecord.Header("delivery.time", ModelWorkload.utf8(Long.toString(dueMs))))));
    }

    private BatchBuilder batch(String... records) {
        var batch = new BatchBuilder();
        for (String record : records) {
            String[] parts = record.split("=");
            batch.add(nowMs, ModelWorkload.utf8(parts[0]), parts.length == 1 ? null : ModelWorkload.utf8(parts[1]));
        }
        return batch;
    }

    void append(BatchBuilder batch) throws IOException {
        assertInstanceOf(AppendOutcome.Appended.class, log().appendAsLeader(batch.build(), 0, nowMs));
    }

    void end(long producer, boolean commit) throws IOException {
        log().appendMarker(producer, (short) 0, new TransactionMarker(commit, 1), 0, nowMs);
    }

    /** Begins a segment with a filler record, which {@link #committed} omits. */
    void roll() throws IOException {
        nowMs += SEGMENT_MS + 1;
        put("filler=x");
    }

    /**
     * Flushes, then compacts once with an offset map for {@code keys} keys. Returns false if there was nothing to do.
     */
    boolean clean(int keys) throws IOException {
        replica.flush();
        return cleanUnflushed(keys);
    }

    boolean cleanUnflushed(int keys) throws IOException {
        if (!(log().planCleaning(RULES, log().logEndOffset(), nowMs) instanceof CleanPlan.Clean plan)) {
            return false;
        }
        replica.cleaning =
                log().beginCleaning(plan, RULES, new OffsetMap((keys + 1L) * OffsetMap.ENTRY_BYTES, 1, 100), nowMs);
        replica.clean(Integer.MAX_VALUE);
        return true;
    }

    void rollAndClean() throws IOException {
        roll();
        assertTrue(clean(100));
    }

    /** Replicates up to {@code batches} batches from the leader. */
    void fetch(ScriptedLog leader, int batches) throws IOException {
        for (int i = 0;
                i < batches
                        && leader.log().read(log().logEndOffset(), 1, Long.MAX_VALUE, true) instanceof LogSlice slice;
                i++) {
            assertInstanceOf(AppendOutcome.Appended.class, log().appendAsFollower(LogReaders.bytes(slice), nowMs));
        }
        nowMs = leader.nowMs;
    }

    /** What a {@code read_committed} consumer gets. */
    List<String> committed() throws IOException {
        return LogReaders.consume(log(), log().logStartOffset(), log().committed(log().logEndOffset()), 1, true)
                .stream()
                .filter(read -> !read.key().equals("filler"))
                .map(read -> read.key() + (read.value() == null ? "" : "=" + read.value()))
                .toList();
    }

    int markers() throws IOException {
        int[] count = {0};
        var _ = LogReaders.stored(log(), batch -> count[0] += batch.isControl() ? 1 : 0);
        return count[0];
    }
}
