package io.odradek.broker.metrics;

import io.odradek.broker.queue.SharePartitionStats;
import io.odradek.broker.queue.rules.Acknowledgement;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** The share partitions that this broker leads (KIP-1103). Thread-safe. */
public record ShareGroupMetrics(SharePartitionStats stats) implements MultiCollector {
    private static final String PREFIX = "kafka_server_share_";

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauge(PREFIX + "sessions", "Members of share groups that fetch from this broker", stats.sessions.get());
        metrics.gauge(
                PREFIX + "partitions",
                "Partitions that share groups read here, once for each group",
                stats.partitions.get());
        metrics.gauge(PREFIX + "locked_records", "Records that members of share groups hold", stats.locked.get());
        metrics.gauge(
                PREFIX + "delayed_records",
                "Records that are passed over until their delivery.time",
                stats.delayed.get());
        metrics.gauge(
                PREFIX + "standby_records",
                "Delayed records that this broker keeps ready as a follower",
                stats.standbyDelayed.get());
        metrics.gauge(
                PREFIX + "pending_dead_letters", "Dead letters that are not written yet", stats.pendingDeadLetters.get());
        metrics.counter(PREFIX + "acquired_records", "Deliveries to members of share groups", stats.acquired.sum());
        metrics.counter(
                PREFIX + "accepted_records",
                "Records that members accepted",
                stats.acknowledged(Acknowledgement.Type.ACCEPT).sum());
        metrics.counter(
                PREFIX + "released_records",
                "Records that members released",
                stats.acknowledged(Acknowledgement.Type.RELEASE).sum());
        metrics.counter(
                PREFIX + "rejected_records",
                "Records that members rejected",
                stats.acknowledged(Acknowledgement.Type.REJECT).sum());
        metrics.counter(
                PREFIX + "renewed_locks",
                "Records for which members asked for more time",
                stats.acknowledged(Acknowledgement.Type.RENEW).sum());
        metrics.counter(
                PREFIX + "expired_locks",
                "Records whose lock ended before they were acknowledged",
                stats.expired.sum());
        metrics.counter(PREFIX + "dead_letters", "Dead letters written", stats.deadLetters.sum());
        return metrics.snapshots();
    }
}
