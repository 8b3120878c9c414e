package io.odradek.broker.metrics;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A controller's metrics for the metadata quorum and the cluster. Thread-safe. */
public final class QuorumMetrics implements MultiCollector {
    /**
     * A snapshot of a controller's state.
     *
     * @param active whether it is the active controller
     * @param leader the quorum leader, or -1 if there is none
     * @param epoch the leader's epoch
     * @param committed the last committed offset of the metadata log
     * @param end the last offset in this controller's log
     * @param role leader, follower, observer, or unattached while no leader is known
     */
    public record State(
            boolean active,
            int leader,
            int epoch,
            long committed,
            long end,
            String role,
            int voters,
            ClusterImage image) {}

    private static final int NO_BROKER = -1;

    private final Supplier<CompletableFuture<State>> controller;
    private final boolean forJmx;
    private long countedOffset;
    private @Nullable Counts counted;

    private record Counts(PartitionCounts partitions, Map<Labels, Double> replicasByBroker) {}

    public QuorumMetrics(Supplier<CompletableFuture<State>> controller, boolean forJmx) {
        this.forJmx = forJmx;
        this.controller = controller;
    }

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        ScrapeTimeout.await(controller.get().thenApply(Optional::of), Optional.<State>empty())
                .ifPresent(state -> addMetrics(state, metrics));
        return metrics.snapshots();
    }

    /** Recomputed only when the metadata changes. */
    private synchronized Counts counts(ClusterImage image) {
        if (counted == null || countedOffset != image.offset()) {
            counted = new Counts(
                    PartitionCounts.of(image, NO_BROKER, _ -> IsrRequirement.ofReplicas(1), Set.of()),
                    replicasByBroker(image));
            countedOffset = image.offset();
        }
        return counted;
    }

    /** Has every registered broker, and every other one that a partition still names. */
    private static Map<Labels, Double> replicasByBroker(ClusterImage image) {
        Map<Integer, Double> replicas = new HashMap<>();
        image.brokers().keySet().forEach(broker -> replicas.put(broker, 0.0));
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                partition.replicas().forEach(broker -> replicas.merge(broker, 1.0, Double::sum));
            }
        }
        return replicas.entrySet().stream()
                .collect(Collectors.toMap(
                        each -> Labels.of("broker", each.getKey().toString()), Map.Entry::getValue));
    }

    private void addMetrics(State state, MetricsBuilder metrics) {
        metrics.gauge(
                "kafka_controller_kafkacontroller_activecontrollercount",
                "Whether this node is the active controller",
                state.active ? 1 : 0);
        long fenced = state.image.brokers().values().stream()
                .filter(BrokerImage::fenced)
                .count();
        metrics.gauge(
                "kafka_controller_kafkacontroller_activebrokercount",
                "Registered brokers that are not fenced",
                state.image.brokers().size() - fenced);
        metrics.gauge(
                "kafka_controller_kafkacontroller_fencedbrokercount", "Registered brokers that are fenced", fenced);
        Counts counts = counts(state.image);
        PartitionCounts partitions = counts.partitions();
        metrics.gauge(
                "kafka_controller_kafkacontroller_globaltopiccount",
                "Topics",
                state.image.topics().size());
        metrics.gauge("kafka_controller_kafkacontroller_globalpartitioncount", "Partitions", partitions.total());
        metrics.gauge(
                "kafka_controller_kafkacontroller_offlinepartitionscount",
                "Partitions without a leader",
                partitions.offline());
        metrics.gauge(
                "kafka_controller_kafkacontroller_preferredreplicaimbalancecount",
                "Partitions not led by their preferred replica",
                partitions.notPreferred());
        metrics.gauges(
                "odradek_assigned_replicas",
                "Replicas assigned to a broker, whether or not it runs",
                counts.replicasByBroker());
        metrics.gauge(
                "kafka_server_raftmetrics_current_leader",
                "Node id of the quorum leader; -1 if there is none",
                state.leader);
        metrics.gauge("kafka_server_raftmetrics_current_epoch", "Current leader epoch of the quorum", state.epoch);
        metrics.gauge(
                "kafka_server_raftmetrics_high_watermark",
                "Last committed offset of the metadata log",
                state.committed);
        metrics.gauge(
                "kafka_server_raftmetrics_log_end_offset", "Last offset in this controller's metadata log", state.end);
        if (forJmx) {
            addJmxMetrics(state, metrics);
        }
    }

    private static void addJmxMetrics(State state, MetricsBuilder metrics) {
        metrics.gauge(
                "kafka_controller_kafkacontroller_controlledshutdownbrokercount",
                "Brokers in controlled shutdown",
                state.image.brokers().values().stream()
                        .filter(broker -> broker.inControlledShutdown() && !broker.fenced())
                        .count());
        metrics.gauge(
                "kafka_controller_kafkacontroller_lastappliedrecordoffset",
                "Offset of the last applied metadata record",
                state.image.offset());
        metrics.gauge(
                "kafka_controller_kafkacontroller_lastcommittedrecordoffset",
                "Offset of the last committed metadata record",
                state.committed);
        metrics.gauge(
                "kafka_server_metadataloader_currentcontrollerid", "Node id of the active controller", state.leader);
        metrics.text("kafka_server_raftmetrics_current_state", "Role in the quorum", Labels.EMPTY, state.role);
        metrics.gauge("kafka_server_raftmetrics_number_of_voters", "Voters", state.voters);
    }
}
