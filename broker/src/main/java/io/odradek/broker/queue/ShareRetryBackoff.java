package io.odradek.broker.queue;

/** The pauses between attempts at one thing: short at first, for a failover takes a fraction of a second. */
final class ShareRetryBackoff {
    private static final long MIN_MS = 5;
    private static final long MAX_MS = 1_000;

    private long waitedMs;

    long nextMs() {
        long delayMs = Math.clamp(waitedMs / 8, MIN_MS, MAX_MS);
        waitedMs += delayMs;
        return delayMs;
    }

    /** How long all pauses since the last success were. */
    long waitedMs() {
        return waitedMs;
    }

    void reset() {
        waitedMs = 0;
    }
}
