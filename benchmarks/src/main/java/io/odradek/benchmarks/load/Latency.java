package io.odradek.benchmarks.load;

import org.HdrHistogram.Histogram;

/** Latency percentiles, in milliseconds. */
public record Latency(double p50Ms, double p99Ms, double p999Ms) {
    private static final double NANOS_PER_MS = 1e6;

    static Latency ofNanos(Histogram nanos) {
        return new Latency(
                nanos.getValueAtPercentile(50) / NANOS_PER_MS,
                nanos.getValueAtPercentile(99) / NANOS_PER_MS,
                nanos.getValueAtPercentile(99.9) / NANOS_PER_MS);
    }
}
