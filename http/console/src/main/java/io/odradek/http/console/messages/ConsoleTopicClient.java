package io.odradek.http.console.messages;

import io.odradek.client.ClientLibrary;
import io.odradek.http.console.client.BoundedKafkaClient;
import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.OffsetLookup;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.DescribeConfigsResponse;
import io.odradek.wire.message.DescribeProducersRequest;
import io.odradek.wire.message.DescribeProducersResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Sends the requests of the message browser for one topic, without a consumer group. Confined to one console request.
 */
final class ConsoleTopicClient implements PartitionSource {
    private static final int FETCH_VERSION = 12;
    private static final int PRODUCE_VERSION = 9;
    private static final int DESCRIBE_CONFIGS_VERSION = 4;
    private static final int DESCRIBE_PRODUCERS_VERSION = 0;
    private static final int FETCH_BYTES = 256 << 10;
    private static final int ACKS_TIMEOUT_MS = 8_000;
    private static final int REMOTE_WAIT_MS = 1_000;
    private static final int REMOTE_ATTEMPTS = 8;
    private static final String DELIVERY_DELAY = "delivery.delay.ms";

    private final BoundedKafkaClient kafka;
    private final ClusterLayout.Topic topic;

    /** The last stable offset of each partition that was fetched. */
    private final Map<Integer, Long> lastStable = new HashMap<>();

    private final Map<Integer, Long> localStarts = new HashMap<>();

    ConsoleTopicClient(BoundedKafkaClient kafka, ClusterLayout.Topic topic) {
        this.kafka = kafka;
        this.topic = topic;
    }

    BoundedKafkaClient kafka() {
        return kafka;
    }

    ClusterLayout.Topic topic() {
        return topic;
    }

    /** The partition that Kafka's Java producer chooses for this key. */
    int partitionOf(byte[] key) {
        return ClientLibrary.partitionOf(key, topic.partitions().size());
    }

    /** Prefers {@code read_committed}, which returns aborted batches too, and also lists their transactions. */
    @Override
    public Fetched fetch(int partition, long offset) {
        if (offset < lastStable.getOrDefault(partition, Long.MAX_VALUE)) {
            var data = fetch(partition, offset, IsolationLevel.READ_COMMITTED);
            lastStable.put(partition, data.lastStableOffset());
            // Also empty if compaction has removed everything from the offset to the last stable offset.
            if (ClientLibrary.records(data).hasRemaining() || data.lastStableOffset() >= data.highWatermark()) {
                return new Fetched(
                        ClientLibrary.records(data),
                        data.highWatermark(),
                        Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
            }
        }
        var data = fetch(partition, offset, IsolationLevel.READ_UNCOMMITTED);
        return new Fetched(ClientLibrary.records(data), data.highWatermark(), null);
    }

    @Override
    public boolean isRemote(int partition, long offset) {
        return offset
                < localStarts.computeIfAbsent(partition, index -> {
                    ClusterLayout.Partition led = topic.partition(index);
                    return OffsetLookup.localStarts(kafka, List.of(led)).getOrDefault(led.id(), 0L);
                });
    }

    /**
     * A leader returns nothing while it is downloading remote records, which a search would take for offsets without
     * records. So this waits for them, unless they may simply not be due.
     */
    private FetchResponse.PartitionData fetch(int partition, long offset, IsolationLevel isolation) {
        var data = fetch(partition, offset, isolation, 0);
        for (int attempt = 0;
                !ClientLibrary.records(data).hasRemaining()
                        && offset < data.highWatermark()
                        && isRemote(partition, offset);
                attempt++) {
            if (attempt == 1 && deliveryDelayMs().orElse(0) > 0) {
                break;
            }
            if (attempt == REMOTE_ATTEMPTS) {
                throw ConsoleErrors.slowStore(partition, offset);
            }
            data = fetch(partition, offset, isolation, REMOTE_WAIT_MS);
        }
        return data;
    }

    private FetchResponse.PartitionData fetch(int partition, long offset, IsolationLevel isolation, int waitMs) {
        var wanted = FetchRequest.FetchPartition.builder()
                .partition(partition)
                .fetchOffset(offset)
                .partitionMaxBytes(FETCH_BYTES);
        var request = FetchRequest.builder()
                .maxBytes(FETCH_BYTES)
                .maxWaitMs(waitMs)
                .minBytes(waitMs > 0 ? 1 : 0)
                .isolationLevel(isolation.id())
                .topics(List.of(new FetchRequest.FetchTopic(topic.name(), Limits.ZERO_UUID, List.of(wanted.build()))))
                .build();
        var response =
                kafka.send(topic.partition(partition).requireLeader(), request, FETCH_VERSION, FetchResponse.class);
        ClientLibrary.throwIfError(response.errorCode(), null);
        var data = response.responses().stream()
                .flatMap(result -> result.partitions().stream())
                .findFirst()
                .orElseGet(() -> FetchResponse.PartitionData.builder().build());
        ClientLibrary.throwIfError(data.errorCode(), null);
        if (!ClientLibrary.records(data).hasRemaining() && response.throttleTimeMs() > 0) {
            throw ConsoleErrors.fetchQuotaExceeded(response.throttleTimeMs());
        }
        return data;
    }

    @Override
    public Map<Long, Long> openTransactions(int partition) {
        var request = new DescribeProducersRequest(
                List.of(new DescribeProducersRequest.TopicRequest(topic.name(), List.of(partition))));
        var response = kafka.send(
                topic.partition(partition).requireLeader(),
                request,
                DESCRIBE_PRODUCERS_VERSION,
                DescribeProducersResponse.class);
        var result = response.topics().getFirst().partitions().getFirst();
        ClientLibrary.throwIfError(result.errorCode(), null);
        Map<Long, Long> open = new HashMap<>();
        result.activeProducers().stream()
                .filter(producer -> producer.currentTxnStartOffset() >= 0)
                .forEach(producer -> open.put(producer.producerId(), producer.currentTxnStartOffset()));
        return open;
    }

    /** The topic's {@code delivery.delay.ms}; empty if the user may not describe its configs. */
    OptionalLong deliveryDelayMs() {
        var resource = new DescribeConfigsRequest.DescribeConfigsResource(
                ConfigResource.Type.TOPIC.id(), topic.name(), List.of(DELIVERY_DELAY));
        var request =
                DescribeConfigsRequest.builder().resources(List.of(resource)).build();
        var result = kafka.send(kafka.bootstrap(), request, DESCRIBE_CONFIGS_VERSION, DescribeConfigsResponse.class)
                .results()
                .getFirst();
        if (result.errorCode() != ErrorCode.NONE.code()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(result.configs().stream()
                .filter(config -> config.name().equals(DELIVERY_DELAY))
                .mapToLong(config -> Long.parseLong(Objects.requireNonNull(config.value())))
                .findFirst()
                .orElse(0));
    }

    /** Produces with acks=all and no retries; returns the offset. */
    long append(int partition, ByteBuffer batch) {
        var data = new ProduceRequest.PartitionProduceData(partition, new ByteRecords(batch));
        var request = new ProduceRequest(
                null,
                (short) -1,
                ACKS_TIMEOUT_MS,
                List.of(new ProduceRequest.TopicProduceData(topic.name(), Limits.ZERO_UUID, List.of(data))));
        var response =
                kafka.send(topic.partition(partition).requireLeader(), request, PRODUCE_VERSION, ProduceResponse.class);
        var result = response.responses().getFirst().partitionResponses().getFirst();
        ClientLibrary.throwIfError(result.errorCode(), result.errorMessage());
        return result.baseOffset();
    }
}
