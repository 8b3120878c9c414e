package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.Sequences;
import io.odradek.log.partition.ProducerState;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records that are appended as one batch, and the responses that wait for its commit. Used once. */
final class CoordinatorBatch {
    private final BatchBuilder batch;
    private final List<StepEffects.PendingReply<?>> responses = new ArrayList<>();

    CoordinatorBatch(Compression compression) {
        batch = new BatchBuilder().compression(compression);
    }

    /**
     * @param known the producer's state in the log
     */
    static CoordinatorBatch transactional(
            TransactionalWriter writer, @Nullable ProducerState known, Compression compression) {
        int sequence = 0;
        if (known != null && known.epoch() == writer.producerEpoch() && known.lastSequence() >= 0) {
            sequence = Sequences.plus(known.lastSequence(), 1);
        }
        CoordinatorBatch result = new CoordinatorBatch(compression);
        result.batch
                .producer(writer.producerId(), writer.producerEpoch(), sequence)
                .transactional();
        return result;
    }

    void add(CoordinatorRecord record, long wallMs) {
        batch.add(wallMs, record.keyBytes(), record.valueBytes());
    }

    void respondAfterCommit(List<StepEffects.PendingReply<?>> step) {
        responses.addAll(step);
    }

    List<StepEffects.PendingReply<?>> responses() {
        return responses;
    }

    boolean isEmpty() {
        return batch.count() == 0;
    }

    int uncompressedBytes() {
        return batch.sizeInBytes();
    }

    /** Whether further steps must go into a new batch. */
    boolean isFull() {
        return batch.sizeInBytes() >= CoordinatorRuntimeSettings.BATCH_BYTES;
    }

    /** Falls back to no compression if this process cannot load the codec, so that groups keep working. */
    ByteBuffer build() {
        try {
            return batch.build();
        } catch (MalformedRecordException e) {
            if (!e.isForWantOfCodec()) {
                throw e;
            }
            return batch.compression(Compression.NONE).build();
        }
    }
}
