package io.odradek.broker.metrics;

import io.odradek.broker.share.SharePartitionStats;
import io.odradek.broker.share.rules.Acknowledgement;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** Metrics for the share partitions that this broker leads (KIP-1103). Thread-safe. */
public record ShareGroupMetrics(SharePartitionStats stats) implements MultiCollector {
    private static final String PREFIX = "kafka_server_share_";

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauge(PREFIX + "sessions", "Share sessions on this broker", stats.sessions.get());
        metrics.gauge(
                PREFIX + "partitions",
                "Share partitions on this broker, one per group and partition",
                stats.partitions.get());
        metrics.gauge(PREFIX + "locked_records", "Records currently acquired by share consumers", stats.locked.get());
        metrics.gauge(
                PREFIX + "delayed_records", "Records that are withheld until their delivery.time", stats.delayed.get());
        metrics.gauge(
                PREFIX + "standby_records",
                "Delayed records that this broker tracks as a standby follower",
                stats.standbyDelayed.get());
        metrics.gauge(
                PREFIX + "pending_dead_letters",
                "Dead-letter records waiting to be written",
                stats.pendingDeadLetters.get());
        metrics.counter(PREFIX + "acquired_records", "Records delivered to share consumers", stats.acquired.sum());
        metrics.counter(
                PREFIX + "accepted_records",
                "Records accepted by share consumers",
                stats.acknowledged(Acknowledgement.Type.ACCEPT).sum());
        metrics.counter(
                PREFIX + "released_records",
                "Records released by share consumers",
                stats.acknowledged(Acknowledgement.Type.RELEASE).sum());
        metrics.counter(
                PREFIX + "rejected_records",
                "Records rejected by share consumers",
                stats.acknowledged(Acknowledgement.Type.REJECT).sum());
        metrics.counter(
                PREFIX + "renewed_locks",
                "Records whose acquisition lock was renewed",
                stats.acknowledged(Acknowledgement.Type.RENEW).sum());
        metrics.counter(
                PREFIX + "expired_locks",
                "Records whose acquisition lock expired before they were acknowledged",
                stats.expired.sum());
        metrics.counter(PREFIX + "dead_letters", "Dead-letter records written", stats.deadLetters.sum());
        return metrics.snapshots();
    }
}
