package io.odradek.broker.metrics;

import io.odradek.broker.replica.store.RetainedLogIndex;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** Metrics for this broker's replicas of deleted topics. Thread-safe. */
public record DeletedTopicMetrics(RetainedLogIndex logs) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauge(
                "odradek_deleted_topic_bytes",
                "Disk space of the replicas that are retained for a restore",
                logs.totalBytes());
        metrics.gauge(
                "odradek_deleted_topic_replicas", "Replicas of deleted topics that are retained", logs.totalReplicas());
        metrics.counter(
                "odradek_deleted_topic_pressure_purges",
                "Retained replicas that were purged early for their disk space",
                logs.totalPurgedForSpace());
        return metrics.snapshots();
    }
}
