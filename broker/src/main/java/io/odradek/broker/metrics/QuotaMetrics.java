package io.odradek.broker.metrics;

import io.odradek.broker.quota.ThrottleTimes;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.Map;

/** Who was held to a quota. Thread-safe. */
public record QuotaMetrics(ThrottleTimes throttled) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        Map<Labels, Double> seconds = new HashMap<>();
        throttled
                .nanos()
                .forEach((held, nanos) -> seconds.put(
                        Labels.of("quota", held.quota().key(), "user", held.user(), "client_id", held.client()),
                        nanos / 1e9));
        Families shown = new Families();
        shown.counters("kafka_server_quota_throttle_time_seconds", "Time that clients were told to wait", seconds);
        return shown.snapshots();
    }
}
