package io.odradek.sim;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.sim.client.SimPartition;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.EndTxnResponse;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceResponse.PartitionProduceResponse;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An idempotent or transactional (KIP-890) producer of a {@link TieredScript}. Each call returns once it has succeeded. */
final class ScriptedProducer {
    private final TieredScript script;
    private final @Nullable String transactionalId;
    private final Map<SimPartition, Integer> sequences = new HashMap<>();
    private final Map<SimPartition, ByteBuffer> lastBatches = new HashMap<>();
    private long id;
    private short epoch;

    ScriptedProducer(TieredScript script, @Nullable String transactionalId) {
        this.script = script;
        this.transactionalId = transactionalId;
        var request = InitProducerIdRequest.builder()
                .transactionalId(transactionalId)
                .transactionTimeoutMs(600_000)
                .build();
        var response = script.retry(
                this::coordinator, request, 4, InitProducerIdResponse.class, InitProducerIdResponse::errorCode);
        this.id = response.producerId();
        this.epoch = response.producerEpoch();
    }

    private int coordinator() {
        return transactionalId == null ? script.anyBroker() : script.coordinator(1, transactionalId);
    }

    long id() {
        return id;
    }

    /** Writes one batch with these values and no keys, and returns its base offset. */
    long send(ScriptedPartition to, String... values) {
        return send(to, batch -> {
            for (String value : values) {
                batch.add(script.nowMs(), null, ScriptedPartition.bytes(value));
            }
        });
    }

    /** Writes one batch, to which {@code records} adds the records, and returns its base offset. */
    long send(ScriptedPartition to, Consumer<BatchBuilder> records) {
        var batch = new BatchBuilder().producer(id, epoch, sequences.getOrDefault(to.at, 0));
        records.accept(transactionalId == null ? batch : batch.transactional());
        sequences.merge(to.at, batch.count(), Integer::sum);
        ByteBuffer built = batch.build();
        lastBatches.put(to.at, built);
        return to.produce(transactionalId, built);
    }

    /** Sends the last batch once more, as after a lost response. */
    PartitionProduceResponse resend(ScriptedPartition to) {
        return to.tryProduce(transactionalId, Objects.requireNonNull(lastBatches.get(to.at)));
    }

    void commit() {
        end(true);
    }

    void abort() {
        end(false);
    }

    private void end(boolean commit) {
        var request = new EndTxnRequest(Objects.requireNonNull(transactionalId), id, epoch, commit);
        var response = script.retry(this::coordinator, request, 5, EndTxnResponse.class, EndTxnResponse::errorCode);
        id = response.producerId();
        epoch = response.producerEpoch();
        sequences.clear();
        // The markers follow the response.
        script.run(100);
    }
}
