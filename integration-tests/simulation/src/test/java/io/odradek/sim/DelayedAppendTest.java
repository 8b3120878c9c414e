package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.sim.client.SimClient;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.ProduceResponse.PartitionProduceResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Produce requests that wait for the disk to keep up with {@code log.recovery.max.bytes}, or for their recompression. */
@VirtualTime
final class DelayedAppendTest {
    private static final long MS = 1_000_000;
    private static final int BROKER = 4;

    /** More than the whole budget. */
    private static final String LARGE = "x".repeat(5_000);

    private final TieredScript script = new TieredScript(
            Map.of("log.flush.policy", "page-cache", "log.recovery.max.bytes", "4096", "log.roll.ms", "3600000"),
            BROKER,
            2);
    private final List<ScriptedPartition> partitions = script.createTopic(
            "events", List.of(List.of(BROKER), List.of(BROKER)), Map.of("remote.storage.enable", "false"));
    private final ScriptedPartition events = partitions.getFirst();

    @Test
    void aHungDiskTimesOutItsOwnRequestsOnly() {
        ScriptedPartition other = partitions.getLast();
        assertNotEquals(directoryOf(events), directoryOf(other));
        other.produce(null, "first");
        script.host(BROKER).delayIo(directoryOf(events), 60_000 * MS);
        var unwritten = send(null, batch(LARGE), 20_000);
        script.run(50);

        long startMs = script.nowMs();
        assertEquals(
                ErrorCode.REQUEST_TIMED_OUT.code(),
                script.await(send(null, batch("late"), 2_000)).errorCode());
        assertEquals(2, (script.nowMs() - startMs) / 1_000);
        assertEquals(1, events.replica(BROKER).log().logEndOffset());
        assertEquals(0, other.tryProduce(null, batch("second").build()).errorCode());

        assertFalse(unwritten.isDone(), "even the page-cache policy acknowledges only what is written");
        script.host(BROKER).delayIo(directoryOf(events), 0);
        script.run(60_000);
        assertEquals(1, events.produce(null, "next"));
    }

