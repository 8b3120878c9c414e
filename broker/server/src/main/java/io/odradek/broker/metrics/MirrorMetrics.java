package io.odradek.broker.metrics;

import io.odradek.broker.mirror.MirrorService;
import io.odradek.broker.mirror.fetch.PartitionProgress;
import io.odradek.wire.api.MirrorState;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Metrics for this broker's share of the cluster mirrors. Thread-safe. */
public record MirrorMetrics(MirrorService mirrors) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        Map<Labels, Double> states = new HashMap<>();
        Map<Labels, Double> records = new HashMap<>();
        Map<Labels, Double> seconds = new HashMap<>();
        Map<Labels, Double> recovery = new HashMap<>();
        for (PartitionProgress partition : ScrapeTimeout.await(mirrors.progress(), List.of())) {
            Labels mirror = Labels.of("mirror", partition.mirror());
            for (MirrorState state : MirrorState.values()) {
                states.merge(mirror.add("state", state.name()), state == partition.state() ? 1.0 : 0.0, Double::sum);
            }
            if (partition.state() != MirrorState.STOPPED) {
                Labels topic = mirror.add("topic", partition.topic());
                records.merge(topic, (double) partition.lag(), Double::sum);
                seconds.merge(topic, partition.lagMs() / 1e3, Math::max);
                recovery.merge(topic, partition.recoveryMs() / 1e3, Math::max);
            }
        }
        Map<Labels, Double> unsynced = new HashMap<>();
        ScrapeTimeout.await(mirrors.problems(), Map.of())
                .forEach((mirror, found) -> unsynced.put(Labels.of("mirror", mirror), (double) found.size()));
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauges("odradek_mirror_partitions", "Mirror partitions that this broker leads", states);
        metrics.gauges(
                "odradek_mirror_lag_records", "Offsets by which they are behind the source's last known end", records);
        metrics.gauges(
                "odradek_mirror_lag_seconds",
                "Longest time since one of them had everything that the source had",
                seconds);
        metrics.gauges(
                "odradek_mirror_recovery_point_seconds",
                "Age of the oldest record of them that a failover might lose, with the way back to the cut",
                recovery);
        metrics.gauges(
                "odradek_mirror_problems",
                "Reasons why something does not follow the source, a switch waits, or a source is still written to",
                unsynced);
        return metrics.snapshots();
    }
}
