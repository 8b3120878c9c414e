package io.odradek.broker.metrics;

import io.odradek.broker.config.LogDirs;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.replica.ReplicaService;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.partition.ReplicaFigures;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.config.TopicKeys;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** For MBeans: each replica by itself, and what is summed from them. Confined to the thread that renews MBeans. */
public final class ReplicaMetrics implements MultiCollector {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMetrics.class);

    /**
     * @param assigned how many replicas the partition has, where this one leads; else 0, as are the next two
     * @param wanted without those that a reassignment adds
     * @param needed in sync
     */
    private record Replica(ReplicaFigures own, int assigned, int wanted, int needed) {}

    private record Column(String metric, Supplier<Map<Labels, Double>> values) {}

    private final ReplicaService replicas;
    private final MetadataView metadata;
    private final LogSizes sizes;
    private final long seriesMax;
    private boolean warned;

    /** @param seriesMax of single replicas. A metric is shown of all or of none, for dashboards sum it. */
    public ReplicaMetrics(ReplicaService replicas, MetadataView metadata, long seriesMax) {
        this.replicas = replicas;
        this.metadata = metadata;
        this.seriesMax = seriesMax;
        this.sizes = new LogSizes(replicas, replica -> labels(replica.topic(), replica.key()));
    }

    @Override
    public MetricSnapshots collect() {
        Families shown = new Families();
        List<List<ReplicaFigures>> shards = Patience.await(replicas.gather(ShardReplicas::figures), List.of());
        if (!shards.isEmpty()) {
            List<ReplicaFigures> all = shards.stream().flatMap(List::stream).toList();
            sums(all, shown);
            singles(all, shown);
        }
        return shown.snapshots();
    }

    private void sums(List<ReplicaFigures> all, Families shown) {
        long lag = all.stream().mapToLong(one -> one.lag().orElse(0)).max().orElse(0);
        shown.gauges(
                "kafka_server_replicafetchermanager_maxlag",
                "Most records that a follower lacks",
                Map.of(Labels.of("clientId", "Replica"), (double) lag));
        shown.gauge(
                "kafka_server_replicamanager_produceridcount",
                "Producers that logs remember",
                all.stream().mapToLong(ReplicaFigures::producers).sum());
        Map<Labels, LogDirs.State> directories = new HashMap<>();
        replicas.directories()
                .states()
                .forEach(state -> directories.put(
                        Labels.of("logDirectory", state.path().toAbsolutePath().toString()), state));
        shown.gauges(
                "kafka_log_logmanager_logdirectoryoffline",
                "Whether it has failed",
                Families.each(directories, state -> state.online() ? 0 : 1));
        shown.gauges(
                "kafka_log_logcleanermanager_uncleanable_partitions_count",
                "Logs that compaction has given up",
                Families.each(directories, state -> (double) all.stream()
                        .filter(one ->
                                one.uncleanable() && Path.of(one.folder()).startsWith(state.path()))
                        .count()));
    }

    private void singles(List<ReplicaFigures> figures, Families shown) {
        ClusterImage image = metadata.current();
        Map<Labels, Replica> all = new TreeMap<>();
        figures.forEach(one -> all.put(labels(one.topic(), one.key()), replica(image, one)));
        List<Column> columns = List.of(
                new Column("kafka_log_log_size", sizes::bytes),
                column("kafka_cluster_partition_underminisr", all, one -> one.own.inSync() < one.needed ? 1 : 0),
                column(
                        "kafka_cluster_partition_atminisr",
                        all,
                        one -> one.needed > 0 && one.own.inSync() == one.needed ? 1 : 0),
                column("kafka_cluster_partition_underreplicated", all, one -> one.own.inSync() < one.wanted ? 1 : 0),
                column("kafka_log_log_logendoffset", all, one -> one.own.end()),
                column("kafka_log_log_logstartoffset", all, one -> one.own.start()),
                column("kafka_cluster_partition_replicascount", all, Replica::assigned),
                column("kafka_cluster_partition_insyncreplicascount", all, one -> one.own.inSync()),
                column("kafka_cluster_partition_laststableoffsetlag", all, one -> one.own.undecided()),
                column("kafka_log_log_numlogsegments", all, one -> one.own.segments()),
                new Column("kafka_server_fetcherlagmetrics_consumerlag", () -> lags(all)));
        long fitting = seriesMax / Math.max(1, all.size());
        if (fitting < columns.size() && !warned) {
            warned = true;
            LOG.warn(
                    "Only {} of the {} MBeans of each partition fit, with {} replicas here: raise -Xmx to have them all.",
                    fitting,
                    columns.size(),
                    all.size());
        }
        columns.stream()
                .limit(fitting)
                .forEach(column ->
                        shown.gauges(column.metric, "Of one replica", column.values.get(), Integer.MAX_VALUE));
    }

    private Replica replica(ClusterImage image, ReplicaFigures own) {
        return image.partition(own.key().topicId(), own.key().partition())
                .filter(_ -> own.leader() == replicas.brokerId())
                .map(at -> new Replica(
                        own,
                        at.replicas().size(),
                        at.replicas().size() - at.addingReplicas().size(),
                        Math.min(at.replicas().size(), replicas.topicConfig(image, own.topic(), TopicKeys.MIN_INSYNC))))
                .orElseGet(() -> new Replica(own, 0, 0, 0));
    }

    private static Column column(String metric, Map<Labels, Replica> all, ToLongFunction<Replica> value) {
        return new Column(metric, () -> Families.each(all, one -> (double) value.applyAsLong(one)));
    }

    private static Map<Labels, Double> lags(Map<Labels, Replica> all) {
        Map<Labels, Double> lags = new LinkedHashMap<>();
        all.forEach((labels, one) -> one.own
                .lag()
                .ifPresent(lag ->
                        lags.put(labels.add("clientId", "ReplicaFetcherThread-0-" + one.own.leader()), (double) lag)));
        return lags;
    }

    private static Labels labels(String topic, PartitionKey key) {
        return Labels.of("partition", String.valueOf(key.partition()), "topic", topic);
    }
}
