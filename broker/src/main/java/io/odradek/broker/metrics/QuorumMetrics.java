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

    private static final int NOBODY = -1;

    private final Supplier<CompletableFuture<State>> controller;
    private final boolean forBeans;
    private long countedOffset;
    private @Nullable PartitionCounts counted;

    public QuorumMetrics(Supplier<CompletableFuture<State>> controller, boolean forBeans) {
        this.forBeans = forBeans;
        this.controller = controller;
    }

    @Override
    public MetricSnapshots collect() {
        Families shown = new Families();
        Patience.await(controller.get().thenApply(Optional::of), Optional.<State>empty())
                .ifPresent(state -> show(state, shown));
        return shown.snapshots();
    }

    /** Counted again only where metadata changed. */
    private synchronized PartitionCounts partitions(ClusterImage image) {
        if (counted == null || countedOffset != image.offset()) {
            counted = PartitionCounts.of(image, NOBODY, _ -> 1, Set.of());
            countedOffset = image.offset();
        }
        return counted;
    }

    private void show(State state, Families shown) {
        shown.gauge(
                "kafka_controller_kafkacontroller_activecontrollercount",
                "Whether this node is the active controller",
                state.active ? 1 : 0);
        long fenced = state.image.brokers().values().stream()
                .filter(BrokerImage::fenced)
                .count();
        shown.gauge(
                "kafka_controller_kafkacontroller_activebrokercount",
                "Registered brokers that are not fenced",
                state.image.brokers().size() - fenced);
        shown.gauge("kafka_controller_kafkacontroller_fencedbrokercount", "Registered brokers that are fenced", fenced);
        PartitionCounts partitions = partitions(state.image);
        shown.gauge(
                "kafka_controller_kafkacontroller_globaltopiccount",
                "Topics",
                state.image.topics().size());
        shown.gauge("kafka_controller_kafkacontroller_globalpartitioncount", "Partitions", partitions.all());
        shown.gauge(
                "kafka_controller_kafkacontroller_offlinepartitionscount",
                "Partitions that nobody leads",
                partitions.offline());
        shown.gauge(
                "kafka_controller_kafkacontroller_preferredreplicaimbalancecount",
                "Partitions that another than the preferred replica leads",
                partitions.notPreferred());
        shown.gauge("kafka_server_raftmetrics_current_leader", "Node that leads the quorum; -1 for none", state.leader);
        shown.gauge("kafka_server_raftmetrics_current_epoch", "Elections so far", state.epoch);
        shown.gauge(
                "kafka_server_raftmetrics_high_watermark",
                "Last offset of the metadata log that a majority has",
                state.committed);
        shown.gauge("kafka_server_raftmetrics_log_end_offset", "Last offset that this controller has", state.end);
        if (forBeans) {
            showMore(state, shown);
        }
    }

    private static void showMore(State state, Families shown) {
        shown.gauge(
                "kafka_controller_kafkacontroller_controlledshutdownbrokercount",
                "Brokers that are stopping",
                state.image.brokers().values().stream()
                        .filter(broker -> broker.inControlledShutdown() && !broker.fenced())
                        .count());
        shown.gauge(
                "kafka_controller_kafkacontroller_lastappliedrecordoffset", "Metadata applied", state.image.offset());
        shown.gauge(
                "kafka_controller_kafkacontroller_lastcommittedrecordoffset", "Metadata committed", state.committed);
        shown.gauge("kafka_server_metadataloader_currentcontrollerid", "Who leads", state.leader);
        shown.text("kafka_server_raftmetrics_current_state", "Role in the quorum", Labels.EMPTY, state.role);
        shown.gauge("kafka_server_raftmetrics_number_of_voters", "Voters", state.voters);
    }
}
