package io.odradek.benchmarks.load;

/**
 * A schedule that alternates two variants in short slices, in the order 0, 1, 1, 0, so that a drift of the machine affects
 * both alike. It uses the wall clock, so several processes can follow it.
 *
 * @param startMs when the first slice begins
 * @param slices how many are measured, after two warm-up slices of each variant; even
 */
public record Alternation(long startMs, int slices) {
    private static final int WARM_UP_SLICES = 4;
    private static final int SLICE_MS = 3_000;

    /** The start of a slice is not measured, because the other variant's background work may still run. */
    private static final int SETTLE_MS = 500;

    /** For the start of a load generator's JVM. */
    private static final int LEAD_MS = 2_000;

    /** Returns a schedule that begins soon, and measures each variant for at least this long. */
    public static Alternation measuring(int seconds) {
        return new Alternation(
                System.currentTimeMillis() + LEAD_MS, 2 * Math.ceilDiv(seconds * 1_000, SLICE_MS - SETTLE_MS));
    }

    long endMs() {
        return startMs + (long) (WARM_UP_SLICES + slices) * SLICE_MS;
    }

    int variantAt(long timeMs) {
        return (int) ((sliceAt(timeMs) + 1) / 2 % 2);
    }

    boolean isMeasuredAt(long timeMs) {
        return sliceAt(timeMs) >= WARM_UP_SLICES && (timeMs - startMs) % SLICE_MS >= SETTLE_MS;
    }

    private long sliceAt(long timeMs) {
        return Math.max(0, timeMs - startMs) / SLICE_MS;
    }
}
