package io.odradek.tools.perf;

import java.util.concurrent.TimeUnit;

/**
 * Paces the producer performance test to a target rate. Pure.
 *
 * @param perSecond negative for no limit
 */
record ThroughputThrottler(double perSecond) {
    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    /** Shorter sleeps overshoot, so those records are sent slightly early instead. */
    private static final long MIN_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long to wait before the next record, given the records sent and the time elapsed. */
    long waitNanos(long sent, long elapsedNanos) {
        if (perSecond < 0) {
            return 0;
        }
        double ahead = sent * NANOS_PER_SECOND / perSecond - elapsedNanos;
        return ahead < MIN_SLEEP_NANOS ? 0 : (long) ahead;
    }
}
