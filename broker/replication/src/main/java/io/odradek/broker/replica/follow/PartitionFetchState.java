package io.odradek.broker.replica.follow;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.common.retry.Backoff;
import io.odradek.wire.api.ErrorCode;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A replica fetcher's state for one partition. Confined to its event loop. */
final class PartitionFetchState {
    /** What the next fetch request must say about the partition. */
    enum PendingUpdate {
        NOTHING,
        /** The log end offset and the fsynced offset; the stream continues. */
        PROGRESS,
        /** The fetch position: the leader checks for divergence and starts streaming from there. */
        START
    }

    private final HostedPartition partition;
    private final int leaderEpoch;
    private final ReplicaFetchBackoff backoff = new ReplicaFetchBackoff();
    private PendingUpdate pendingUpdate = PendingUpdate.START;
    private long startUpdate = Long.MAX_VALUE;
    private boolean paused;
    private boolean throttled;
    private long credit;
    private int bytesMax;

    PartitionFetchState(HostedPartition partition, int leaderEpoch) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
    }

    HostedPartition partition() {
        return partition;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    PendingUpdate pendingUpdate() {
        return pendingUpdate;
    }

    void onUpdateSent(long update) {
        if (pendingUpdate == PendingUpdate.START) {
            startUpdate = update;
        }
        pendingUpdate = PendingUpdate.NOTHING;
    }

    /** Whether a response that follows the fetcher's {@code update} belongs to the stream since its last restart. */
    boolean accepts(long update) {
        return !paused && pendingUpdate != PendingUpdate.START && update >= startUpdate;
    }

    void markProgress() {
        if (pendingUpdate == PendingUpdate.NOTHING) {
            pendingUpdate = PendingUpdate.PROGRESS;
        }
    }

    void restart() {
        pendingUpdate = PendingUpdate.START;
        startUpdate = Long.MAX_VALUE;
    }

    /** Whether it is waiting for the follower replication quota. The leader must send no more until then. */
    boolean throttled() {
        return throttled;
    }

    void throttle() {
        throttled = true;
    }

    void unthrottle() {
        throttled = false;
    }

    /** The maximum bytes of this partition that the leader may send in one response. */
    int bytesMax() {
        return bytesMax;
    }

    void bytesMax(int bytes) {
        bytesMax = bytes;
    }

    /** The bytes of quota reserved for it; negative if it received more. */
    long credit() {
        return credit;
    }

    void credit(long bytes) {
        credit = bytes;
    }

    ReplicaFetchBackoff backoff() {
        return backoff;
    }

    boolean paused() {
        return paused;
    }

    void pause() {
        paused = true;
        restart();
    }

    void resume() {
        paused = false;
    }

    /**
     * Chooses a follower's backoff by the fetch error, for one partition in one leader epoch. Confined to its event loop.
     */
    static final class ReplicaFetchBackoff {
        private static final long UNKNOWN_EPOCH_FIRST_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

        private @Nullable Backoff unknownEpoch;

        /** @param backoffNanos {@code replica.fetch.backoff.ms}, which does not change at run time */
        long nanosAfter(ErrorCode error, long backoffNanos) {
            if (error != ErrorCode.UNKNOWN_LEADER_EPOCH) {
                return backoffNanos;
            }
            // This broker learned of the election before the leader, which soon will. Retry quickly, because producers
            // wait
            // for both.
            if (unknownEpoch == null) {
                unknownEpoch = Backoff.exponential(UNKNOWN_EPOCH_FIRST_NANOS, backoffNanos);
            }
            return unknownEpoch.next();
        }
    }
}
