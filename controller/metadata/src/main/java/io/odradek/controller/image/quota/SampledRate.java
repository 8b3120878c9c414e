package io.odradek.controller.image.quota;

import java.util.Arrays;

/**
 * Measures a byte rate or request time as Apache Kafka does: over the most recent sample windows, counting windows
 * before the first use as empty. Thread-safe (synchronized).
 */
final class SampledRate implements QuotaTracker {
    private final double[] samples;
    private final long windowNanos;
    private final long beginNanos;

    /** Index of the newest window, starting at 0. */
    private long newest;

    SampledRate(int count, long windowNanos, long nowNanos) {
        this.samples = new double[count];
        this.windowNanos = windowNanos;
        this.beginNanos = nowNanos;
    }

    @Override
    public synchronized long record(double amount, double perSecond, long nowNanos) {
        moveTo(nowNanos);
        samples[(int) (newest % samples.length)] += amount;
        double total = Arrays.stream(samples).sum();
        long elapsed = Math.max(0, nowNanos - beginNanos) - oldest() * windowNanos;
        long missing = Math.max(0, samples.length - 1 - elapsed / windowNanos);
        double wait = total / perSecond * 1e9 - elapsed - missing * windowNanos;
        return (long) Math.clamp(wait, 0, MAX_THROTTLE_NANOS);
    }

    /** Advances to the current window and clears expired ones. */
    private void moveTo(long nowNanos) {
        long current = Math.max(newest, (nowNanos - beginNanos) / windowNanos);
        if (current - newest >= samples.length) {
            Arrays.fill(samples, 0);
            newest = current;
        }
        while (newest < current) {
            newest++;
            samples[(int) (newest % samples.length)] = 0;
        }
    }

    /** The oldest unexpired window with any usage. */
    private long oldest() {
        long oldest = Math.max(0, newest - samples.length + 1);
        while (oldest < newest && samples[(int) (oldest % samples.length)] == 0) {
            oldest++;
        }
        return oldest;
    }

    @Override
    public synchronized boolean isIdle(long nowNanos) {
        moveTo(nowNanos);
        return Arrays.stream(samples).sum() == 0;
    }
}
