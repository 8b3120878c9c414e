package io.odradek.broker.coordinator.share;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.Uuids;
import java.util.UUID;

/** A share partition: one partition as one share group reads it. */
public record SharePartitionKey(String groupId, UUID topicId, int partition) {
    public PartitionKey partitionKey() {
        return new PartitionKey(topicId, partition);
    }

    /** What its coordinator is found by, as Apache Kafka's brokers write it. */
    public String coordinatorId() {
        return groupId + ":" + Uuids.toString(topicId) + ":" + partition;
    }
}
