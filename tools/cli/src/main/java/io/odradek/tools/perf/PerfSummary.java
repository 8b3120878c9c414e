package io.odradek.tools.perf;

import java.util.Locale;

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
}
