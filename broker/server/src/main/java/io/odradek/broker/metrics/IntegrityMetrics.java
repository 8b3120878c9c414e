package io.odradek.broker.metrics;

import io.odradek.broker.replica.integrity.IntegrityStats;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** Metrics for corrupt replicas and their repair. Thread-safe. */
public record IntegrityMetrics(IntegrityStats stats) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauge(
                "odradek_damaged_replicas",
                "Replicas that may lack acknowledged records, or refuse to follow their leader",
                stats.damaged().sum());
        metrics.counter(
                "odradek_log_corruptions",
                "Detections of missing or corrupt records",
                stats.detected().sum());
        metrics.counter(
                "odradek_log_repairs",
                "Corrupt ranges repaired in place from another replica",
                stats.repaired().sum());
        metrics.counter(
                "odradek_replica_rebuilds",
                "Corrupt replicas quarantined and copied again",
                stats.rebuilt().sum());
        metrics.counter(
                "odradek_quarantined_offsets",
                "Offsets truncated and quarantined after an unclean or unverified election",
                stats.quarantinedOffsets().sum());
        return metrics.snapshots();
    }
}
