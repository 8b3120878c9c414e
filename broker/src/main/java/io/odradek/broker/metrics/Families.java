package io.odradek.broker.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The metrics of one scrape. Confined to it. */
final class Families {
    /** More of one metric are left out, the last ones first: nobody could read them, and every scrape would carry them. */
    static final int SERIES_MAX = 10_000;

    private final List<MetricSnapshot> all = new ArrayList<>();

    void gauge(String name, String help, long value) {
        gauges(name, help, Map.of(Labels.EMPTY, (double) value));
    }

    void counter(String name, String help, long value) {
        counters(name, help, Map.of(Labels.EMPTY, (double) value));
    }

    /** None where there are no values. */
    void gauges(String name, String help, Map<Labels, Double> values) {
        if (!values.isEmpty()) {
            List<GaugeDataPointSnapshot> points = values.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .limit(SERIES_MAX)
                    .map(value -> GaugeDataPointSnapshot.builder()
                            .labels(value.getKey())
                            .value(value.getValue())
                            .build())
                    .toList();
            all.add(new GaugeSnapshot(new MetricMetadata(name, help), points));
        }
    }

    /**
     * @param name without the {@code _total} that is shown
     */
    void counters(String name, String help, Map<Labels, Double> values) {
        List<CounterDataPointSnapshot> points = values.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .limit(SERIES_MAX)
                .map(value -> CounterDataPointSnapshot.builder()
                        .labels(value.getKey())
                        .value(value.getValue())
                        .build())
                .toList();
        all.add(new CounterSnapshot(new MetricMetadata(name, help), points));
    }

    /**
     * One histogram.
     *
     * @param counts of each class
     * @param sum of all that was measured
     */
    record Histogram(Labels labels, List<Long> counts, double sum) {}

    /**
     * @param bounds up to which each class goes
     */
    void histograms(String name, String help, List<Double> bounds, List<Histogram> values) {
        List<HistogramDataPointSnapshot> points = values.stream()
                .map(value -> HistogramDataPointSnapshot.builder()
                        .labels(value.labels)
                        .sum(value.sum)
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, value.counts))
                        .build())
                .toList();
        all.add(new HistogramSnapshot(new MetricMetadata(name, help), points));
    }

    MetricSnapshots snapshots() {
        return new MetricSnapshots(all);
    }
}
