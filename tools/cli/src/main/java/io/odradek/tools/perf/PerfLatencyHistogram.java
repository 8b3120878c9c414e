package io.odradek.tools.perf;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * A fixed-size latency histogram in milliseconds: exact below 32 s, and accurate to 1 part in 16,384 above. Not
 * thread-safe.
 */
final class PerfLatencyHistogram {
    private static final int SIGNIFICANT_DIGITS = 4;

    private final Histogram histogram = new Histogram(Integer.MAX_VALUE, SIGNIFICANT_DIGITS);

    void add(long latencyMs) {
        histogram.recordValue(Math.clamp(latencyMs, 0, Integer.MAX_VALUE));
    }

    /**
     * The latency at a quantile from 0 to 1; 0 if there are no samples. Between two samples it returns the higher, as
     * Apache Kafka's tools do; {@link Histogram#getValueAtPercentile} returns the lower.
     */
    int percentileMs(double quantile) {
        long count = histogram.getTotalCount();
        long rank = Math.min((long) (quantile * count), count - 1);
        for (HistogramIterationValue bucket : histogram.recordedValues()) {
            if (bucket.getTotalCountToThisValue() > rank) {
                return (int) histogram.lowestEquivalentValue(bucket.getValueIteratedTo());
            }
        }
        return 0;
    }
}
