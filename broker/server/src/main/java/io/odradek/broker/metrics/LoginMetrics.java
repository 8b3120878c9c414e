package io.odradek.broker.metrics;

import io.odradek.broker.sasl.LoginAuditLog;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Metrics for failed authentications. Every listener has a series from startup, so that the first failure shows up in a
 * rate. Thread-safe.
 *
 * @param summed whether to report one series for all listeners, as the socket server's MBean does
 */
public record LoginMetrics(LoginAuditLog audit, List<String> listeners, boolean summed) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        Map<Labels, Double> failures = new HashMap<>();
        listeners.forEach(listener -> failures.merge(
                summed ? Labels.EMPTY : Labels.of("listener", listener),
                (double) audit.failures(listener),
                Double::sum));
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.counters(
                "kafka_server_socket_server_metrics_failed_authentication",
                "Failed SASL logins, re-authentications and TLS handshakes",
                failures);
        return metrics.snapshots();
    }
}
