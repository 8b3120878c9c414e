package io.odradek.broker.metrics;

import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.config.node.ConfiguredLogDirs;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Metrics for offline log directories and for the free space of the online ones. Thread-safe. */
public final class DiskMetrics implements MultiCollector {

    private final ReplicaManager replicas;

    public DiskMetrics(ReplicaManager replicas) {
        this.replicas = replicas;
    }

    @Override
    public MetricSnapshots collect() {
        List<ConfiguredLogDirs.State> states = replicas.directories().states();

        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauge(
                "kafka_log_logmanager_offlinelogdirectorycount",
                "Log directories that are offline",
                states.stream().filter(state -> !state.online()).count());
        metrics.gauges(
                "odradek_log_directory_usable_bytes",
                "Free space on the disk of a log directory",
                ScrapeTimeout.await(replicas.diskUsage().thenApply(DiskMetrics::usableBytes), Map.of()));
        return metrics.snapshots();
    }

    private static Map<Labels, Double> usableBytes(Map<Path, LogDirSpace.Usage> disks) {
        Map<Labels, Double> usable = new HashMap<>();
        disks.forEach((path, usage) -> {
            if (usage.usableBytes() >= 0) {
                usable.put(Labels.of("directory", path.toString()), (double) usage.usableBytes());
            }
        });
        return usable;
    }
}
