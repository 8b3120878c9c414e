package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.producer.ProducerEvictor;
import io.odradek.broker.replica.producer.TransactionVerifier;
import io.odradek.broker.replica.producer.UnknownProducerGuard;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.stats.ShardTraffic;
import io.odradek.broker.replica.store.SuspendedLogWorker;
import io.odradek.broker.replica.throttle.ShardThrottle;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * The services that all replicas of an event loop share.
 *
 * @param leaderThrottle the leader replication quota
 * @param traffic the produce and fetch counters
 * @param leaderships the coordinators that keep state in partitions, by topic
 * @param transactions verifies a transaction before its first records are appended
 * @param onProgress called when a follower has progress to report to its leader
 * @param verify checks and repairs the segment of an offset
 */
public record ReplicaServices(
        UnknownProducerGuard unknownProducers,
        ProducerEvictor producers,
        RecentWriteWindow recentWriteWindow,
        ShardThrottle leaderThrottle,
        ShardTraffic traffic,
        Map<String, LeadershipListener> leaderships,
        AlterPartitionManager isr,
        TransactionVerifier transactions,
        Consumer<PartitionKey> onProgress,
        TruncationGuard truncations,
        SuspendedLogWorker logs,
        CorruptionListener corruptionListener,
        ObjLongConsumer<PartitionAccess> verify) {}
