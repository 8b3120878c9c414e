package io.odradek.broker.metrics;

import io.odradek.broker.api.data.RackTraffic;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Metrics for the records that a broker exchanges with each rack. Thread-safe. */
public record RackTrafficMetrics(RackTraffic traffic) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        Map<Labels, Double> bytes = new HashMap<>();
        traffic.totals()
                .forEach((flow, total) -> bytes.put(
                        Labels.of("kind", flow.kind().name().toLowerCase(Locale.ROOT), "peer_rack", flow.peerRack()),
                        total.doubleValue()));
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.counters(
                "odradek_rack_bytes",
                "Bytes of records received from producers, or sent to consumers and followers, by the rack of the peer",
                bytes);
        return metrics.snapshots();
    }
}
