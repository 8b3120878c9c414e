package io.odradek.broker.replica.follow;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.throttle.ShardThrottle;

/**
 * What the replicas that follow one leader may fetch of the follower's quota (KIP-73). Confined to
 * the shard.
 *
 * <p>A replica that is behind and throttled streams as long as it has credit. When that is used up
 * the leader is told to forget it, and it is mentioned anew once there is more; the session's other
 * partitions notice nothing.
 */
final class FollowerFetchThrottle {
    /** What the leader streams. */
    interface FetchStream {
        /** Something is to be told of a partition with the next request. */
        void scheduleUpdate(PartitionKey key);

        /** The leader is to send nothing of it until it is mentioned anew. */
        void interrupt(PartitionKey key);

        /** The leader is to go on with one that was interrupted. */
        void resume(PartitionKey key);
    }

    private final FetchStream fetchStream;
    private final ShardThrottle throttle;
    private final int fetchBytes;

    /**
     * @param fetchBytes what is fetched of a partition at once
     */
    FollowerFetchThrottle(FetchStream fetchStream, ShardThrottle throttle, int fetchBytes) {
        this.fetchStream = fetchStream;
        this.throttle = throttle;
        this.fetchBytes = fetchBytes;
    }

    private boolean isThrottled(PartitionFetchState partition) {
        return throttle.limited() && partition.partition().isThrottledFollower();
    }

    /** One that is throttled no more need not wait, nor make do with less. */
    void throttleChanged(PartitionKey key, PartitionFetchState partition) {
        if (isThrottled(partition)) {
            return;
        }
        if (partition.throttled()) {
            throttle.cancel(partition);
            release(key, partition);
        } else if (partition.pendingUpdate() != PartitionFetchState.PendingUpdate.START && partition.bytesMax() < fetchBytes) {
            partition.restart();
            fetchStream.scheduleUpdate(key);
        }
    }

    /** Whether it may be streamed now; if not, it waits in line. */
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

    /** How much the leader may send of it at once. */
    int bytesMax(PartitionFetchState partition) {
        int bytes = isThrottled(partition) ? (int) Math.min(fetchBytes, partition.credit()) : fetchBytes;
        partition.bytesMax(bytes);
        return bytes;
    }

    /** Counts what came; one that has caught up leaves its credit to others. */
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

    /** It is not fetched from this leader any more. */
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
