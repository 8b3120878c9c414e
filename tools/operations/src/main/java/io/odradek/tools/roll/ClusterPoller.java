package io.odradek.tools.roll;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.tools.partitions.AdminResults;
import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.state.ClusterReader;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.QuorumView;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;

/** Reads the cluster's state for a rolling restart. Every call blocks for a bounded time. */
final class ClusterPoller {
    private static final int SHORT_TIMEOUT_MS = 2_000;

    private final Admin admin;
    private final ClusterReader reader;

    ClusterPoller(Admin admin) {
        this.admin = admin;
        this.reader = new ClusterReader(admin);
    }

    /**
     * @param withConfigs whether to read {@code min.insync.replicas}, which is the most expensive part with many
     *     topics
     */
    RollSnapshot snapshot(boolean withConfigs) {
        Set<String> topics = reader.topics();
        Map<String, IsrRequirement> required = new HashMap<>();
        if (withConfigs) {
            reader.rackSettings(topics).forEach((topic, settings) -> required.put(topic, settings.isr()));
        }
        return nodes(reader.partitions(topics), required);
    }

    /** Returns a snapshot without partitions. */
    RollSnapshot snapshotNodes() {
        return nodes(Map.of(), Map.of());
    }

    private RollSnapshot nodes(Map<TopicPartition, PartitionView> partitions, Map<String, IsrRequirement> required) {
        QuorumInfo described = AdminResults.of(admin.describeMetadataQuorum().quorumInfo());
        QuorumView quorum = QuorumView.of(described);
        Map<Integer, RollNode> members = new TreeMap<>();
        for (int id : quorum.voters()) {
            members.put(
                    id,
                    Stream.ofNullable(described.nodes().get(id))
                            .flatMap(n -> n.endpoints().stream())
                            .findFirst()
                            .map(at -> new RollNode(id, at.host(), at.port(), false, true))
                            .orElseGet(() -> new RollNode(id, "", 0, false, true)));
        }
        Set<Integer> serving = new TreeSet<>();
        Map<Integer, String> racks = new HashMap<>();
        for (Node broker : reader.registeredBrokers()) {
            racks.put(broker.id(), broker.hasRack() ? broker.rack() : "");
            members.put(
                    broker.id(),
                    new RollNode(
                            broker.id(),
                            broker.host(),
                            broker.port(),
                            true,
                            quorum.voters().contains(broker.id())));
            if (!broker.isFenced()) {
                serving.add(broker.id());
            }
        }
        return new RollSnapshot(members, serving, quorum, partitions, required, racks);
    }

    /** Unlike {@link #snapshotNodes}, needs no controller. */
    boolean isServing(int broker) {
        return AdminResults.of(admin.describeCluster(new DescribeClusterOptions().timeoutMs(SHORT_TIMEOUT_MS))
                        .nodes())
                .stream()
                .anyMatch(n -> n.id() == broker);
    }

    /** Whether this broker itself responds. Other brokers consider a killed broker alive until its session expires. */
    boolean responds(int broker) {
        try {
            var _ = AdminResults.of(admin.describeConfigs(
                            List.of(ReplicationThrottles.broker(broker)),
                            new DescribeConfigsOptions().timeoutMs(SHORT_TIMEOUT_MS))
                    .all());
            return true;
        } catch (RetriableException _) {
            return false;
        }
    }

    Optional<String> upgradeWarning() {
        FeatureMetadata features = AdminResults.of(admin.describeFeatures().featureMetadata());
        Map<String, Integer> levels = new TreeMap<>();
        features.finalizedFeatures().forEach((name, range) -> levels.put(name, (int) range.maxVersionLevel()));
        return ReleaseLevels.upgradeWarning(features.supportedFeatures().keySet(), levels);
    }

    /** What must be verified before the snapshot can be trusted for this node. Anything unknown counts as unsafe. */
    Optional<String> unverified(RollSnapshot now, RollNode node) {
        if (!now.isUp(node)) {
            return Optional.empty();
        }
        return now.serving().stream()
                .filter(id -> id != node.id() && !responds(id))
                .findFirst()
                .map(id -> "broker %d to respond or be fenced".formatted(id))
                .or(() -> RollSnapshot.summarize(node.broker() ? hidden(now, node.id()) : List.of())
                        .map(partitionList -> "permission to describe %s, which it hosts".formatted(partitionList)));
    }

    /** Brokers silently omit topics that the user may not describe, but DescribeLogDirs shows all of them. */
    private List<TopicPartition> hidden(RollSnapshot now, int broker) {
        return reader.logDirs(broker).stream()
                .flatMap(directory -> directory.allSizes().keySet().stream())
                .filter(partition -> !now.partitions().containsKey(partition))
                .toList();
    }

    void electPreferred(List<TopicPartition> partitions) {
        AdminResults.of(admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(partitions))
                        .partitions())
                .values()
                .forEach(error -> {
                    if (error.orElse(null) instanceof AuthorizationException denied) {
                        throw denied;
                    }
                });
    }
}
