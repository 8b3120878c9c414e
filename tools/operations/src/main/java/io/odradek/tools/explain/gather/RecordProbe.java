package io.odradek.tools.explain.gather;

import io.odradek.client.KafkaConnections;
import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Fetches the next record at the offsets where groups have stopped, to learn whether a consumer could read it. It sends
 * its own Fetch requests, because a {@code KafkaConsumer} hides storage errors and waits when there is nothing to read.
 * Keys and values are skipped, never kept.
 */
record RecordProbe(Map<String, ?> settings, Duration timeout) {
    /** The last version that identifies topics by name. */
    private static final short VERSION = 12;

    private static final int FETCH_BYTES = 64 << 10;
    private static final int MAX_FETCHES_PER_POSITION = 16;

    /** A position has no result if its leader denied access or did not respond in time. */
    Map<NextRecord.Position, NextRecord> read(Map<NodeAddress, List<NextRecord.Position>> byLeader) {
        Map<NextRecord.Position, NextRecord> results = new ConcurrentHashMap<>();
        var _ = DeadlineWaits.inParallel(byLeader.keySet(), timeout, address -> () -> {
            Node node = new Node(-1, address.host(), address.port());
            try (var client = new KafkaConnections(settings, "kafka-explain-probe")) {
                for (NextRecord.Position position : byLeader.getOrDefault(address, List.of())) {
                    read(client, node, position).ifPresent(next -> results.put(position, next));
                }
            }
            return true;
        });
        return Map.copyOf(results);
    }

    private Optional<NextRecord> read(KafkaConnections client, Node node, NextRecord.Position position)
            throws IOException {
        long offset = position.offset();
        for (int i = 0; i < MAX_FETCHES_PER_POSITION; i++) {
            FetchResponse.PartitionData data = fetch(client, node, position.partition(), offset);
            ErrorCode error = ErrorCode.forCode(data.errorCode());
            if (error == ErrorCode.KAFKA_STORAGE_ERROR || error == ErrorCode.CORRUPT_MESSAGE) {
                return Optional.of(new NextRecord.Unreadable(offset, "its leader returns " + error));
            }
            if (error != ErrorCode.NONE) {
                return Optional.empty();
            }
            FetchedBatches batches = new FetchedBatches(data, offset);
            Optional<NextRecord> found = batches.firstDeliverable();
            if (found.isPresent()) {
                return found;
            }
            if (batches.nextOffset() == offset) {
                return Optional.of(new NextRecord.None());
            }
            offset = batches.nextOffset();
        }
        return Optional.empty();
    }

    private FetchResponse.PartitionData fetch(KafkaConnections client, Node node, TopicPartition partition, long offset)
            throws IOException {
        var wanted = FetchRequest.FetchPartition.builder()
                .partition(partition.partition())
                .fetchOffset(offset)
                .partitionMaxBytes(FETCH_BYTES);
        var request = FetchRequest.builder()
                .probe(true)
                .isolationLevel(IsolationLevel.READ_COMMITTED.id())
                .maxBytes(FETCH_BYTES)
                .topics(List.of(
                        new FetchRequest.FetchTopic(partition.topic(), Limits.ZERO_UUID, List.of(wanted.build()))));
        FetchResponse response = client.call(node, request.build(), VERSION, FetchResponse.class, timeout);
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .orElseThrow(() -> new IOException(node + " returned " + ErrorCode.forCode(response.errorCode())));
    }
}
