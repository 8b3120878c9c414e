package io.odradek.broker.replica.throttle;

/**
 * A token bucket for bytes: it refills at the limit per second and holds at most one window's worth. Pure: time is an
 * argument, in nanoseconds.
 *
 * <p>More may be taken than is available, because a batch cannot be split. The debt is repaid before anything else
 * passes, but is capped at the length of all windows, so that replication makes progress under any limit, even 0.
 */
final class ByteRateLimiter {
    /** The limit that disables throttling. */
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

    /** The bytes available under the previous limit are kept, up to the new capacity. */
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

    /** Whether this many bytes may be taken now. A request for more than a window's worth needs only a full bucket. */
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

    /** The time until {@link #allows} returns true. */
    long nanosUntil(long bytes, long now) {
        if (allows(bytes, now)) {
            return 0;
        }
        double missing = Math.min((double) bytes, capacity()) - available;
        return (long) Math.ceil(missing / bytesPerSecond * SECOND) + 1;
    }
}
