package io.odradek.tools.roll;

import io.odradek.tools.cluster.NodeSecurity;
import io.odradek.tools.partitions.AdminResults;
import io.odradek.tools.partitions.PartitionPlacement;
import io.odradek.tools.partitions.ReplicationThrottles;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Reads the cluster's state for a rolling restart. Every call blocks for a bounded time. */
record ClusterPoller(Admin admin) {
    private static final int SHORT_TIMEOUT_MS = 2_000;
    private static final int CONFIG_TIMEOUT_MS = 5_000;

    /**
     * @param withConfigs whether to read {@code min.insync.replicas}, which is the most expensive part with many
     *     topics
     */
    RollSnapshot snapshot(boolean withConfigs) {
        Set<String> topics = AdminResults.topics(admin);
        Map<String, Integer> minInSync = new HashMap<>();
        if (withConfigs) {
            var resources = topics.stream()
                    .map(t -> new ConfigResource(ConfigResource.Type.TOPIC, t))
                    .toList();
            AdminResults.ofExisting(admin.describeConfigs(resources).values())
                    .forEach((topic, config) -> minInSync.put(
                            topic.name(),
                            Integer.valueOf(
                                    config.get("min.insync.replicas").value().strip())));
        }
        return nodes(AdminResults.placements(admin, topics), minInSync);
    }

    /** Returns a snapshot without partitions. */
    RollSnapshot snapshotNodes() {
        return nodes(Map.of(), Map.of());
    }

    private RollSnapshot nodes(Map<TopicPartition, PartitionPlacement> partitions, Map<String, Integer> minInSync) {
        QuorumInfo quorum = AdminResults.of(admin.describeMetadataQuorum().quorumInfo());
        Map<Integer, RollNode> members = new TreeMap<>();
        Map<Integer, Long> caughtUp = new TreeMap<>();
        for (var voter : quorum.voters()) {
            int id = voter.replicaId();
            caughtUp.put(id, voter.lastCaughtUpTimestamp().orElse(-1));
            members.put(
                    id,
                    Stream.ofNullable(quorum.nodes().get(id))
                            .flatMap(n -> n.endpoints().stream())
                            .findFirst()
                            .map(at -> new RollNode(id, at.host(), at.port(), false, true))
                            .orElseGet(() -> new RollNode(id, "", 0, false, true)));
        }
        Set<Integer> serving = new TreeSet<>();
        for (Node broker : brokers()) {
            members.put(
                    broker.id(),
                    new RollNode(broker.id(), broker.host(), broker.port(), true, caughtUp.containsKey(broker.id())));
            if (!broker.isFenced()) {
                serving.add(broker.id());
            }
        }
        return new RollSnapshot(members, serving, quorum.leaderId(), caughtUp, partitions, minInSync);
    }

    private Collection<Node> brokers() {
        try {
            return AdminResults.of(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                    .nodes());
        } catch (UnsupportedVersionException _) {
            return AdminResults.of(admin.describeCluster().nodes());
        }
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

    /** Reads the configs of the unfenced brokers; one that does not respond or denies the request is omitted. */
    UpgradeSecurityReport securityChanges(RollSnapshot now) {
        Map<Integer, NodeSecurity> brokers = new TreeMap<>();
        admin.describeConfigs(
                        now.serving().stream().map(ReplicationThrottles::broker).toList(),
                        new DescribeConfigsOptions().timeoutMs(CONFIG_TIMEOUT_MS))
                .values()
                .forEach((broker, reply) -> ifAvailable(reply)
                        .ifPresent(config -> brokers.put(
                                Integer.valueOf(broker.name()),
                                new NodeSecurity(config.entries().stream()
                                        .filter(entry -> entry.value() != null)
                                        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value))))));
        boolean hasAcls = brokers.values().stream().anyMatch(node -> node.isEarlierRelease() && node.hasAuthorizer());
        return new UpgradeSecurityReport(
                brokers,
                now.serving().stream()
                        .filter(id -> !brokers.containsKey(id))
                        .sorted()
                        .toList(),
                NodeSecurity.isLegacy(AdminResults.of(admin.describeFeatures().featureMetadata())),
                hasAcls
                        ? ifAvailable(admin.describeAcls(AclBindingFilter.ANY).values())
                                .orElse(List.of())
                        : List.of());
    }

    private static <T> Optional<T> ifAvailable(Future<T> reply) {
        try {
            return Optional.of(AdminResults.of(reply));
        } catch (RetriableException | AuthorizationException | SecurityDisabledException _) {
            return Optional.empty();
        }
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
        return AdminResults.of(admin.describeLogDirs(List.of(broker)).allDescriptions())
                .getOrDefault(broker, Map.of())
                .values()
                .stream()
                .flatMap(directory -> directory.replicaInfos().keySet().stream())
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
