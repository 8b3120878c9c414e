package io.odradek.broker.net;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.IntStream;

/**
 * A latency histogram with buckets fine enough for percentiles. Thread-safe; a reader may see the latest sample only
 * partially applied.
 *
 * <p>No shipped library can replace it without changing the exported values. Apache Kafka's histogram MBeans need the
 * minimum, maximum and standard deviation, which neither Prometheus's histogram nor Micrometer's timer provides in full.
 * HdrHistogram does, but it rounds them, and its buckets cannot have the bounds that {@code odradek_fsync_seconds}
 * exports.
 */
public final class LatencyHistogram {
    /** Bucket bounds: zero, then 1/64 ms to 65 s with two buckets per doubling. A final bucket holds the rest. */
    private static final long[] BOUNDS_NANOS = IntStream.rangeClosed(0, 45)
            .mapToLong(i -> i == 0 ? 0 : Math.round(15_625 * Math.pow(2, (i - 1) / 2.0)))
            .toArray();

    private final AtomicLongArray buckets = new AtomicLongArray(BOUNDS_NANOS.length + 1);
    private final DoubleAdder sum = new DoubleAdder();
    private final DoubleAdder squares = new DoubleAdder();
    private final LongAccumulator min = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private final LongAccumulator max = new LongAccumulator(Math::max, 0);

    /** All times are in seconds, and zero if there are no samples. */
    public record Summary(List<Long> counts, long count, double sum, double min, double max, double deviation) {}

    public void add(long nanos) {
        min.accumulate(nanos);
        max.accumulate(nanos);
        sum.add((double) nanos);
        squares.add((double) nanos * nanos);
        int found = Arrays.binarySearch(BOUNDS_NANOS, nanos);
        buckets.incrementAndGet(found < 0 ? -found - 1 : found);
    }

    /** Returns the upper bound of each bucket in seconds; the last is infinite. */
    public static List<Double> bounds() {
        return IntStream.rangeClosed(0, BOUNDS_NANOS.length)
                .mapToObj(i -> i < BOUNDS_NANOS.length ? BOUNDS_NANOS[i] / 1e9 : Double.POSITIVE_INFINITY)
                .toList();
    }

    /** Merges the given histograms into one summary. */
    public static Summary summary(List<LatencyHistogram> parts) {
        long[] counts = new long[BOUNDS_NANOS.length + 1];
        double sum = 0;
        double squares = 0;
        long min = Long.MAX_VALUE;
        long max = 0;
        for (LatencyHistogram part : parts) {
            Arrays.setAll(counts, i -> counts[i] + part.buckets.get(i));
            sum += part.sum.sum();
            squares += part.squares.sum();
            min = Math.min(min, part.min.get());
            max = Math.max(max, part.max.get());
        }
        long count = Arrays.stream(counts).sum();
        double variance = count < 2 ? 0 : Math.max(0, squares - sum * sum / count) / (count - 1);
        return new Summary(
                Arrays.stream(counts).boxed().toList(),
                count,
                sum / 1e9,
                Math.min(min, max) / 1e9,
                max / 1e9,
                Math.sqrt(variance) / 1e9);
    }
}
