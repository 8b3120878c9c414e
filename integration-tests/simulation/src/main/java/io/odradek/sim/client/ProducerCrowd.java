package io.odradek.sim.client;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.ProduceResponse.PartitionProduceResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Queue;

/**
 * An application that leaks idempotent producers, until they fill {@code producer.state.max.bytes}. Each writes one batch,
 * with a clock that is decades behind. Later, some send it again as if its acknowledgement had been lost, and must get the
 * same offset. The brokers may refuse a new producer with an error that clients retry, but not the other workloads.
 */
public final class ProducerCrowd {
    public static final SimPartition PARTITION = new SimPartition("crowd", 0);
    public static final Map<String, String> TOPIC_CONFIGS = Map.of("retention.ms", "-1", "segment.ms", "10000");
    public static final Map<String, String> BROKER_CONFIGS = Map.of("producer.state.max.bytes", "48000");

    private static final long MS = SimClient.MS;
    private static final int THREADS = 4;
    private static final int TIMEOUT_MS = 1_500;

    /** @param offset -1 until it is acknowledged */
    private record Batch(long producerId, long timestampMs, long offset) {}

    private final SimClient client;
    private final ClientHistory history;
    private final List<Batch> acknowledged = new ArrayList<>();
    private final Queue<Batch> failed = new ArrayDeque<>();
    private long retries;
    private long refusals;
    private boolean ended;

    public ProducerCrowd(SimClient client, ClientHistory history) {
        this.client = client;
        this.history = history;
    }

    public void begin() {
        for (int i = 0; i < THREADS; i++) {
            pause();
        }
    }

    public void end() {
        ended = true;
    }

    public Map<String, Long> counts() {
        return Map.of("late retries", retries, "refused producers", refusals);
    }

    private void pause() {
        client.after(client.random().nextLong(100 * MS), this::next);
    }

    private void next() {
        if (ended) {
            return;
        }
        if (!acknowledged.isEmpty() && client.random().nextInt(4) == 0) {
            send(acknowledged.get(client.random().nextInt(acknowledged.size())));
            return;
        }
        if (!failed.isEmpty()) {
            send(failed.remove());
            return;
        }
        var request = InitProducerIdRequest.builder().transactionalId(null).transactionTimeoutMs(60_000);
        client.call(
                client.anyBroker(),
                request.build(),
                4,
                response -> {
                    if (response instanceof InitProducerIdResponse init && init.errorCode() == ErrorCode.NONE.code()) {
                        send(new Batch(init.producerId(), client.nowNanos() / MS, -1));
                    } else {
                        pause();
                    }
                },
                _ -> pause());
    }

    private void send(Batch batch) {
        OptionalInt leader = client.leader(PARTITION);
        if (leader.isEmpty()) {
            backOff(batch);
            return;
        }
        var records =
                new BatchBuilder().producer(batch.producerId, (short) 0, 0).add(batch.timestampMs, null, null);
        var data = new PartitionProduceData(PARTITION.partition(), new ByteRecords(records.build()));
        var request = ProduceRequest.builder()
                .transactionalId(null)
                .acks((short) -1)
                .timeoutMs(TIMEOUT_MS)
                .topicData(List.of(TopicProduceData.builder()
                        .name(PARTITION.topic())
                        .partitionData(List.of(data))
                        .build()));
        client.call(
                leader.getAsInt(),
                2L * TIMEOUT_MS * MS,
                request.build(),
                11,
                response -> onResponse(
                        batch,
                        ((ProduceResponse) response)
                                .responses()
                                .getFirst()
                                .partitionResponses()
                                .getFirst()),
                _ -> backOff(batch));
    }

    private void onResponse(Batch batch, PartitionProduceResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        String name = "producer id " + batch.producerId;
        if (error != ErrorCode.NONE) {
            if (!error.retriable()) {
                history.unexpected(name, error + " for partition " + PARTITION);
            }
            refusals += String.valueOf(response.errorMessage()).contains("producer.state.max.bytes") ? 1 : 0;
            backOff(batch);
            return;
        }
        if (batch.offset < 0) {
            acknowledged.add(new Batch(batch.producerId, batch.timestampMs, response.baseOffset()));
        } else if (response.baseOffset() == batch.offset) {
            retries++;
        } else {
            history.unexpected(
                    name,
                    "its batch at offset %d of %s was stored again at %d"
                            .formatted(batch.offset, PARTITION, response.baseOffset()));
        }
        pause();
    }

    private void backOff(Batch batch) {
        if (batch.offset < 0) {
            failed.add(batch);
        }
        client.refresh(List.of(PARTITION.topic()));
        client.after(50 * MS, this::pause);
    }
}
