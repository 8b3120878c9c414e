package io.odradek.tools.balance;

import static java.util.Objects.requireNonNull;

import io.odradek.common.rack.LeaderPreference;
import io.odradek.tools.balance.plan.BalancePlan;
import io.odradek.tools.balance.plan.BalancePlanner;
import io.odradek.tools.balance.plan.BrokerModel;
import io.odradek.tools.balance.plan.PartitionModel;
import io.odradek.tools.balance.run.BalanceJournal;
import io.odradek.tools.partitions.AdminResults;
import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.state.ClusterReader;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.LogDirView;
import io.odradek.tools.state.PartitionView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * The balancer's view of the cluster at one moment: brokers, replica assignments, partition sizes and running
 * reassignments.
 *
 * @param sizes the size of each partition's largest replica
 * @param moving the partitions being reassigned, between brokers or between log directories
 */
record ClusterSnapshot(
        List<BrokerModel> brokers,
        SortedMap<TopicPartition, PartitionView> placements,
        Map<TopicPartition, Long> sizes,
        Set<TopicPartition> moving,
        Map<String, LeaderPreference> preferences) {

    /** The fraction of a disk that a plan always leaves free. */
    private static final double RESERVED_FRACTION = 0.1;

    static ClusterSnapshot capture(Admin admin) {
        var reader = new ClusterReader(admin);
        List<Node> nodes = reader.brokers();
        var placements = reader.partitions(reader.topics());
        var configs = AdminResults.of(admin.describeConfigs(nodes.stream()
                        .map(n -> ReplicationThrottles.broker(n.id()))
                        .toList())
                .all());
        Set<TopicPartition> moving = new HashSet<>(reader.reassignments().keySet());
        Map<TopicPartition, Long> sizes = new HashMap<>();
        List<BrokerModel> brokers = new ArrayList<>();
        for (Node node : nodes) {
            String cordons = ConfigView.ofBroker(requireNonNull(configs.get(ReplicationThrottles.broker(node.id()))))
                    .text("cordoned.log.dirs");
            List<BrokerModel.Directory> directories = new ArrayList<>();
            for (LogDirView directory : reader.logDirs(node.id())) {
                if (!directory.failed()) {
                    directories.add(directory(directory, cordons));
                }
                directory.allSizes().forEach((partition, bytes) -> sizes.merge(partition, bytes, Math::max));
                moving.addAll(directory.futureSizes().keySet());
            }
            brokers.add(new BrokerModel(node.id(), Objects.toString(node.rack(), ""), directories));
        }
        Map<String, LeaderPreference> preferences = new HashMap<>();
        if (nodes.stream().anyMatch(Node::hasRack)) {
            reader.rackSettings(placements.keySet().stream()
                            .map(TopicPartition::topic)
                            .collect(Collectors.toSet()))
                    .forEach((topic, settings) -> preferences.put(topic, settings.leaders()));
        }
        return new ClusterSnapshot(brokers, placements, sizes, moving, preferences);
    }

    /**
     * @param cordons the broker's {@code cordoned.log.dirs}, because not every broker that honours it reports it
     *     in DescribeLogDirs
     */
    static BrokerModel.Directory directory(LogDirView directory, String cordons) {
        boolean cordoned = directory.cordoned()
                || Arrays.stream(cordons.split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .anyMatch(name -> name.equals("*")
                                || Path.of(directory.path())
                                        .normalize()
                                        .endsWith(Path.of(name).normalize()));
        Map<TopicPartition, Long> replicas = directory.allSizes();
        long used = replicas.values().stream().mapToLong(bytes -> bytes).sum();
        long usable = directory.usableBytes() < 0 ? Long.MAX_VALUE / 2 : directory.usableBytes();
        long freeBytes = Math.max(0, usable - (long) (RESERVED_FRACTION * ((double) usable + used)));
        return new BrokerModel.Directory(
                directory.path(), freeBytes, cordoned, cordoned ? replicas.keySet() : Set.of());
    }

    /** The reasons not to balance now; empty for a healthy cluster. */
    List<String> healthIssues() {
        List<String> healthIssues = new ArrayList<>();
        if (!moving.isEmpty()) {
            healthIssues.add("%d partitions are being reassigned".formatted(moving.size()));
        }
        var unhealthy = placements.entrySet().stream()
                .filter(e -> !e.getValue().isFullyReplicated() && !moving.contains(e.getKey()))
                .toList();
        if (!unhealthy.isEmpty()) {
            healthIssues.add("%d partitions, such as %s, are offline or under-replicated"
                    .formatted(unhealthy.size(), unhealthy.getFirst().getKey()));
        }
        return healthIssues;
    }

    BalancePlan plan(WriteRateEstimator rates, BalanceOptions balanceOptions, Predicate<TopicPartition> inCooldown) {
        List<PartitionModel> partitions = new ArrayList<>();
        Set<Integer> uncordonedBrokers = brokers.stream()
                .filter(b -> b.directories().stream().noneMatch(BrokerModel.Directory::cordoned))
                .map(BrokerModel::id)
                .collect(Collectors.toSet());
        placements.forEach((id, at) -> {
            boolean uncordoned = uncordonedBrokers.containsAll(at.replicas());
            // The journal topic is created after the first plan and must not trigger a second one, so it moves only
            // when it is drained.
            if (!(uncordoned && id.topic().equals(BalanceJournal.TOPIC))) {
                boolean pinned = !at.isFullyReplicated()
                        || moving.contains(id)
                        || !balanceOptions.topics().matches(id.topic())
                        || (uncordoned && inCooldown.test(id));
                partitions.add(new PartitionModel(
                        id,
                        at.replicas(),
                        at.leader(),
                        sizes.getOrDefault(id, 0L),
                        rates.of(id),
                        pinned,
                        preferences.getOrDefault(id.topic(), LeaderPreference.NONE)));
            }
        });
        return BalancePlanner.plan(brokers, partitions, balanceOptions.tolerancePercent(), balanceOptions.maxMoves());
    }
}
