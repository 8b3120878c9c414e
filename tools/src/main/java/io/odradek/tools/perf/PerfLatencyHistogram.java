package io.odradek.tools.perf;

/**
 * How many records took how many milliseconds, in the same memory however many there are: exact
 * below 16 s, to one part in 8,192 above. Confined to its caller.
 */
final class PerfLatencyHistogram {
    private static final int EXACT_BITS = 14;

    /** Above the exact ones, every doubling of the latency has as many places. */
    private static final int BUCKETS_PER_DOUBLING = 1 << (EXACT_BITS - 1);

    private final long[] counts = new long[bucket(Integer.MAX_VALUE) + 1];
    private long count;

    void add(long latencyMs) {
        counts[bucket(Math.clamp(latencyMs, 0, Integer.MAX_VALUE))]++;
        count++;
    }

    /**
     * What a part of the records, from 0 to 1, was at most as slow as; 0 without any record.
     * Between two records it is the slower one.
     */
    int percentileMs(double quantile) {
        long rank = Math.min((long) (quantile * count), count - 1);
        int bucket = 0;
        for (long seen = counts[0]; seen <= rank; seen += counts[bucket]) {
            bucket++;
        }
        return latencyMs(bucket);
    }

    private static int bucket(int latencyMs) {
        if (latencyMs < 2 * BUCKETS_PER_DOUBLING) {
            return latencyMs;
        }
        int shift = Integer.SIZE - Integer.numberOfLeadingZeros(latencyMs) - EXACT_BITS;
        return shift * BUCKETS_PER_DOUBLING + (latencyMs >>> shift);
    }

    private static int latencyMs(int bucket) {
        if (bucket < 2 * BUCKETS_PER_DOUBLING) {
            return bucket;
        }
        int shift = bucket / BUCKETS_PER_DOUBLING - 1;
        return (bucket - shift * BUCKETS_PER_DOUBLING) << shift;
    }
}
