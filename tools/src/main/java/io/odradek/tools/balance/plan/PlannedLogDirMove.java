package io.odradek.tools.balance.plan;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;

/** A replica goes to another log directory of its broker. */
public record PlannedLogDirMove(TopicPartition partition, int broker, String from, String to, long bytes) {

    public PlannedLogDirMove reversed() {
        return new PlannedLogDirMove(partition, broker, to, from, bytes);
    }

    public TopicPartitionReplica replica() {
        return new TopicPartitionReplica(partition.topic(), partition.partition(), broker);
    }
}
