package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.io.PageCacheMissException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The fetch sessions that watch one partition. Confined to its shard. */
@SuppressWarnings("ReferenceEquality") // A replica is one object.
final class PartitionFetchWatchers {
    private final FetchWatch.WatchedReplica watchedReplica;
    private final PartitionAccess partition;
    private final EndOfIterationQueue iteration;
    private final ShardIoScheduler disk;
    private final ShardThrottle throttle;
    private final boolean pushesWatermark;
    private final List<FetchWatch> watches = new ArrayList<>(2);
    private int throttledCount;

    /**
     * @param throttle for what is sent to throttled replicas
     * @param pushesWatermark whether followers hear of the high watermark without records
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

    /** What there is to read waits for the quota, in turn with others. */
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

    /** Whoever is not to be held back any longer. */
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
            watch.armedWith = null;
            // Read here whoever asks, so that the next in line knows what is left.
            notifyWithRead(watch, armed);
        }
    }

    private void notifyWithRead(FetchWatch watch, FetchWatch.ReadRequest armed) {
        try {
            iteration.send(watch.subscriber(), new FetchWatch.Notification.Readable(watch, watchedReplica.read(armed)));
            watch.readAhead = true;
        } catch (PageCacheMissException miss) {
            notifyAfterPrefetch(watch, miss);
        }
    }

    /**
     * Discards what was read ahead for consumers' sessions. A session keeps such a read until its client's next request, which must not
     * get records that a new log start offset or delivery delay hides.
     */
    void invalidateReadAhead() {
        for (FetchWatch watch : watches) {
            if (watch.readAhead && !watch.isFollower()) {
                watch.readAhead = false;
                iteration.send(watch.subscriber(), new FetchWatch.Notification.Readable(watch, null));
            }
        }
    }

    /** What there is to read has to come from the disk. */
    void notifyAfterPrefetch(FetchWatch watch, PageCacheMissException miss) {
        watch.prefetching = true;
        disk.prefetch(miss, () -> {
            watch.prefetching = false;
            iteration.send(watch.subscriber(), new FetchWatch.Notification.Readable(watch, null));
        });
    }

    /** Does not wait for the quota any more. */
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

    /** False when a newer session of the same follower is here already. */
    boolean attach(FetchWatch watch) {
        if (watch.watchedReplica == watchedReplica) {
            return true;
        }
        if (watch.isFollower()) {
            // A follower has one session at a time, but the newer may be a late request on a dead connection. So the
            // older is woken: its next read is refused, and a follower that still uses it begins a new session.
            for (FetchWatch other : List.copyOf(watches)) {
                if (other.follower() == watch.follower()) {
                    if (other.isNewerThan(watch)) {
                        return false;
                    }
                    detach(other);
                    iteration.send(other.subscriber(), new FetchWatch.Notification.Readable(other, null));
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
            watch.armedWith = null;
            watches.remove(watch);
        }
    }

    /** There was nothing more to read: the session is to be told once there is. */
    static void arm(FetchWatch.ReadRequest request, long offset) {
        FetchWatch watch = request.watch();
        watch.armedWith = new FetchWatch.ReadRequest(
                watch,
                request.kind() == FetchWatch.ReadRequest.Kind.FOLLOWER_START
                        ? FetchWatch.ReadRequest.Kind.FOLLOWER_STREAM
                        : request.kind(),
                offset,
                request.leaderEpoch(),
                -1,
                -1,
                request.bytesMax(),
                true,
                false);
    }

    /** Tells followers where the log starts and how far it is committed. */
    void notifyOffsets() {
        for (FetchWatch watch : watches) {
            if (watch.isFollower()) {
                notifyOffsets(watch);
            }
        }
    }

    /** Tells followers how far all replicas have compacted. */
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
     * Tells those for whom there is something to read.
     *
     * @param logEnd up to where followers read
     * @param highWatermark up to where consumers do
     * @param lastStable up to where those do that wait for transactions
     * @param delay may hold consumers further back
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
            } else if (watch.isFollower() && pushesWatermark && highWatermark != watch.sentWatermark) {
                // Where followers serve consumers, they should not learn late what is committed.
                notifyOffsets(watch);
            }
        }
    }

    private void fire(FetchWatch watch, FetchWatch.ReadRequest armed) {
        watch.armedWith = null;
        if (watch.subscriber().shard().inShard()) { // It reads for itself when it has use for it.
            iteration.send(watch.subscriber(), new FetchWatch.Notification.Readable(watch, null));
        } else {
            notifyWithRead(watch, armed);
        }
    }

    /** The replica is gone; a session that outlives it must not hold its log. */
    void releaseAll() {
        for (FetchWatch watch : watches) {
            stopAwaitingQuota(watch);
            watch.watchedReplica = null;
        }
        watches.clear();
    }

    /** Whatever they wait for, this replica will not bring it. */
    void fireAll() {
        invalidateReadAhead();
        for (FetchWatch watch : List.copyOf(watches)) {
            stopAwaitingQuota(watch);
            if (watch.armedWith != null || watch.subscriber().wantsLeadershipChanges()) {
                watch.armedWith = null;
                iteration.send(watch.subscriber(), new FetchWatch.Notification.Readable(watch, null));
            }
        }
    }
}
