package io.odradek.common.id;

/**
 * Chooses where a counter continues after its newest values were lost, although clients may still remember them. The
 * values are divided into ranges, and each loss begins a new epoch with a range that no earlier epoch has reached.
 * Stateless.
 */
public final class UnusedRange {

    private UnusedRange() {}

    /**
     * Returns a multiple of {@code size} that is at least half a range above {@code highest}. Two epochs that continue
     * from the same surviving state get different ranges.
     *
     * @param highest the highest surviving value
     * @param survivingEpoch the epoch in which that state was written
     */
    public static long start(long highest, long size, int survivingEpoch, int epoch) {
        long nearest = highest / size + (highest % size < size / 2 ? 0 : 1);
        return Math.multiplyExact(size, Math.max(epoch, nearest + Math.max(1, epoch - survivingEpoch)));
    }
}
