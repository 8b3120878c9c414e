package io.odradek.broker.metrics;

import io.odradek.broker.queue.QueueFigures;
import io.odradek.broker.queue.rules.Acknowledgement;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** The share partitions that this broker leads (KIP-1103). Thread-safe. */
public record QueueMetrics(QueueFigures figures) implements MultiCollector {
    private static final String PREFIX = "kafka_server_share_";

    @Override
    public MetricSnapshots collect() {
        Families shown = new Families();
        shown.gauge(PREFIX + "sessions", "Members of share groups that fetch from this broker", figures.sessions.get());
        shown.gauge(
                PREFIX + "partitions",
                "Partitions that share groups read here, once for each group",
                figures.partitions.get());
        shown.gauge(PREFIX + "locked_records", "Records that members of share groups hold", figures.held.get());
        shown.gauge(
                PREFIX + "delayed_records",
                "Records that are passed over until their delivery.time",
                figures.delayed.get());
        shown.gauge(
                PREFIX + "standby_records",
                "Delayed records that this broker keeps ready as a follower",
                figures.standingBy.get());
        shown.gauge(
                PREFIX + "pending_dead_letters", "Dead letters that are not written yet", figures.owedLetters.get());
        shown.counter(PREFIX + "acquired_records", "Deliveries to members of share groups", figures.acquired.sum());
        shown.counter(
                PREFIX + "accepted_records",
                "Records that members accepted",
                figures.acknowledged(Acknowledgement.Type.ACCEPT).sum());
        shown.counter(
                PREFIX + "released_records",
                "Records that members released",
                figures.acknowledged(Acknowledgement.Type.RELEASE).sum());
        shown.counter(
                PREFIX + "rejected_records",
                "Records that members rejected",
                figures.acknowledged(Acknowledgement.Type.REJECT).sum());
        shown.counter(
                PREFIX + "renewed_locks",
                "Records for which members asked for more time",
                figures.acknowledged(Acknowledgement.Type.RENEW).sum());
        shown.counter(
                PREFIX + "expired_locks",
                "Records whose lock ended before they were acknowledged",
                figures.expired.sum());
        shown.counter(PREFIX + "dead_letters", "Dead letters written", figures.deadLetters.sum());
        return shown.snapshots();
    }
}
