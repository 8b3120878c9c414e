package io.odradek.broker.metrics;

import io.odradek.broker.net.LatencyHistogram;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Builds the metric families of one scrape. Confined to that scrape. */
final class MetricsBuilder {
    /**
     * The limit of series per metric; those that sort last are dropped. More would be unusable and would inflate every
     * scrape.
     */
    static final int MAX_SERIES = 10_000;

    private final List<MetricSnapshot> all = new ArrayList<>();

    void gauge(String name, String help, long value) {
        gauges(name, help, Map.of(Labels.EMPTY, (double) value));
    }

    void counter(String name, String help, long value) {
        counters(name, help, Map.of(Labels.EMPTY, (double) value));
    }

    /** Adds nothing if there are no values. */
    void gauges(String name, String help, Map<Labels, Double> values) {
        gauges(name, help, values, MAX_SERIES);
    }

    void gauges(String name, String help, Map<Labels, Double> values, int maxSeries) {
        if (!values.isEmpty()) {
            List<GaugeDataPointSnapshot> points = values.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .limit(maxSeries)
                    .map(value -> GaugeDataPointSnapshot.builder()
                            .labels(value.getKey())
                            .value(value.getValue())
                            .build())
                    .toList();
            all.add(new GaugeSnapshot(new MetricMetadata(name, help), points));
        }
    }

    /** Exposes a non-numeric value in the label {@code text}. */
    void text(String name, String help, Labels labels, String text) {
        gauges(name, help, Map.of(labels.add("text", text), 1.0));
    }

    /** Adds a histogram in seconds, and gauges for its minimum, maximum and standard deviation. */
    void durations(String name, String help, Map<Labels, LatencyHistogram.Summary> values) {
        histograms(
                name,
                help,
                LatencyHistogram.bounds(),
                values.entrySet().stream()
                        .map(each -> new Histogram(
                                each.getKey(),
                                each.getValue().counts(),
                                each.getValue().sum()))
                        .toList());
        gauges(name + "_min", help, mapValues(values, LatencyHistogram.Summary::min));
        gauges(name + "_max", help, mapValues(values, LatencyHistogram.Summary::max));
        gauges(name + "_stddev", help, mapValues(values, LatencyHistogram.Summary::deviation));
    }

    /** Maps each value to a number, preserving order. */
    static <T> Map<Labels, Double> mapValues(Map<Labels, T> sources, ToDoubleFunction<T> number) {
        Map<Labels, Double> values = LinkedHashMap.newLinkedHashMap(sources.size());
        sources.forEach((labels, source) -> values.put(labels, number.applyAsDouble(source)));
        return values;
    }

    /**
     * @param name without the {@code _total} suffix, which is added on export
     */
    void counters(String name, String help, Map<Labels, Double> values) {
        List<CounterDataPointSnapshot> points = values.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .limit(MAX_SERIES)
                .map(value -> CounterDataPointSnapshot.builder()
                        .labels(value.getKey())
                        .value(value.getValue())
                        .build())
                .toList();
        all.add(new CounterSnapshot(new MetricMetadata(name, help), points));
    }

    /**
     * One histogram series.
     *
     * @param counts the count of each bucket
     * @param sum the sum of all observed values
     */
    record Histogram(Labels labels, List<Long> counts, double sum) {}

    /**
     * @param bounds the upper bound of each bucket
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
