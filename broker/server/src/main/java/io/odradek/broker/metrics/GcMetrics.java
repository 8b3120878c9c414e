package io.odradek.broker.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.lang.management.ManagementFactory;

/** Metrics for the count and duration of garbage collections. Thread-safe. */
public final class GcMetrics implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        return MetricSnapshots.of(new SummarySnapshot(
                new MetricMetadata("jvm_gc_collection_seconds", "Time spent in garbage collection"),
                ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .map(collector -> SummaryDataPointSnapshot.builder()
                                .labels(Labels.of("gc", collector.getName()))
                                .count(collector.getCollectionCount())
                                .sum(collector.getCollectionTime() / 1e3)
                                .build())
                        .toList()));
    }
}
