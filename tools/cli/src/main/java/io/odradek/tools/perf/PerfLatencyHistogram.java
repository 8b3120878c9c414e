package io.odradek.tools.perf;

/**
 * A fixed-size latency histogram in milliseconds: exact below 16 s, and accurate to 1 part in 8,192 above. Not
 * thread-safe.
 */
final class PerfLatencyHistogram {
    private static final int EXACT_BITS = 14;

    /** Above the exact range, each doubling of the latency has this many buckets. */
    private static final int BUCKETS_PER_DOUBLING = 1 << (EXACT_BITS - 1);

    private final long[] counts = new long[bucket(Integer.MAX_VALUE) + 1];
    private long count;

    void add(long latencyMs) {
        counts[bucket(Math.clamp(latencyMs, 0, Integer.MAX_VALUE))]++;
        count++;
    }

    /** The latency at a quantile from 0 to 1; 0 if there are no samples. Between two samples it returns the higher. */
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
