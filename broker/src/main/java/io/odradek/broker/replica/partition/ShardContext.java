package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.ReplicationPolicy;
import io.odradek.log.shard.Shard;

/**
 * What all who work on a shard work with: its thread and clock, the end of its turn, its disk, and
 * what it knows of the cluster's brokers.
 */
public record ShardContext(Shard loop, EndOfIterationQueue iteration, ShardIoScheduler disk, ShardBrokerView brokers, ReplicationPolicy rules) {

    public long now() {
        return loop.nanoTime();
    }

    public long wallClockMs() {
        return loop.wallClockMs();
    }

    public Durability durability() {
        return rules.durability();
    }
}
