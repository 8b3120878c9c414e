package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.io.ColdRead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The fetch sessions that watch one partition. Confined to its shard. */
@SuppressWarnings("ReferenceEquality") // A replica is one object.
final class Watches {
    private final FetchWatch.Host host;
    private final PartitionAccess partition;
    private final ShardTurn turn;
    private final ShardDisk disk;
    private final ShardThrottle throttle;
    private final boolean tellsWatermark;
    private final List<FetchWatch> watches = new ArrayList<>(2);
    private int held;

    /**
     * @param throttle for what is sent to throttled replicas
     * @param tellsWatermark whether followers hear of the high watermark without records
     */
    Watches(
            FetchWatch.Host host,
            PartitionAccess partition,
            ShardTurn turn,
            ShardDisk disk,
            ShardThrottle throttle,
            boolean tellsWatermark) {
        this.host = host;
        this.partition = partition;
        this.turn = turn;
        this.disk = disk;
        this.throttle = throttle;
        this.tellsWatermark = tellsWatermark;
    }

    /** What there is to read waits for the quota, in turn with others. */
    void hold(FetchWatch watch) {
        if (!watch.held) {
            watch.held = true;
            held++;
        }
        throttle.hold(watch, () -> release(watch));
    }

    boolean anyHeld() {
        return held > 0;
    }

    /** Whoever is not to be held back any longer. */
    void release(Predicate<FetchWatch> which) {
        for (FetchWatch watch : List.copyOf(watches)) {
            if (watch.held && which.test(watch)) {
                release(watch);
            }
        }
    }

    private void release(FetchWatch watch) {
        FetchWatch.@Nullable Order armed = watch.armedWith;
        letGo(watch);
        if (watch.host == host && armed != null) {
            watch.armedWith = null;
            // Read here whoever asks, so that the next in line knows what is left.
            tellWithRead(watch, armed);
        }
    }

    private void tellWithRead(FetchWatch watch, FetchWatch.Order armed) {
        try {
            turn.tell(watch.subscriber(), new FetchWatch.News.ToRead(watch, host.read(armed)));
            watch.readAhead = true;
        } catch (ColdRead cold) {
            tellOnceBrought(watch, cold);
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
                turn.tell(watch.subscriber(), new FetchWatch.News.ToRead(watch, null));
            }
        }
    }

    /** What there is to read has to come from the disk. */
    void tellOnceBrought(FetchWatch watch, ColdRead cold) {
        watch.bringing = true;
        disk.bring(cold, () -> {
            watch.bringing = false;
            turn.tell(watch.subscriber(), new FetchWatch.News.ToRead(watch, null));
        });
    }

    /** Does not wait for the quota any more. */
    void letGo(FetchWatch watch) {
        if (watch.held) {
            watch.held = false;
            held--;
            throttle.forget(watch);
        }
    }

    boolean isEmpty() {
        return watches.isEmpty();
    }

    /** False when a newer session of the same follower is here already. */
    boolean attach(FetchWatch watch) {
        if (watch.host == host) {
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
                    turn.tell(other.subscriber(), new FetchWatch.News.ToRead(other, null));
                }
            }
        }
        watch.host = host;
        watches.add(watch);
        return true;
    }

    void detach(FetchWatch watch) {
        if (watch.host == host) {
            letGo(watch);
            watch.host = null;
            watch.armedWith = null;
            watches.remove(watch);
        }
    }

    /** There was nothing more to read: the session is to be told once there is. */
    static void arm(FetchWatch.Order order, long offset) {
        FetchWatch watch = order.watch();
        watch.armedWith = new FetchWatch.Order(
                watch,
                order.kind() == FetchWatch.Order.Kind.FOLLOWER_START
                        ? FetchWatch.Order.Kind.FOLLOWER_STREAM
                        : order.kind(),
                offset,
                order.leaderEpoch(),
                -1,
                -1,
                order.bytesMax(),
                true,
                false);
    }

    /** Tells followers where the log starts and how far it is committed. */
    void tellOffsets() {
        for (FetchWatch watch : watches) {
            if (watch.isFollower()) {
                tellOffsets(watch);
            }
        }
    }

    /** Tells followers how far all replicas have compacted. */
    void tellCompacted() {
        for (FetchWatch watch : watches) {
            if (watch.isFollower()) {
                turn.tell(
                        watch.subscriber(),
                        new FetchWatch.News.Compacted(
                                watch,
                                partition.replica().leaderEpoch(),
                                partition.replica().cleanedByAll()));
            }
        }
    }

    private void tellOffsets(FetchWatch watch) {
        watch.toldWatermark = partition.replica().highWatermark();
        turn.tell(
                watch.subscriber(),
                new FetchWatch.News.Offsets(
                        watch,
                        partition.replica().leaderEpoch(),
                        watch.toldWatermark,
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
    void tellNews(long logEnd, long highWatermark, long lastStable, DeliveryDelay delay) {
        for (int i = 0; i < watches.size(); i++) {
            FetchWatch watch = watches.get(i);
            if (watch.held) {
                continue;
            }
            FetchWatch.@Nullable Order armed = watch.armedWith;
            long limit = watch.isFollower() ? logEnd : watch.readsCommitted() ? lastStable : highWatermark;
            if (armed != null
                    && limit > armed.offset()
                    && (watch.isFollower() || delay.within(limit) > armed.offset())) {
                fire(watch, armed);
            } else if (watch.isFollower() && tellsWatermark && highWatermark != watch.toldWatermark) {
                // Where followers serve consumers, they should not learn late what is committed.
                tellOffsets(watch);
            }
        }
    }

    private void fire(FetchWatch watch, FetchWatch.Order armed) {
        watch.armedWith = null;
        if (watch.subscriber().shard().inShard()) { // It reads for itself when it has use for it.
            turn.tell(watch.subscriber(), new FetchWatch.News.ToRead(watch, null));
        } else {
            tellWithRead(watch, armed);
        }
    }

    /** The replica is gone; a session that outlives it must not hold its log. */
    void releaseAll() {
        for (FetchWatch watch : watches) {
            letGo(watch);
            watch.host = null;
        }
        watches.clear();
    }

    /** Whatever they wait for, this replica will not bring it. */
    void fireAll() {
        invalidateReadAhead();
        for (FetchWatch watch : List.copyOf(watches)) {
            letGo(watch);
            if (watch.armedWith != null || watch.subscriber().mindsRoles()) {
                watch.armedWith = null;
                turn.tell(watch.subscriber(), new FetchWatch.News.ToRead(watch, null));
            }
        }
    }
}
