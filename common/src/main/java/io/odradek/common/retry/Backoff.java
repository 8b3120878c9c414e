package io.odradek.common.retry;

/**
 * The growing delays between the retries of one operation. Delays are in the unit of the bounds that the caller passes,
 * and have no jitter, so that simulations stay deterministic. Confined to its owner.
 */
public final class Backoff {
    private static final int PROPORTIONAL_DIVISOR = 8;

    private final boolean exponential;
    private final long first;
    private final long max;
    private long delay;
    private long total;

    private Backoff(boolean exponential, long first, long max) {
        this.exponential = exponential;
        this.first = Math.min(first, max);
        this.max = max;
        this.delay = this.first;
    }

    /** Starts at {@code first} and doubles. No delay exceeds {@code max}, not even the first. */
    public static Backoff exponential(long first, long max) {
        return new Backoff(true, first, max);
    }

    /**
     * Each delay is one eighth of the time waited so far, within the bounds. It takes more attempts than exponential
     * backoff, but notices a recovery soon after it happens.
     */
    public static Backoff proportional(long min, long max) {
        return new Backoff(false, min, max);
    }

    /** Returns the delay before the next attempt, and advances to the one after it. */
    public long next() {
        long current = delay;
        total += current;
        delay = Math.clamp(exponential ? 2 * current : total / PROPORTIONAL_DIVISOR, first, max);
        return current;
    }

    /** The delay that {@link #next} will return. */
    public long peek() {
        return delay;
    }

    /** The sum of the delays since the last {@link #reset}. */
    public long total() {
        return total;
    }

    /** Starts over, after a success. */
    public void reset() {
        delay = first;
        total = 0;
    }
}
