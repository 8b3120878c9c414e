package io.odradek.broker.replica.partition;

import io.odradek.broker.remote.read.RemoteWaiter;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.io.PageCacheMissException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fetch sessions that watch one partition for new data: this partition's share of what Apache Kafka calls the fetch
 * purgatory. Confined to its event loop.
 */
@SuppressWarnings("ReferenceEquality") // Replicas are compared by identity.
final class PartitionFetchWatchers implements RemoteWaiter {
    private final FetchWatch.WatchedReplica watchedReplica;
    private final PartitionAccess partition;
    private final EndOfIterationQueue iteration;
    private final ShardIoScheduler disk;
    private final ShardThrottle throttle;
    private final boolean pushesWatermark;
    private final List<FetchWatch> watches = new ArrayList<>(0);
    private int throttledCount;

    /**
     * @param throttle the leader replication quota
     * @param pushesWatermark whether followers are sent a new high watermark even without records
     */
    PartitionFetchWatchers(
            FetchWatch.WatchedReplica watchedReplica,
            PartitionAccess partition,
            EndOfIterationQueue iteration,
            ShardIoScheduler disk,
            ShardThrottle throttle,
            boolean pushesWatermark) {
        this.watchedReplica = watchedReplica;
        this.partition = partition;
        this.iteration = iteration;
        this.disk = disk;
        this.throttle = throttle;
        this.pushesWatermark = pushesWatermark;
    }

    /** Queues the watch until the quota allows its records to be sent. */
    void awaitQuota(FetchWatch watch) {
        if (!watch.throttled) {
            watch.throttled = true;
            throttledCount++;
        }
        throttle.await(watch, () -> release(watch));
    }

    boolean anyThrottled() {
        return throttledCount > 0;
    }

    /** Releases the throttled watches that match. */
    void release(Predicate<FetchWatch> filter) {
        for (FetchWatch watch : List.copyOf(watches)) {
            if (watch.throttled && filter.test(watch)) {
                release(watch);
            }
        }
    }

    private void release(FetchWatch watch) {
        FetchWatch.@Nullable ReadRequest armed = watch.armedWith;
        stopAwaitingQuota(watch);
        if (watch.watchedReplica == watchedReplica && armed != null) {
            watch.disarm();
            // Always read here, so that the next watch in the queue sees the remaining quota.
            notifyWithRead(watch, armed);
        }
    }

    private void notifyWithRead(FetchWatch watch, FetchWatch.ReadRequest armed) {
        try {
            iteration.send(
                    watch.subscriber(), new FetchWatch.Notification.DataAvailable(watch, watchedReplica.read(armed)));
            watch.readAhead = true;
        } catch (PageCacheMissException miss) {
            notifyAfterPrefetch(watch, miss);
        }
    }

    /**
     * Has consumers' sessions read again, after a change of the log start offset, the delivery delay or the role. A waiting one must learn
     * of it, and must not serve records that were read ahead and are hidden now.
     */
    void wakeConsumers() {
        for (FetchWatch watch : watches) {
            if (!watch.isFollower()) {
                wake(watch);
            }
        }
    }

    private void wake(FetchWatch consumer) {
        if (consumer.disarm() || consumer.readAhead) {
            consumer.readAhead = false;
            iteration.send(consumer.subscriber(), new FetchWatch.Notification.DataAvailable(consumer, null));
        }
    }

    /** Notifies the session once the data has been loaded into the page cache. */
    void notifyAfterPrefetch(FetchWatch watch, PageCacheMissException miss) {
        watch.prefetching = true;
        disk.prefetch(miss, () -> {
            watch.prefetching = false;
            iteration.send(watch.subscriber(), new FetchWatch.Notification.DataAvailable(watch, null));
        });
    }

    @Override
    public void retryRemoteRead() {
        for (FetchWatch watch : watches) {
            if (watch.awaitsRemote) {
                watch.awaitsRemote = false;
                iteration.send(watch.subscriber(), new FetchWatch.Notification.DataAvailable(watch, null));
            }
        }
    }

    /** Removes the watch from the quota's queue. */
    void stopAwaitingQuota(FetchWatch watch) {
        if (watch.throttled) {
            watch.throttled = false;
            throttledCount--;
            throttle.cancel(watch);
        }
    }

    boolean isEmpty() {
        return watches.isEmpty();
    }

    /** Returns false if a newer session of the same follower is already attached. */
    boolean attach(FetchWatch watch) {
        if (watch.watchedReplica == watchedReplica) {
            return true;
        }
        if (watch.isFollower()) {
            // A follower has one session at a time, but the newer may be a late request on a dead connection. So the
            // older is woken: its next read is rejected, and a follower that still uses it starts a new session.
            for (FetchWatch other : List.copyOf(watches)) {
                if (other.follower() == watch.follower()) {
                    if (other.isNewerThan(watch)) {
                        return false;
                    }
                    detach(other);
                    iteration.send(other.subscriber(), new FetchWatch.Notification.DataAvailable(other, null));
                }
            }
        }
        watch.watchedReplica = watchedReplica;
        watches.add(watch);
        return true;
    }

    void detach(FetchWatch watch) {
        if (watch.watchedReplica == watchedReplica) {
            stopAwaitingQuota(watch);
            watch.watchedReplica = null;
            watch.disarm();
            watches.remove(watch);
        }
    }

