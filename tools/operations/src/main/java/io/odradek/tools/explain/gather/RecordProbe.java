package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.tools.explain.facts.NodeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;

/**
 * Fetches the next record at the offsets where groups have stopped, to learn whether a consumer could read it. It sends
 * its own Fetch requests, because a {@code KafkaConsumer} hides storage errors and waits when there is nothing to read.
 * Keys and values are skipped, never kept.
 */
record RecordProbe(AdminClientConfig config, Duration timeout) {
    /** Brokers check the CRCs of what they send to this client id, and so start the repair of a corrupt batch. */
    private static final String CLIENT_ID = "kafka-explain-probe";

    /** The last version that identifies topics by name. */
    private static final short VERSION = 12;

    private static final int FETCH_BYTES = 64 << 10;
    private static final int MAX_FETCHES_PER_POSITION = 16;

    /** A position has no result if its leader denied access or did not respond in time. */
    Map<NextRecord.Position, NextRecord> read(Map<NodeAddress, List<NextRecord.Position>> byLeader) {
        Map<NextRecord.Position, NextRecord> results = new ConcurrentHashMap<>();
        try (Metrics metrics = new Metrics()) {
            var _ = DeadlineWaits.inParallel(byLeader.keySet(), timeout, address -> () -> {
                Node node = new Node(-1, address.host(), address.port());
                try (NetworkClient client = BootstrapProbe.client(address, config, CLIENT_ID, metrics, timeout)) {
                    if (NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, timeout.toMillis())) {
                        for (NextRecord.Position position : byLeader.getOrDefault(address, List.of())) {
                            read(client, node, position).ifPresent(next -> results.put(position, next));
                        }
                    }
                }
                return true;
            });
        }
        return Map.copyOf(results);
    }

    private static Optional<NextRecord> read(NetworkClient client, Node node, NextRecord.Position position)
            throws IOException {
        long offset = position.offset();
        for (int i = 0; i < MAX_FETCHES_PER_POSITION; i++) {
            FetchResponseData.PartitionData data = fetch(client, node, position.partition(), offset);
            Errors error = Errors.forCode(data.errorCode());
            if (error == Errors.KAFKA_STORAGE_ERROR || error == Errors.CORRUPT_MESSAGE) {
                return Optional.of(new NextRecord.Unreadable(offset, "its leader returns " + error));
            }
            if (error != Errors.NONE) {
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

    private static FetchResponseData.PartitionData fetch(
            NetworkClient client, Node node, TopicPartition partition, long offset) throws IOException {
        var wanted = new FetchRequest.PartitionData(
                Uuid.ZERO_UUID, offset, FetchRequest.INVALID_LOG_START_OFFSET, FETCH_BYTES, Optional.empty());
        var request = FetchRequest.Builder.forConsumer(VERSION, 0, 0, Map.of(partition, wanted))
                .isolationLevel(IsolationLevel.READ_COMMITTED)
                .setMaxBytes(FETCH_BYTES);
        // A quota may have throttled the connection.
        if (!NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, 1_000)) {
            throw new IOException(node + " is not ready");
        }
        var response = (FetchResponse) NetworkClientUtils.sendAndReceive(
                        client,
                        client.newClientRequest(node.idString(), request, Time.SYSTEM.milliseconds(), true),
                        Time.SYSTEM)
                .responseBody();
        return response.data().responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .orElseThrow(() -> new IOException(node + " returned " + response.error()));
    }
}
