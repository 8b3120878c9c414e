package io.odradek.broker.metrics;

import io.odradek.broker.net.LatencyHistogram;
import io.odradek.broker.replica.LogCleanerStats;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.log.io.ProcessIo;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** JMX-only metrics for log flushes, compaction and disk I/O. Thread-safe. */
public final class LogMaintenanceMetrics implements MultiCollector {
    private final ReplicaManager replicas;
    private final LatencyHistogram flushes = new LatencyHistogram();

    /** Starts timing flushes. */
    public LogMaintenanceMetrics(ReplicaManager replicas) {
        this.replicas = replicas;
        for (int i = 0; i < replicas.shards().count(); i++) {
            replicas.replicas(i).timeFlushes(flushes::add);
        }
    }

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.durations(
                "kafka_log_logflushstats_logflushrateandtimems",
                "Log flush latency",
                Map.of(Labels.EMPTY, LatencyHistogram.summary(List.of(flushes))));
        LogCleanerStats cleaner = replicas.cleanerStats();
        metrics.gauge(
                "kafka_log_logcleanermanager_time_since_last_run_ms",
                "Time since the log cleaner last checked for work",
                TimeUnit.NANOSECONDS.toMillis(cleaner.sinceLastRunNanos()));
        metrics.gauge(
                "kafka_log_logcleanermanager_max_dirty_percent", "Dirty ratio of the dirtiest log, in percent", (long)
                        (100 * cleaner.maxDirtyRatio()));
        metrics.gauge(
                "kafka_log_logcleaner_max_clean_time_secs",
                "Duration of the last compaction",
                TimeUnit.NANOSECONDS.toSeconds(cleaner.lastCleanNanos()));
        ProcessIo.now().ifPresent(io -> {
            metrics.gauge("kafka_server_kafkaserver_linux_disk_read_bytes", "Bytes read from disk", io.readBytes());
            metrics.gauge(
                    "kafka_server_kafkaserver_linux_disk_write_bytes", "Bytes written to disk", io.writtenBytes());
        });
        return metrics.snapshots();
    }
}
