package io.odradek.broker.metrics;

import io.odradek.broker.health.GrayFailureStatus;
import io.odradek.broker.health.HealthMonitor;
import io.odradek.broker.net.LatencyHistogram;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;

/** Metrics for fsync latency and for this broker's demotion after a gray failure. Thread-safe. */
public record GrayFailureMetrics(HealthMonitor monitor) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        GrayFailureStatus status = monitor.status();
        LatencyHistogram.Summary fsyncs = LatencyHistogram.summary(List.of(monitor.fsyncLatencies()));
        metrics.histograms(
                "odradek_fsync_seconds",
                "Latency of completed fsyncs of logs, journals and checkpoints",
                LatencyHistogram.bounds(),
                List.of(new MetricsBuilder.Histogram(Labels.EMPTY, fsyncs.counts(), fsyncs.sum())));
        metrics.gauges(
                "odradek_disk_probe_seconds",
                "Latency of a one-byte fsync in the slowest log directory, or the age of an fsync that hangs",
                Map.of(Labels.EMPTY, status.fsyncMs() / 1e3));
        metrics.gauge(
                "odradek_broker_demoted",
                "Whether this broker is demoted for a slow or full disk, or for broken links to other brokers",
                status.isDemoted() ? 1 : 0);
        return metrics.snapshots();
    }
}