    /** Called when there is nothing more to read: the session is notified once there is. */
    static void arm(FetchWatch.ReadRequest request, long offset) {
        request.watch().arm(continuation(request, offset), false);
    }

    /** Called when a client is sent the last records: see {@link FetchWatch#acceptOffer}. */
    static void offer(FetchWatch.ReadRequest request, long nextOffset) {
        request.watch().arm(continuation(request, nextOffset), true);
    }

    private static FetchWatch.ReadRequest continuation(FetchWatch.ReadRequest request, long offset) {
        return new FetchWatch.ReadRequest(
                request.watch(),
                request.kind() == FetchWatch.ReadRequest.Kind.FOLLOWER_START
                        ? FetchWatch.ReadRequest.Kind.FOLLOWER_STREAM
                        : request.kind(),
                offset,
                request.leaderEpoch(),
                -1,
                -1,
                request.bytesMax(),
                true,
                request.keepWatching());
    }

    /** Sends followers the log start offset and the high watermark. */
    void notifyOffsets() {
        for (FetchWatch watch : watches) {
            if (watch.isFollower()) {
                notifyOffsets(watch);
            }
        }
    }

    /** Sends followers the offset up to which all replicas have compacted. */
    void notifyCompacted() {
        for (FetchWatch watch : watches) {
            if (watch.isFollower()) {
                iteration.send(
                        watch.subscriber(),
                        new FetchWatch.Notification.Compacted(
                                watch,
                                partition.replica().leaderEpoch(),
                                partition.replica().cleanedByAll()));
            }
        }
    }

    private void notifyOffsets(FetchWatch watch) {
        watch.sentWatermark = partition.replica().highWatermark();
        iteration.send(
                watch.subscriber(),
                new FetchWatch.Notification.OffsetsChanged(
                        watch,
                        partition.replica().leaderEpoch(),
                        watch.sentWatermark,
                        partition.log().logStartOffset()));
    }

    /**
     * Notifies the watches that have new records to read.
     *
     * @param logEnd the limit for followers
     * @param highWatermark the limit for consumers
     * @param lastStable the limit for read_committed consumers
     * @param delay may lower the limit for consumers further
     */
    void notifyNewData(long logEnd, long highWatermark, long lastStable, DeliveryDelay delay) {
        for (int i = 0; i < watches.size(); i++) {
            FetchWatch watch = watches.get(i);
            if (watch.throttled) {
                continue;
            }
            FetchWatch.@Nullable ReadRequest armed = watch.armedWith;
            long limit = watch.isFollower() ? logEnd : watch.readsCommitted() ? lastStable : highWatermark;
            if (armed != null
                    && limit > armed.offset()
                    && (watch.isFollower() || delay.visibleLimit(limit) > armed.offset())) {
                fire(watch, armed);
            } else if (watch.isFollower() && highWatermark != watch.sentWatermark && needsWatermarkAtOnce(watch)) {
                notifyOffsets(watch);
            } else if (!watch.isFollower() && armed != null && highWatermark > watch.sentWatermark) {
                // It may not read the new records, but its lag includes them.
                wake(watch);
            }
        }
    }

    /** A follower does if it serves consumers, or may be the former leader, whose producers wait for the records of its epoch. */
    private boolean needsWatermarkAtOnce(FetchWatch follower) {
        return pushesWatermark
                || (follower.armedWith != null
                        && follower.sentWatermark < partition.replica().epochStart());
    }

    /** Tells a follower that starts at the end of the former leader's records whether they are committed; it may be that leader. */
    void onFollowerStart(FetchWatch follower, long offset) {
        PartitionReplica leader = partition.replica();
        if (offset > 0 && offset == leader.epochStart() && offset <= leader.highWatermark()) {
            notifyOffsets(follower);
        }
    }

    private void fire(FetchWatch watch, FetchWatch.ReadRequest armed) {
        if (!watch.disarm()) {
            return;
        }
        // On the same event loop, the session reads when it needs the data. An idle one must not hold cached blocks.
        // One that waits for a minimum of bytes needs more than the new records.
        if (iteration.isLocal(watch.subscriber())
                || armed.keepWatching()
                || (!watch.isFollower()
                        && partition.tier() != null
                        && armed.offset() < partition.localReadableStart())) {
            iteration.send(watch.subscriber(), new FetchWatch.Notification.DataAvailable(watch, null));
        } else {
            notifyWithRead(watch, armed);
        }
    }

    /** The replica is idle, so what the readers know about the page cache is outdated. */
    void dropReaders() {
        watches.forEach(FetchWatch::dropReader);
    }

    boolean hasReadAwaitingDisk() {
        return watches.stream().anyMatch(FetchWatch::awaitsDisk);
    }

    /** The replica is closed; a session that outlives it must not retain its log. */
    void releaseAll() {
        for (FetchWatch watch : watches) {
            stopAwaitingQuota(watch);
            watch.watchedReplica = null;
        }
        watches.clear();
    }

    /** Wakes all waiting sessions, because this replica's role has ended. */
    void fireAll() {
        wakeConsumers();
        retryRemoteRead();
        for (FetchWatch watch : List.copyOf(watches)) {
            stopAwaitingQuota(watch);
            if (watch.disarm() || watch.readAhead || watch.subscriber().wantsLeadershipChanges()) {
                watch.readAhead = false;
                iteration.send(watch.subscriber(), new FetchWatch.Notification.DataAvailable(watch, null));
            }
        }
    }
}
