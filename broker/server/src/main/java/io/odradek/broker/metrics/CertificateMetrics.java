package io.odradek.broker.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Metrics for the expiry times of the TLS certificates in use. Thread-safe. */
public final class CertificateMetrics implements MultiCollector {
    private final Supplier<Map<String, Instant>> expiries;

    /** @param expiries by listener */
    public CertificateMetrics(Supplier<Map<String, Instant>> expiries) {
        this.expiries = expiries;
    }

    @Override
    public MetricSnapshots collect() {
        Map<Labels, Double> values = new HashMap<>();
        expiries.get()
                .forEach((listener, expiry) ->
                        values.put(Labels.of("listener", listener), (double) expiry.getEpochSecond()));
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauges(
                "odradek_tls_certificate_expiry_timestamp_seconds",
                "Unix time at which the first certificate of a listener's chain expires",
                values);
        return metrics.snapshots();
    }
}
