package io.odradek.broker.replica.follow;

import io.odradek.common.retry.Backoff;
import io.odradek.wire.api.ErrorCode;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a follower's backoff by the fetch error, for one partition in one leader epoch. Confined to its event loop.
 */
final class ReplicaFetchBackoff {
    private static final long UNKNOWN_EPOCH_FIRST_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private @Nullable Backoff unknownEpoch;

    /** @param backoffNanos {@code replica.fetch.backoff.ms}, which does not change at run time */
    long nanosAfter(ErrorCode error, long backoffNanos) {
        if (error != ErrorCode.UNKNOWN_LEADER_EPOCH) {
            return backoffNanos;
        }
        // This broker learned of the election before the leader, which soon will. Retry quickly, because producers wait
        // for both.
        if (unknownEpoch == null) {
            unknownEpoch = Backoff.exponential(UNKNOWN_EPOCH_FIRST_NANOS, backoffNanos);
        }
        return unknownEpoch.next();
    }
}
