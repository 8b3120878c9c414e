package io.odradek.broker.jmx;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates percentiles over roughly the last minute, in milliseconds, from the buckets of a histogram in seconds.
 * Confined to one thread.
 *
 * <p>It works on the bucket counts of successive snapshots, so percentiles add no work to the request path. The sliding
 * percentiles of Micrometer and of the Prometheus client would have to record every request a second time.
 */
final class PercentileAttributes implements AttributeReader {
    private static final Map<String, Double> QUANTILES = Map.of(
            "50thPercentile",
            0.5,
            "75thPercentile",
            0.75,
            "95thPercentile",
            0.95,
            "98thPercentile",
            0.98,
            "99thPercentile",
            0.99,
            "999thPercentile",
            0.999);

    private final List<MeterRates> bucketRates = new ArrayList<>();

    @Override
    public Map<String, Object> of(DataPointSnapshot point, double seconds) {
        var histogram = (HistogramDataPointSnapshot) point;
        ClassicHistogramBuckets buckets = histogram.getClassicBuckets();
        for (int i = 0; i < buckets.size(); i++) {
            if (i == bucketRates.size()) {
                bucketRates.add(new MeterRates());
            }
            bucketRates.get(i).advance((double) buckets.getCount(i), seconds);
        }
        Map<String, Object> attributes = new HashMap<>(Map.of(
                "Count", histogram.getCount(), "Mean", histogram.getSum() * 1e3 / Math.max(1, histogram.getCount())));
        QUANTILES.forEach((name, quantile) -> attributes.put(name, percentile(buckets, quantile) * 1e3));
        return attributes;
    }

    /**
     * Clamps the percentiles to the minimum and maximum, because interpolation within a bucket can exceed the measured
     * range.
     */
    static void clamp(Map<String, Object> attributes) {
        if (attributes.get("Min") instanceof Double min && attributes.get("Max") instanceof Double max) {
            QUANTILES
                    .keySet()
                    .forEach(name ->
                            attributes.computeIfPresent(name, (_, value) -> Math.clamp((Double) value, min, max)));
        }
    }

    private double percentile(ClassicHistogramBuckets buckets, double quantile) {
        double remaining = quantile
                * bucketRates.stream().mapToDouble(MeterRates::oneMinuteRate).sum();
        double lower = 0;
        // The last bucket is unbounded, so its lower bound is used.
        for (int i = 0; i < bucketRates.size() - 1 && remaining > 0; i++) {
            double rate = bucketRates.get(i).oneMinuteRate();
            if (remaining <= rate) {
                return lower + (buckets.getUpperBound(i) - lower) * remaining / rate;
            }
            remaining -= rate;
            lower = buckets.getUpperBound(i);
        }
        return lower;
    }
}
