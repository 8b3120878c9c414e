package io.odradek.broker.share;

/**
 * The backoff between retries of one share partition operation: one eighth of the time waited so far, from 5 ms to 1 s.
 * It starts short because a failover takes a fraction of a second.
 */
final class ShareRetryBackoff {
    private static final long MIN_MS = 5;
    private static final long MAX_MS = 1_000;

    private long waitedMs;

    long nextMs() {
        long delayMs = Math.clamp(waitedMs / 8, MIN_MS, MAX_MS);
        waitedMs += delayMs;
        return delayMs;
    }

    /** The total backoff since the last success. */
    long waitedMs() {
        return waitedMs;
    }

    void reset() {
        waitedMs = 0;
    }
}
