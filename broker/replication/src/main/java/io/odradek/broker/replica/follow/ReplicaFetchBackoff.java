package io.odradek.broker.replica.follow;

import io.odradek.wire.api.ErrorCode;
import java.util.concurrent.TimeUnit;

/** A follower's backoff after fetch errors, for one partition in one leader epoch. Confined to its event loop. */
final class ReplicaFetchBackoff {

    private long unknownEpochBackoffNanos = TimeUnit.MILLISECONDS.toNanos(1);

    long nanosAfter(ErrorCode error, long backoffNanos) {
        if (error != ErrorCode.UNKNOWN_LEADER_EPOCH) {
            return backoffNanos;
        }
        // This broker learned of the election before the leader, which soon will. Retry quickly, because producers wait
        // for both.
        unknownEpochBackoffNanos = Math.min(2 * unknownEpochBackoffNanos, backoffNanos);
        return unknownEpochBackoffNanos;
    }
}
