package io.odradek.broker.mirror.fetch;

import java.util.concurrent.atomic.AtomicLong;

/** Paces the fetches of one mirror on all event loops of a broker. Thread-safe. */
public final class FetchThrottle {
    private static final long NONE = Long.MIN_VALUE;

    private final AtomicLong paidUntil = new AtomicLong(NONE);

    /** Charges fetched bytes, and returns how many nanoseconds the next fetch must wait. */
    long charge(long bytes, long bytesPerSecond, long nowNanos) {
        if (bytesPerSecond == 0) {
            paidUntil.set(NONE);
            return 0;
        }
        long cost = (long) (bytes * 1e9 / bytesPerSecond);
        return paidUntil.updateAndGet(until -> (until == NONE || until - nowNanos < 0 ? nowNanos : until) + cost)
                - nowNanos;
    }
}
