/**
 * One replica at work, confined to its shard. In the order of a record: {@code ShardAppendRequest} (what a
 * produce request brings), {@code HostedPartition} (appends, and asks the rules), {@code
 * GroupCommit} (its way to the disk), {@code PartitionFetchWatchers} and {@code PartitionReader} (followers and
 * consumers take it), {@code PendingAcks} (its producer hears of it). Beside that the housekeeping of a
 * shard: {@code EndOfIterationQueue}, {@code ShardIoScheduler}, {@code ShardMaintenance}, compaction.
 */
@NullMarked
package io.odradek.broker.replica.partition;

import org.jspecify.annotations.NullMarked;
