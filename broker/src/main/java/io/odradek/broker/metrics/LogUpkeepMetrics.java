package io.odradek.broker.metrics;

import io.odradek.broker.net.Durations;
import io.odradek.broker.replica.CleanerFigures;
import io.odradek.broker.replica.ReplicaService;
import io.odradek.log.io.ProcessIo;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** For MBeans: flushes, compaction, and what reaches the disks. Thread-safe. */
public final class LogUpkeepMetrics implements MultiCollector {
    private final ReplicaService replicas;
    private final Durations flushes = new Durations();

    /** Flushes are timed from now on. */
    public LogUpkeepMetrics(ReplicaService replicas) {
        this.replicas = replicas;
        for (int i = 0; i < replicas.shards().count(); i++) {
            replicas.replicas(i).timeFlushes(flushes::add);
        }
    }

    @Override
    public MetricSnapshots collect() {
        Families shown = new Families();
        shown.durations(
                "kafka_log_logflushstats_logflushrateandtimems",
                "Flushes of logs",
                Map.of(Labels.EMPTY, Durations.summary(List.of(flushes))));
        CleanerFigures cleaner = replicas.cleanerFigures();
        shown.gauge(
                "kafka_log_logcleanermanager_time_since_last_run_ms",
                "Since it looked for work",
                TimeUnit.NANOSECONDS.toMillis(cleaner.sinceChoiceNanos()));
        shown.gauge("kafka_log_logcleanermanager_max_dirty_percent", "Of the dirtiest log", (long)
                (100 * cleaner.dirtiest()));
        shown.gauge(
                "kafka_log_logcleaner_max_clean_time_secs",
                "Of the last compaction",
                TimeUnit.NANOSECONDS.toSeconds(cleaner.lastNanos()));
        ProcessIo.now().ifPresent(io -> {
            shown.gauge("kafka_server_kafkaserver_linux_disk_read_bytes", "Read from disks", io.readBytes());
            shown.gauge("kafka_server_kafkaserver_linux_disk_write_bytes", "Written to disks", io.writtenBytes());
        });
        return shown.snapshots();
    }
}
