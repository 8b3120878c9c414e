package io.odradek.sim;

import static io.odradek.sim.FakeSchemaRegistry.INVALID_WRITER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.sim.client.RecordId;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.ProduceResponse.PartitionProduceResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The order and the sequence numbers of batches that validation refuses or keeps waiting. */
@VirtualTime
final class SchemaValidationTest {
    private static final String VALUES = "confluent.value.schema.validation";
    private static final int KNOWN = 1;
    private static final int NEW = 2;

    private final TieredScript script = new TieredScript();
    private final FakeSchemaRegistry registry = new FakeSchemaRegistry(script.cluster);
    private final ScriptedPartition events =
            script.createTopic("events", Map.of("remote.storage.enable", "false", VALUES, "true"));

    @Test
    void theRetryOfAnAcceptedBatchIsAcknowledgedWhateverTheRegistrySaysNow() {
        long producer = script.producer().id();
        assertEquals(0, script.await(send(null, batch(producer, 0, KNOWN))).baseOffset());
        assertEquals(1, script.await(send(null, batch(producer, 1, KNOWN))).baseOffset());

        registry.deleted.add(KNOWN);
        assertEquals(1, script.await(send(null, batch(producer, 1, KNOWN))).baseOffset());
        assertError(ErrorCode.INVALID_RECORD, send(null, batch(producer, 2, KNOWN)));
        registry.unavailable = true;
        assertEquals(1, script.await(send(null, batch(producer, 1, KNOWN))).baseOffset());
        assertError(ErrorCode.NOT_ENOUGH_REPLICAS, send(null, batch(producer, 2, KNOWN)));

        assertEquals(2, script.await(send(null, batch(producer, 2, NEW))).baseOffset());
    }

    @Test
    void aNewProducersSecondBatchNeverOvertakesItsFirst() {
        long producer = script.producer().id();
        events.produce(batch(-1, -1, KNOWN));
        registry.unread.add(NEW);
        registry.unavailable = true;

        assertError(ErrorCode.NOT_ENOUGH_REPLICAS, send(null, batch(producer, 0, NEW)));
        for (int retry = 0; retry < 10; retry++) {
            assertNotEquals(
                    0, script.await(send(null, batch(producer, 1, KNOWN))).errorCode());
        }
        registry.unavailable = false;
        assertEquals(1, events.produce(batch(producer, 0, NEW)));
        assertEquals(2, events.produce(batch(producer, 1, KNOWN)));
    }

    @Test
    void neitherAMarkerNorAnUnvalidatedBatchOvertakesAWaitingOne() {
        ScriptedProducer producer = script.producer("app");
        producer.send(events, batch -> batch.add(script.nowMs(), null, new RecordId(KNOWN, 0).bytes()));
        registry.unread.add(NEW);
        registry.catchUpMsMax = 8_000;

        var waiting = send("app", batch(producer.id(), 1, NEW).transactional());
        script.run(50);
        producer.abort();
        events.configure(Map.of(VALUES, "false"));
        var unvalidated = send(null, batch(-1, -1, INVALID_WRITER));
        script.run(50);

        assertFalse(waiting.isDone());
        assertEquals(1, script.await(waiting).baseOffset());
        assertEquals(3, script.await(unvalidated).baseOffset());
        assertEquals(1, events.read(0, true).size());
    }

    @Test
    void aCompactedTopicWithItsOwnCodecTakesTombstonesAndReportsIndexes() {
        events.configure(Map.of("cleanup.policy", "compact", "compression.type", "lz4"));
        var key = ScriptedPartition.bytes("key");
        BatchBuilder batch = new BatchBuilder()
                .compression(Compression.GZIP)
                .add(script.nowMs(), key, new RecordId(KNOWN, 1).bytes())
                .add(script.nowMs(), key, null);
        assertEquals(0, events.produce(batch));

        PartitionProduceResponse refused = script.await(send(
                null,
                new BatchBuilder()
                        .add(script.nowMs(), key, null)
                        .add(script.nowMs(), key, new RecordId(INVALID_WRITER, 1).bytes())));
        assertEquals(1, refused.recordErrors().getFirst().batchIndex());
        assertTrue(String.valueOf(refused.errorMessage()).contains("field x"), refused::toString);
        assertError(ErrorCode.INVALID_RECORD, send(null, batch(-1, -1, KNOWN).compression(Compression.GZIP)));
        assertEquals(2, events.replica(events.leader()).log().logEndOffset());
    }

    private BatchBuilder batch(long producer, int sequence, int writer) {
        return new BatchBuilder()
                .producer(producer, (short) (producer < 0 ? -1 : 0), sequence)
                .add(script.nowMs(), null, new RecordId(writer, sequence).bytes());
    }

    private CompletableFuture<PartitionProduceResponse> send(@Nullable String transactionalId, BatchBuilder batch) {
        var data = List.of(new PartitionProduceData(0, new ByteRecords(batch.build())));
        var request = new ProduceRequest(
                transactionalId, (short) -1, 30_000, List.of(new TopicProduceData("events", Uuids.ZERO, data)));
        return script.send(events.leader(), request, 12, ProduceResponse.class)
                .thenApply(response ->
                        response.responses().getFirst().partitionResponses().getFirst());
    }

    private void assertError(ErrorCode expected, CompletableFuture<PartitionProduceResponse> response) {
        assertEquals(expected, ErrorCode.forCode(script.await(response).errorCode()));
    }
}
