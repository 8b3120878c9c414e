package io.odradek.testkit.node.fault;

import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchRequest.ForgottenTopic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The partitions of a connection's fetch session. An incremental Fetch request lists only those that have changed
 * (KIP-227), but an error must reach them all. Confined to the connection's event loop.
 */
final class FetchSessionPartitions {
    private record Topic(String name, UUID id) {}

    private final Map<Topic, Map<Integer, FetchPartition>> partitions = new LinkedHashMap<>();

    void update(FetchRequest request) {
        if (request.sessionEpoch() <= 0) {
            partitions.clear();
        }
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            Map<Integer, FetchPartition> known = partitions.get(new Topic(topic.topic(), topic.topicId()));
            if (known != null) {
                topic.partitions().forEach(known::remove);
            }
        }
        for (FetchTopic topic : request.topics()) {
            Map<Integer, FetchPartition> known =
                    partitions.computeIfAbsent(new Topic(topic.topic(), topic.topicId()), _ -> new LinkedHashMap<>());
            topic.partitions().forEach(partition -> known.put(partition.partition(), partition));
        }
        partitions.values().removeIf(Map::isEmpty);
    }

    /** Returns the latest request with all partitions of its session. */
    FetchRequest expand(FetchRequest request) {
        return request.withTopics(partitions.entrySet().stream()
                .map(topic -> FetchTopic.builder()
                        .topic(topic.getKey().name())
                        .topicId(topic.getKey().id())
                        .partitions(List.copyOf(topic.getValue().values()))
                        .build())
                .toList());
    }
}
