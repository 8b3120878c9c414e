package io.odradek.tools.perf;

import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/** The throughput and latency percentiles of a whole producer run, or of its steady state. Not thread-safe. */
final class PerfSummary {
    private final ThroughputCounter counter;
    private final PerfLatencyHistogram latencies = new PerfLatencyHistogram();

    PerfSummary(long startMs) {
        counter = new ThroughputCounter(startMs);
    }

    void add(long size, long latencyMs) {
        counter.add(size, latencyMs);
        latencies.add(latencyMs);
    }

    long records() {
        return counter.records();
    }

    /**
     * The summary line.
     *
     * @param kind a qualifier of "records" with a trailing space, or empty
     */
    String line(String kind, long nowMs) {
        return String.format(
                Locale.ROOT,
                "%d %srecords sent, %f records/sec (%.2f MB/sec), %.2f ms avg latency, %.2f ms max latency, %d ms 50th, %d ms 95th, %d ms 99th, %d ms 99.9th.",
                counter.records(),
                kind,
                counter.recordsPerSecond(nowMs),
                counter.megabytesPerSecond(nowMs),
                counter.averageMs(),
                counter.maxMs(),
                latencies.percentileMs(0.5),
                latencies.percentileMs(0.95),
                latencies.percentileMs(0.99),
                latencies.percentileMs(0.999));
    }

    /**
     * A fixed-size latency histogram in milliseconds: exact below 32 s, and accurate to 1 part in 16,384 above. Not
     * thread-safe.
     */
    static final class PerfLatencyHistogram {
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
}
