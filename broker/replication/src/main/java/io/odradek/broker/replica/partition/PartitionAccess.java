package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.log.partition.PartitionLog;

/** A replica's state and its log. Use it only on the replica's event loop, and do not retain it. */
public record PartitionAccess(PartitionKey key, String topic, PartitionReplica replica, PartitionLog log) {
    /** The partition name, such as {@code orders-3}. */
    public String name() {
        return topic + "-" + key.partition();
    }
}
