package io.odradek.log.journal;

import java.util.Arrays;

/**
 * Decides from their durations whether the writes of a {@link Journal} should overlap. With one write at a time, an
 * append waits for the write in flight and then for its own. Overlapping removes the first wait, at the cost of more
 * writes. That pays only if a write is slow and the device serves several at once, as a cloud volume does. Thread-safe.
 */
public final class JournalOverlap {
    /** The most writes of one journal, and the most flushes of one log, that are in flight at once. */
    public static final int MAX_WRITES = 4;

    /** A device is slow if no recent write was faster. A busy CPU delays only some writes. */
    static final long SLOW_NANOS = 750_000;

    static final int SAMPLES = 16;

    /** After overlapping has made the writes slower, it is tried again after this many periods of samples. */
    static final int BACKOFF_PERIODS = 128;

    private final Period alone = new Period();
    private final Period overlapped = new Period();
    private long aloneNanos;
    private int backoff;

    /** 0 while writes must not overlap. */
    private volatile long spacingNanos;

    private static final class Period {
        private final long[] nanos = new long[SAMPLES];
        private int count;

        /** Returns whether this sample completes the period. */
        boolean add(long sample) {
            nanos[count] = sample;
            count = (count + 1) % SAMPLES;
            if (count == 0) {
                Arrays.sort(nanos);
            }
            return count == 0;
        }

        boolean isSlow() {
            return nanos[0] >= SLOW_NANOS;
        }

        long median() {
            return nanos[SAMPLES / 2];
        }
    }

    JournalOverlap() {}

    public boolean isEnabled() {
        return spacingNanos > 0;
    }

    /** The interval that spreads overlapping writes evenly; 0 unless {@link #isEnabled}. */
    public long spacingNanos() {
        return spacingNanos;
    }

    /** @param concurrent whether another write was in flight when this one began */
    public synchronized void onWritten(long nanos, boolean concurrent) {
        if (!concurrent && alone.add(nanos)) {
            aloneNanos = alone.median();
            backoff = Math.max(0, backoff - 1);
            spacingNanos = alone.isSlow() && backoff == 0 ? aloneNanos / MAX_WRITES : 0;
        } else if (concurrent && overlapped.add(nanos)) {
            if (overlapped.median() > aloneNanos * 3 / 2) {
                // The writes queue in the device, or it limits their rate.
                backoff = BACKOFF_PERIODS;
            }
            spacingNanos = isEnabled() && overlapped.isSlow() && backoff == 0 ? overlapped.median() / MAX_WRITES : 0;
        }
    }
}
