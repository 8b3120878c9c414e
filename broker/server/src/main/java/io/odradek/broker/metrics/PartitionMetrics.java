package io.odradek.broker.metrics;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.config.node.ConfiguredLogDirs;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Metrics for the state of this broker's partitions. The counts are recomputed only when the metadata changes.
 * Thread-safe.
 */
public final class PartitionMetrics implements MultiCollector {
    private record CachedCounts(ClusterImage image, Set<UUID> failed, PartitionCounts counts) {}

    private final int broker;
    private final MetadataView metadata;
    private final ReplicaManager replicas;
    private volatile @Nullable CachedCounts last;

    public PartitionMetrics(int broker, MetadataView metadata, ReplicaManager replicas) {
        this.broker = broker;
        this.metadata = metadata;
        this.replicas = replicas;
    }

    @SuppressWarnings("ReferenceEquality") // Compares the images by identity.
    private PartitionCounts counts() {
        ClusterImage image = metadata.current();
        Set<UUID> failed = replicas.directories().states().stream()
                .filter(directory -> !directory.online())
                .map(ConfiguredLogDirs.State::id)
                .filter(id -> !id.equals(PartitionImage.UNASSIGNED))
                .collect(Collectors.toSet());
        @Nullable CachedCounts cached = last;
        if (cached == null || cached.image != image || !cached.failed.equals(failed)) {
            cached = new CachedCounts(
                    image,
                    failed,
                    PartitionCounts.of(image, broker, topic -> replicas.isrRequirement(image, topic), failed));
            last = cached;
        }
        return cached.counts;
    }

    @Override
    public MetricSnapshots collect() {
        PartitionCounts now = counts();
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauge(
                "kafka_server_replicamanager_partitioncount", "Partitions with a replica on this broker", now.local());
        metrics.gauge("kafka_server_replicamanager_leadercount", "Partitions that this broker leads", now.led());
        metrics.gauge(
                "kafka_server_replicamanager_underreplicatedpartitions",
                "Partitions led by this broker that have out-of-sync replicas",
                now.underReplicated());
        metrics.gauge(
                "kafka_server_replicamanager_underminisrpartitioncount",
                "Partitions led by this broker with fewer in-sync replicas than min.insync.replicas, or racks than min.insync.racks",
                now.underMinIsr());
        metrics.gauge(
                "kafka_server_replicamanager_atminisrpartitioncount",
                "Partitions led by this broker with exactly min.insync.replicas in-sync replicas",
                now.atMinIsr());
        metrics.gauge(
                "kafka_server_replicamanager_reassigningpartitions",
                "Partitions led by this broker that are being reassigned",
                now.reassigning());
        metrics.gauge(
                "odradek_rack_dependent_partitions",
                "Partitions led by this broker that the loss of one rack would stop or lose",
                now.rackDependent());
        metrics.gauge(
                "odradek_rack_fallback_partitions",
                "Partitions led by this broker that acknowledge writes in fewer racks than min.insync.racks",
                now.rackFallback());
        metrics.gauge(
                "kafka_server_replicamanager_offlinereplicacount",
                "Replicas in offline log directories of this broker",
                now.offlineLocal());
        return metrics.snapshots();
    }
}