    /** Waiting batches hold request memory, which the other directories need. */
    @Test
    void batchesDoNotWaitForADirectoryThatIsKnownToHang() {
        script.host(BROKER).delayIo(directoryOf(events), 60_000 * MS);
        var _ = send(null, batch(LARGE), 50_000);
        script.run(50);
        var waiting = List.of(send(null, batch("first"), 50_000), send(null, batch("second"), 50_000));
        script.run(6_000);
        var late = send(null, batch("late"), 50_000);
        script.run(100);

        for (var response : List.of(waiting.getFirst(), waiting.getLast(), late)) {
            assertTrue(response.isDone());
            assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), response.join().errorCode());
        }
        script.host(BROKER).delayIo(directoryOf(events), 0);
        script.run(60_000);
        assertEquals(1, events.produce(null, "next"));
    }

    @Test
    void aMarkerDoesNotOvertakeADelayedBatch() {
        ScriptedProducer producer = script.producer("app");
        producer.send(events, "first");
        // The coordinator must be able to write.
        ScriptedPartition transactions = script.partition("__transaction_state", 0);
        Path healthy = directoryOf(partitions.getLast());
        script.broker(BROKER)
                .replicas()
                .moveReplica(
                        transactions.at.topic(), 0, Optional.of(transactions.topicId()), healthy.toString(), _ -> {});
        script.run(1_000);
        script.host(BROKER).delayIo(directoryOf(events), 1_000 * MS);
        var _ = send(null, batch(LARGE), 10_000);
        script.run(50);
        var delayed = send(
                "app",
                batch(
                        "second",
                        new BatchBuilder().producer(producer.id(), (short) 0, 1).transactional()),
                10_000);
        script.run(50);
        script.host(BROKER).delayIo(directoryOf(events), 0);

        producer.abort();
        assertFalse(delayed.isDone());
        assertEquals(2, script.await(delayed).baseOffset());
        script.run(100);
        assertEquals(4, events.replica(BROKER).log().logEndOffset());
        assertEquals(List.of(LARGE), events.values(true));
    }

    @Test
    void aMarkerDoesNotOvertakeABatchThatIsBeingDecompressed() {
        ScriptedPartition table = script.createTopic(
                        "table",
                        List.of(List.of(BROKER)),
                        Map.of("remote.storage.enable", "false", "cleanup.policy", "compact"))
                .getFirst();
        ScriptedProducer producer = script.producer("app");
        ByteBuffer key = ScriptedPartition.bytes("key");
        producer.send(table, batch -> batch.add(script.nowMs(), key.duplicate(), null));
        script.host(BROKER).delayIo(1_000 * MS);
        var compressed = new BatchBuilder()
                .producer(producer.id(), (short) 0, 1)
                .transactional()
                .compression(Compression.LZ4)
                .add(script.nowMs(), key.duplicate(), null);
        var delayed = script.send(BROKER, request("table", "app", compressed, 10_000), 12, ProduceResponse.class);
        script.run(50);
        script.host(BROKER).delayIo(0);
        producer.abort();
        assertFalse(delayed.isDone());

        assertEquals(1, result(script.await(delayed)).baseOffset());
        script.run(100);
        assertEquals(3, table.replica(BROKER).log().logEndOffset());
        assertEquals(-1, table.replica(BROKER).log().firstUnstableOffset());
    }

    @Test
    void aBatchBehindASlowRecompressionTimesOutAndIsNeverWritten() {
        events.configure(Map.of("compression.type", "lz4"));
        events.produce(null, "first");
        script.host(BROKER).delayIo(5_000 * MS);
        var slow = send(null, batch("slow"), 2_000);
        script.run(50);
        script.host(BROKER).delayIo(0);
        var behind = send(null, batch("behind"), 2_000);
        assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), script.await(behind).errorCode());
        assertFalse(slow.isDone());

        assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), script.await(slow).errorCode(), "appended, but too late");
        assertEquals(2, events.produce(null, "next"));
    }

    @Test
    void aNewProducersSecondBatchDoesNotOvertakeAFirstThatIsSplit() {
        events.configure(Map.of("max.message.bytes", "8000"));
        events.produce(null, "first");
        script.run(8 * 60_000);
        IntFunction<BatchBuilder> from = sequence -> batch(LARGE, new BatchBuilder().producer(77, (short) 0, sequence));

        assertEquals(
                ErrorCode.MESSAGE_TOO_LARGE.code(),
                script.await(send(null, batch(LARGE, from.apply(0)), 2_000)).errorCode());
        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                script.await(send(null, from.apply(2), 2_000)).errorCode());
        for (int sequence = 0; sequence < 3; sequence++) {
            assertEquals(
                    1 + sequence,
                    script.await(send(null, from.apply(sequence), 2_000)).baseOffset());
        }
    }

    @Test
    void requestsKeepTheirOrderWhileTheLogMovesBetweenDirectories() {
        events.leader();
        script.host(BROKER).delayIo(3 * MS);
        SimClient client = script.cluster.client();
        List<Long> offsets = new ArrayList<>();
        for (int move = 0; move < 6; move++) {
            Path from = directoryOf(events);
            Path to = script.host(BROKER).drives().logDirs().stream()
                    .filter(directory -> !directory.equals(from))
                    .findFirst()
                    .orElseThrow();
            script.broker(BROKER)
                    .replicas()
                    .moveReplica("events", 0, Optional.of(events.topicId()), to.toString(), _ -> {});
            for (int i = 0; i < 100; i++) {
                client.call(
                        BROKER,
                        30_000 * MS,
                        request("events", null, batch(LARGE), 20_000),
                        12,
                        response ->
                                offsets.add(result((ProduceResponse) response).baseOffset()),
                        reason -> {
                            throw new AssertionError(reason);
                        });
                script.run(2);
            }
            script.await(
                    "the log has moved",
                    () -> events.findReplica(BROKER).isPresent() && to.equals(directoryOf(events)));
            script.run(200);
        }
        script.await("all requests are answered", () -> offsets.size() == 600);
        List<Long> written = offsets.stream().filter(offset -> offset >= 0).toList();
        assertTrue(written.size() > 100, written::toString);
        assertEquals(written.stream().sorted().toList(), written);
    }

    private Path directoryOf(ScriptedPartition partition) {
        partition.leader();
        return Objects.requireNonNull(
                partition.replica(BROKER).log().directory().getParent());
    }

    private BatchBuilder batch(String value) {
        return batch(value, new BatchBuilder());
    }

    private BatchBuilder batch(String value, BatchBuilder batch) {
        return batch.add(script.nowMs(), null, ScriptedPartition.bytes(value));
    }

    private CompletableFuture<PartitionProduceResponse> send(
            @Nullable String transactionalId, BatchBuilder batch, int timeoutMs) {
        return script.send(BROKER, request("events", transactionalId, batch, timeoutMs), 12, ProduceResponse.class)
                .thenApply(DelayedAppendTest::result);
    }

    private static ProduceRequest request(
            String topic, @Nullable String transactionalId, BatchBuilder batch, int timeoutMs) {
        var data = List.of(new PartitionProduceData(0, new ByteRecords(batch.build())));
        return new ProduceRequest(
                transactionalId, (short) -1, timeoutMs, List.of(new TopicProduceData(topic, Uuids.ZERO, data)));
    }

    private static PartitionProduceResponse result(ProduceResponse response) {
        return response.responses().getFirst().partitionResponses().getFirst();
    }
}
