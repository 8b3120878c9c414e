package io.odradek.broker.replica.follow;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.throttle.ShardThrottle;

/**
 * Applies the follower replication quota (KIP-73) to the partitions fetched from one leader. Confined to its event
 * loop.
 *
 * <p>A throttled, out-of-sync replica is streamed while it has credit. When that is used up, the partition is removed
 * from the fetch session, and added again once there is more; the session's other partitions are unaffected.
 */
final class FollowerFetchThrottle {
    /** Controls which partitions the leader streams. */
    interface FetchStream {
        /** Includes the partition in the next fetch request. */
        void scheduleUpdate(PartitionKey key);

        /** Removes the partition from the fetch session until it is resumed. */
        void interrupt(PartitionKey key);

        /** Adds an interrupted partition to the fetch session again. */
        void resume(PartitionKey key);
    }

    private final FetchStream fetchStream;
    private final ShardThrottle throttle;
    private final int fetchBytes;

    /**
     * @param fetchBytes the maximum bytes per partition in one fetch
     */
    FollowerFetchThrottle(FetchStream fetchStream, ShardThrottle throttle, int fetchBytes) {
        this.fetchStream = fetchStream;
        this.throttle = throttle;
        this.fetchBytes = fetchBytes;
    }

    private boolean isThrottled(PartitionFetchState partition) {
        return throttle.limited() && partition.partition().asFollower().isThrottled();
    }

    /** A partition that is no longer throttled stops waiting and gets the full fetch size. */
    void throttleChanged(PartitionKey key, PartitionFetchState partition) {
        if (isThrottled(partition)) {
            return;
        }
        if (partition.throttled()) {
            throttle.cancel(partition);
            release(key, partition);
        } else if (partition.pendingUpdate() != PartitionFetchState.PendingUpdate.START
                && partition.bytesMax() < fetchBytes) {
            partition.restart();
            fetchStream.scheduleUpdate(key);
        }
    }

    /** Whether the partition may be streamed now; if not, it is queued for the quota. */
    boolean mayStart(PartitionKey key, PartitionFetchState partition) {
        if (isThrottled(partition) && partition.credit() <= 0) {
            hold(key, partition);
            return false;
        }
        if (partition.throttled()) {
            throttle.cancel(partition);
            partition.unthrottle();
        }
        return true;
    }

    /** The maximum bytes of the partition that the leader may send in one response. */
    int bytesMax(PartitionFetchState partition) {
        int bytes = isThrottled(partition) ? (int) Math.min(fetchBytes, partition.credit()) : fetchBytes;
        partition.bytesMax(bytes);
        return bytes;
    }

    /** Charges the fetched bytes. A partition that has caught up returns its remaining credit. */
    void onFetched(PartitionKey key, PartitionFetchState partition, int bytes, boolean caughtUp) {
        if (!isThrottled(partition)) {
            returnCredit(partition);
            return;
        }
        partition.credit(partition.credit() - bytes);
        if (caughtUp || partition.throttled()) {
            returnCredit(partition);
        } else if (partition.credit() <= 0) {
            fetchStream.interrupt(key);
            hold(key, partition);
        }
    }

    /** The partition is no longer fetched from this leader. */
    void forget(PartitionFetchState removed) {
        throttle.cancel(removed);
        returnCredit(removed);
    }

    private void hold(PartitionKey key, PartitionFetchState partition) {
        returnCredit(partition);
        partition.throttle();
        throttle.await(partition, () -> release(key, partition));
    }

    private void release(PartitionKey key, PartitionFetchState partition) {
        if (isThrottled(partition)) {
            long credit = Math.min(throttle.available(), fetchBytes);
            throttle.consume(credit);
            partition.credit(credit);
        }
        partition.unthrottle();
        partition.restart();
        fetchStream.resume(key);
    }

    private void returnCredit(PartitionFetchState partition) {
        long credit = partition.credit();
        if (credit != 0) {
            partition.credit(0);
            throttle.refund(credit);
        }
    }
}
