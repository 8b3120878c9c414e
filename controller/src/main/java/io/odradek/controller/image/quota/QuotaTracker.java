package io.odradek.controller.image.quota;

/** What those who share a limit have taken of it. Thread-safe. */
sealed interface QuotaTracker permits TokenBucket, SampledRate {

    /** Nobody waits longer for what he took at once. */
    double MAX_THROTTLE_NANOS = 3600e9;

    /** Takes {@code amount}, and returns how long to wait for the next, in nanoseconds. */
    long record(double amount, double perSecond, long nowNanos);

    /** Whether it is as one that begins now. */
    boolean isIdle(long nowNanos);
}
