package io.odradek.tools.perf;

import java.util.concurrent.TimeUnit;

/**
 * How many records may have been sent by when. Pure.
 *
 * @param perSecond negative for as many as possible
 */
record ThroughputThrottler(double perSecond) {
    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    /** Shorter sleeps take longer than they should; such records go out a little early. */
    private static final long MIN_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long the next record has to wait when so many were sent in so much time. */
    long waitNanos(long sent, long elapsedNanos) {
        if (perSecond < 0) {
            return 0;
        }
        double ahead = sent * NANOS_PER_SECOND / perSecond - elapsedNanos;
        return ahead < MIN_SLEEP_NANOS ? 0 : (long) ahead;
    }
}
