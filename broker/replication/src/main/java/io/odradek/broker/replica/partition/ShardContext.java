package io.odradek.broker.replica.partition;

import io.odradek.broker.metadata.UsageTracker;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.ReplicationPolicy;
import io.odradek.common.history.HistorySink;
import io.odradek.log.shard.Shard;

/**
 * The context shared by the replication components of one event loop: the loop and its clock, its end-of-iteration
 * queue, its disk I/O, its view of the cluster's brokers, the sink of its state changes and the tracker of what is written.
 */
public record ShardContext(
        Shard loop,
        EndOfIterationQueue iteration,
        ShardIoScheduler disk,
        ShardBrokerView brokers,
        ReplicationPolicy rules,
        HistorySink events,
        UsageTracker usage) {

    public long now() {
        return loop.nanoTime();
    }

    public long wallClockMs() {
        return loop.wallClockMs();
    }

    ReplicaEventLogger eventLogger() {
        return new ReplicaEventLogger(events, loop);
    }

    public Durability durability() {
        return rules.durability();
    }
}
