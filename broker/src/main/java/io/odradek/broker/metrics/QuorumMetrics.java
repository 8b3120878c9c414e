package io.odradek.broker.metrics;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a controller knows of the quorum and of the cluster. Thread-safe. */
public final class QuorumMetrics implements MultiCollector {
    /**
     * A controller as of now.
     *
     * @param active whether it decides
     * @param leader of the quorum, -1 while there is none
     * @param epoch of that leader
     * @param committed the last offset of the metadata log that a majority has
     * @param end the last that this controller has
     * @param role leader, follower, observer, or unattached while it knows of no leader
     *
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
    private @Nullable PartitionCounts counted;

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

    /** Counted again only where metadata changed. */
    private synchronized PartitionCounts partitions(ClusterImage image) {
        if (counted == null || countedOffset != image.offset()) {
            counted = PartitionCounts.of(image, NO_BROKER, _ -> 1, Set.of());
            countedOffset = image.offset();
        }
        return counted;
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
        metrics.gauge("kafka_controller_kafkacontroller_fencedbrokercount", "Registered brokers that are fenced", fenced);
        PartitionCounts partitions = partitions(state.image);
        metrics.gauge(
                "kafka_controller_kafkacontroller_globaltopiccount",
                "Topics",
                state.image.topics().size());
        metrics.gauge("kafka_controller_kafkacontroller_globalpartitioncount", "Partitions", partitions.total());
        metrics.gauge(
                "kafka_controller_kafkacontroller_offlinepartitionscount",
                "Partitions that nobody leads",
                partitions.offline());
        metrics.gauge(
                "kafka_controller_kafkacontroller_preferredreplicaimbalancecount",
                "Partitions that another than the preferred replica leads",
                partitions.notPreferred());
        metrics.gauge("kafka_server_raftmetrics_current_leader", "Node that leads the quorum; -1 for none", state.leader);
        metrics.gauge("kafka_server_raftmetrics_current_epoch", "Elections so far", state.epoch);
        metrics.gauge(
                "kafka_server_raftmetrics_high_watermark",
                "Last offset of the metadata log that a majority has",
                state.committed);
        metrics.gauge("kafka_server_raftmetrics_log_end_offset", "Last offset that this controller has", state.end);
        if (forJmx) {
            addJmxMetrics(state, metrics);
        }
    }

    private static void addJmxMetrics(State state, MetricsBuilder metrics) {
        metrics.gauge(
                "kafka_controller_kafkacontroller_controlledshutdownbrokercount",
                "Brokers that are stopping",
                state.image.brokers().values().stream()
                        .filter(broker -> broker.inControlledShutdown() && !broker.fenced())
                        .count());
        metrics.gauge(
                "kafka_controller_kafkacontroller_lastappliedrecordoffset", "Metadata applied", state.image.offset());
        metrics.gauge(
                "kafka_controller_kafkacontroller_lastcommittedrecordoffset", "Metadata committed", state.committed);
        metrics.gauge("kafka_server_metadataloader_currentcontrollerid", "Who leads", state.leader);
        metrics.text("kafka_server_raftmetrics_current_state", "Role in the quorum", Labels.EMPTY, state.role);
        metrics.gauge("kafka_server_raftmetrics_number_of_voters", "Voters", state.voters);
    }
}
