package io.odradek.broker.metrics;

import io.odradek.broker.quota.ThrottleTimes;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.Map;

/** Metrics for throttle time by quota, user and client id. Thread-safe. */
public record QuotaMetrics(ThrottleTimes throttled) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        Map<Labels, Double> seconds = new HashMap<>();
        throttled
                .nanos()
                .forEach((key, nanos) -> seconds.put(
                        Labels.of("quota", key.quota().key(), "user", key.user(), "client_id", key.client()),
                        nanos / 1e9));
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.counters("kafka_server_quota_throttle_time_seconds", "Throttle time imposed on clients", seconds);
        return metrics.snapshots();
    }
}
