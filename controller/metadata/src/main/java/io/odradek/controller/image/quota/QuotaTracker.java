package io.odradek.controller.image.quota;

/** Tracks the usage of one quota by the clients that share it. Thread-safe. */
sealed interface QuotaTracker permits TokenBucket, SampledRate {

    /** The cap on the throttle time for a single burst: 1 hour. */
    double MAX_THROTTLE_NANOS = 3600e9;

    /** Records {@code amount} and returns the throttle time in nanoseconds. */
    long record(double amount, double perSecond, long nowNanos);

    /** Whether the state equals that of a new tracker. */
    boolean isIdle(long nowNanos);
}
