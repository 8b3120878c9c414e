package io.odradek.tools.balance;

import static java.util.Objects.requireNonNull;

import io.odradek.tools.balance.plan.Broker;
import io.odradek.tools.balance.plan.Partition;
import io.odradek.tools.balance.plan.Plan;
import io.odradek.tools.balance.plan.Planner;
import io.odradek.tools.balance.run.Journal;
import io.odradek.tools.partitions.Placement;
import io.odradek.tools.partitions.Replies;
import io.odradek.tools.partitions.Throttles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * The cluster at one moment.
 *
 * @param sizes of the largest replica of each partition
 * @param moving what is being reassigned, between brokers or between directories
 */
record Survey(
        List<Broker> brokers,
        SortedMap<TopicPartition, Placement> placements,
        Map<TopicPartition, Long> sizes,
        Set<TopicPartition> moving) {

    /** The part of a disk that no plan fills. */
    private static final double RESERVE = 0.1;

    static Survey take(Admin admin) {
        List<Node> nodes = Replies.of(admin.describeCluster().nodes()).stream()
                .sorted(Comparator.comparingInt(Node::id))
                .toList();
        var placements = Replies.placements(admin, Replies.topics(admin));
        var configs = Replies.of(admin.describeConfigs(
                        nodes.stream().map(n -> Throttles.broker(n.id())).toList())
                .all());
        Set<TopicPartition> moving =
                new HashSet<>(new AdminCluster(admin).reassignments().keySet());
        Map<TopicPartition, Long> sizes = new HashMap<>();
        List<Broker> brokers = new ArrayList<>();
        for (Node node : nodes) {
            ConfigEntry cordons =
                    requireNonNull(configs.get(Throttles.broker(node.id()))).get("cordoned.log.dirs");
            var described = Replies.of(admin.describeLogDirs(List.of(node.id())).allDescriptions());
            List<Broker.Directory> directories = new ArrayList<>();
            new TreeMap<>(described.getOrDefault(node.id(), Map.of())).forEach((path, directory) -> {
                if (directory.error() == null) {
                    directories.add(
                            directory(path, directory, cordons == null ? "" : Objects.toString(cordons.value(), "")));
                }
                directory.replicaInfos().forEach((partition, replica) -> {
                    sizes.merge(partition, Math.max(0, replica.size()), Math::max);
                    if (replica.isFuture()) {
                        moving.add(partition);
                    }
                });
            });
            brokers.add(new Broker(node.id(), Objects.toString(node.rack(), ""), directories));
        }
        return new Survey(brokers, placements, sizes, moving);
    }

    /** @param cordons the broker's config, for not every broker that obeys it says so when it describes a directory */
    static Broker.Directory directory(String path, LogDirDescription described, String cordons) {
        boolean cordoned = described.isCordoned()
                || Arrays.stream(cordons.split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .anyMatch(name -> name.equals("*")
                                || Path.of(path)
                                        .normalize()
                                        .endsWith(Path.of(name).normalize()));
        long used = described.replicaInfos().values().stream()
                .mapToLong(r -> r.size())
                .sum();
        long usable = described.usableBytes().orElse(Long.MAX_VALUE / 2);
        long room = Math.max(0, usable - (long) (RESERVE * ((double) usable + used)));
        return new Broker.Directory(
                path, room, cordoned, cordoned ? described.replicaInfos().keySet() : Set.of());
    }

    /** Why this is no good time to balance. */
    List<String> troubles() {
        List<String> troubles = new ArrayList<>();
        if (!moving.isEmpty()) {
            troubles.add("%d partitions are being reassigned".formatted(moving.size()));
        }
        var ailing = placements.entrySet().stream()
                .filter(e -> !e.getValue().isWhole() && !moving.contains(e.getKey()))
                .toList();
        if (!ailing.isEmpty()) {
            troubles.add("%d partitions, such as %s, lack a leader or have replicas out of sync"
                    .formatted(ailing.size(), ailing.getFirst().getKey()));
        }
        return troubles;
    }

    Plan plan(WriteRates rates, Goals goals, Predicate<TopicPartition> resting) {
        List<Partition> partitions = new ArrayList<>();
        Set<Integer> open = brokers.stream()
                .filter(b -> b.directories().stream().noneMatch(Broker.Directory::cordoned))
                .map(Broker::id)
                .collect(Collectors.toSet());
        placements.forEach((id, at) -> {
            boolean atEase = open.containsAll(at.replicas());
            // The journal appears after the first plan, and must not be the reason for a second. It is only drained.
            if (!(atEase && id.topic().equals(Journal.TOPIC))) {
                boolean pinned = !at.isWhole()
                        || moving.contains(id)
                        || !goals.topics().matches(id.topic())
                        || (atEase && resting.test(id));
                partitions.add(new Partition(
                        id, at.replicas(), at.leader(), sizes.getOrDefault(id, 0L), rates.of(id), pinned));
            }
        });
        return Planner.plan(brokers, partitions, goals.tolerancePercent(), goals.movesMax());
    }
}
