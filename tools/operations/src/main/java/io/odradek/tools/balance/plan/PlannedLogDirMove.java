package io.odradek.tools.balance.plan;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;

/** A planned move of a replica to another log directory of the same broker. */
public record PlannedLogDirMove(TopicPartition partition, int broker, String from, String to, long bytes) {

    public PlannedLogDirMove reversed() {
        return new PlannedLogDirMove(partition, broker, to, from, bytes);
    }

    public TopicPartitionReplica replica() {
        return new TopicPartitionReplica(partition.topic(), partition.partition(), broker);
    }
}
