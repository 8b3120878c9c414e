package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.model.LogModel.Batch;
import io.odradek.log.model.LogModel.Entry;
import io.odradek.log.model.LogModel.Producer;
import io.odradek.log.model.LogModel.Transaction;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.ProducerState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** Plain, idempotent and transactional producers that write to the leader and to its model. */
final class ModelWorkload {
    /** Producer 0 is only idempotent; the others use transactions. */
    static final int PRODUCERS = 4;

    static final long HEADER_DELAY_MAX_MS = 400;

    private final RandomGenerator random;
    private final int keys;
    private final boolean bumpsEpochs;
    private final boolean delaysRecords;
    private final long topicDelayMs;

    ModelWorkload(RandomGenerator random, long topicDelayMs) {
        this.random = random;
        this.topicDelayMs = topicDelayMs;
        keys = random.nextInt(2, 12);
        bumpsEpochs = random.nextBoolean();
        delaysRecords = random.nextInt(5) == 0;
    }

    void write(ModelReplica leader, int epoch, long nowMs) throws IOException {
        long id = random.nextInt(-1, PRODUCERS);
        if (random.nextInt(3) == 0 || !endTransaction(leader, id, epoch, nowMs)) {
            append(leader, id, epoch, nowMs);
        }
    }

    /** False if the producer has no open transaction. */
    boolean endTransaction(ModelReplica leader, long id, int epoch, long nowMs) throws IOException {
        Batch last = leader.history.lastOf(id, true);
        if (last == null || last.isMarker() || last.transaction() == null) {
            return false;
        }
        Producer before = Objects.requireNonNull(last.producer());
        Producer after = bumpsEpochs ? new Producer(id, (short) (before.epoch() + 1), -1) : before;
        leader.history
                .batches()
                .add(new Batch(leader.history.end(), epoch, nowMs, after, last.transaction(), List.of()));
        assertInstanceOf(
                AppendOutcome.Appended.class,
                leader.log.appendMarker(id, after.epoch(), new TransactionMarker(!last.aborts(), 1), epoch, nowMs));
        return true;
    }

    void append(ModelReplica leader, long id, int epoch, long nowMs) throws IOException {
        long base = leader.history.end();
        var builder = new BatchBuilder().compression(random.nextInt(60) == 0 ? Compression.GZIP : Compression.NONE);
        List<Entry> entries = new ArrayList<>();
        for (int left = random.nextBoolean() ? 1 : random.nextInt(2, 6); left > 0; left--) {
            entries.add(add(builder, base + entries.size(), nowMs));
        }
        Batch last = leader.history.lastOf(id, true);
        Producer producer = null;
        Transaction transaction = null;
        if (id >= 0) {
            short producerEpoch =
                    last == null ? 0 : Objects.requireNonNull(last.producer()).epoch();
            // ReplicaCheck has compared this state with the model, unless the producer's records are deleted.
            ProducerState known = leader.log.producer(id);
            int sequence = known == null || known.epoch() != producerEpoch ? 0 : known.lastSequence() + 1;
            builder.producer(id, producerEpoch, sequence);
            producer = new Producer(id, producerEpoch, sequence + entries.size() - 1);
        }
        if (id > 0) {
            builder.transactional();
            transaction =
                    last == null || last.isMarker() ? new Transaction(base, random.nextBoolean()) : last.transaction();
        }
        leader.history.batches().add(new Batch(base, epoch, nowMs, producer, transaction, entries));
        assertEquals(
                base,
                assertInstanceOf(AppendOutcome.Appended.class, leader.log.appendAsLeader(builder.build(), epoch, nowMs))
                        .firstOffset());
    }

    private Entry add(BatchBuilder builder, long offset, long nowMs) {
        String key = "k" + random.nextInt(keys);
        String value = random.nextInt(4) == 0 ? null : "v" + offset;
        long timestamp = topicDelayMs > 0 ? nowMs : nowMs - random.nextInt(50);
        long delayMs = delaysRecords && random.nextInt(6) == 0 ? random.nextLong(2 * HEADER_DELAY_MAX_MS) : 0;
        builder.add(
                timestamp,
                utf8(key),
                value == null ? null : utf8(value),
                delayMs == 0
                        ? List.of()
                        : List.of(new LogRecord.Header("delivery.time", utf8(Long.toString(timestamp + delayMs)))));
        return new Entry(
                offset,
                timestamp,
                key,
                value,
                timestamp + Math.max(topicDelayMs, Math.min(delayMs, HEADER_DELAY_MAX_MS)));
    }

    static ByteBuffer utf8(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
