package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.log.partition.PartitionLog;

/** A replica and its log, to be looked at on its shard and not kept. */
public record PartitionAccess(PartitionKey key, String topic, PartitionReplica replica, PartitionLog log) {
    /** As in {@code orders-3}. */
    public String name() {
        return topic + "-" + key.partition();
    }
}
