package io.odradek.controller.image.quota;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A lock-free token bucket, stored as the time until which past usage consumes the quota. A client that was idle for
 * all sample windows can use their whole quota in one burst.
 */
final class TokenBucket implements QuotaTracker {
    private static final double NANOS = 1e9;

    private final long windowsNanos;
    private final AtomicLong until;

    /**
     * @param windowsNanos the total length of all sample windows
     */
    TokenBucket(long windowsNanos, long nowNanos) {
        this.windowsNanos = windowsNanos;
        this.until = new AtomicLong(nowNanos - windowsNanos);
    }

    @Override
    public long record(double amount, double perSecond, long nowNanos) {
        long costNanos = (long) Math.min(amount / perSecond * NANOS, MAX_THROTTLE_NANOS);
        long begin = nowNanos - windowsNanos;
        long after = until.updateAndGet(before -> (before - begin > 0 ? before : begin) + costNanos);
        return Math.max(0, after - nowNanos);
    }

    @Override
    public boolean isIdle(long nowNanos) {
        return until.get() - (nowNanos - windowsNanos) <= 0;
    }
}
