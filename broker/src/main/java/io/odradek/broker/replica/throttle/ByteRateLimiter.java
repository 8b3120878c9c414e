package io.odradek.broker.replica.throttle;

/**
 * How many bytes may pass: so many a second, and after a quiet time at most one window's worth at
 * once. Pure: time is an argument, in nanoseconds.
 *
 * <p>More may be taken than there is, since a batch cannot be halved; what was too much is made up
 * for before anything passes again, but nobody waits for longer than all windows last: even under
 * the smallest limit, and under 0, something moves.
 */
final class ByteRateLimiter {
    /** Bytes per second, where nothing is throttled. */
    static final long UNLIMITED = Long.MAX_VALUE;

    private static final double SECOND = 1e9;

    private final int windows;
    private final long windowNanos;
    private long bytesPerSecond = UNLIMITED;
    private double available;
    private long refilledAt;

    ByteRateLimiter(int windows, long windowNanos) {
        this.windows = windows;
        this.windowNanos = windowNanos;
    }

    /** What was left under the former limit stays, within the new one. */
    void limit(long newBytesPerSecond, long now) {
        if (bytesPerSecond == UNLIMITED) {
            available = 0;
        } else {
            refill(now);
        }
        bytesPerSecond = Math.max(1, newBytesPerSecond);
        refilledAt = now;
        available = Math.min(available, capacity());
    }

    private double capacity() {
        return Math.max(1, (double) bytesPerSecond * windowNanos / SECOND);
    }

    private void refill(long now) {
        available = Math.min(capacity(), available + (double) bytesPerSecond * (now - refilledAt) / SECOND);
        refilledAt = now;
    }

    /**
     * Whether so many may be taken now; of more than a window's worth, whether a window's is there.
     */
    boolean allows(long bytes, long now) {
        if (bytesPerSecond == UNLIMITED) {
            return true;
        }
        refill(now);
        return available >= Math.min((double) bytes, capacity());
    }

    void take(long bytes, long now) {
        if (bytesPerSecond != UNLIMITED) {
            refill(now);
            available = Math.max(available - bytes, -windows * capacity());
        }
    }

    /** After which time {@link #allows} will say yes. */
    long nanosUntil(long bytes, long now) {
        if (allows(bytes, now)) {
            return 0;
        }
        double missing = Math.min((double) bytes, capacity()) - available;
        return (long) Math.ceil(missing / bytesPerSecond * SECOND) + 1;
    }
}
