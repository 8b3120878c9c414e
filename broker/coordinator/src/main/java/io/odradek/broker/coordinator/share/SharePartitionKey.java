package io.odradek.broker.coordinator.share;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.id.KafkaUuid;
import java.util.UUID;

/** Identifies a share partition: one topic partition as consumed by one share group. */
public record SharePartitionKey(String groupId, UUID topicId, int partition) {
    public PartitionKey partitionKey() {
        return new PartitionKey(topicId, partition);
    }

    /** The key that selects its share coordinator, in Apache Kafka's format. */
    public String coordinatorId() {
        return groupId + ":" + KafkaUuid.print(topicId) + ":" + partition;
    }
}
