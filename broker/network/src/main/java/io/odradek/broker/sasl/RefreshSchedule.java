package io.odradek.broker.sasl;

/**
 * Determines when a Kerberos ticket or OAuth token is refreshed.
 *
 * @param factor the fraction of its lifetime after which it is refreshed
 * @param jitter the largest random addition to {@code factor}
 * @param minMs the shortest delay
 * @param bufferMs the shortest time left before it expires; this and {@code minMs} apply only if both fit
 * @param maxMs the longest delay
 */
public record RefreshSchedule(double factor, double jitter, long minMs, long bufferMs, long maxMs) {
    /** Keeps a source that returns expired credentials from being polled in a tight loop. */
    static final long FLOOR_MS = 500;

    /** Leaves time for a retry where factor and jitter add up to the whole lifetime. */
    private static final double FRACTION_MAX = 0.95;

    /** @param random from 0 to 1 */
    long delayMs(long remainingMs, double random) {
        long delay = (long) (remainingMs * Math.min(FRACTION_MAX, factor + jitter * random));
        if (minMs < remainingMs - bufferMs) {
            delay = Math.clamp(delay, minMs, remainingMs - bufferMs);
        }
        return Math.max(FLOOR_MS, Math.min(delay, maxMs));
    }
}
