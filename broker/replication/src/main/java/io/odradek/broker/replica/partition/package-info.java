/**
 * One hosted replica, confined to its event loop. A record passes through {@code ShardAppendRequest} (the produce
 * request), {@link LeaderAppender} (the write path of a {@link HostedPartition}), {@link GroupCommit} (fsync), {@link
 * PartitionFetchWatchers} and {@link PartitionReader} (fetches by followers and consumers) and {@link PendingAcks} (the
 * producer's acknowledgement). The package also holds each event loop's maintenance: {@link EndOfIterationQueue},
 * {@link ShardIoScheduler}, {@link ShardMaintenance} and log compaction.
 *
 * <p>Tombstones and transaction markers wait for every assigned replica. Each replica compacts its own log and reports
 * its progress with its fetches; the leader returns the minimum. {@code
 * delete.retention.ms} removes them only below that offset. An offline replica, or one whose cleaner is off, therefore
 * keeps them on all replicas until it catches up or is reassigned. A log that ends below the minimum when it is opened,
 * such as one restored from a backup, is copied again. Every replica stores the minimum (in {@code replica.state}), so
 * this also holds after the leader restarts.
 *
 * <p>Zero-copy for recent records, CRC checks for older ones. Recently written records are sent straight from the page
 * cache ({@code CachedTailEstimator}), large slices with {@code sendfile} ({@code ZeroCopySliceRegion}). Older batches
 * are first read and verified. A corrupt batch is never sent; {@code SegmentRepairer} overwrites it with another
 * replica's bytes.
 *
 * <p>Event loops do not block on reads. A loop reads a log inside {@code NonBlockingReader.tryRead}. A page-cache miss
 * aborts the read with a {@code PageCacheMissException}, an I/O thread loads the data, and the loop retries. A
 * consumer's fetch waits for that; a follower's session continues with its other partitions. Three operations still
 * block the loop, however slow the disk: truncating a log, rebuilding a corrupt index, and reopening the files of an
 * idle log.
 *
 * <p>{@code delivery.delay.ms} is an additional upper limit on consumers' fetches, which {@code DeliveryDelay} finds
 * with the time index.
 */
@NullMarked
package io.odradek.broker.replica.partition;

import org.jspecify.annotations.NullMarked;
