package io.odradek.tools.balance.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/**
 * An in-memory cluster, journal log and clock for balancer tests. A hook runs before every operation, so that a test
 * can inject a fault at any step.
 */
final class SimulatedBalancerCluster implements BalancerCluster, BalancerClock {
    private record Moving(List<Integer> from, List<Integer> to, long sinceMs) {}

    final Map<TopicPartition, PartitionView> placements = new HashMap<>();
    final Map<ConfigResource, Map<String, String>> configs = new HashMap<>();
    final Set<Integer> alive = new HashSet<>(Set.of(1, 2, 3));
    final List<BalanceJournalLog.Entry> entries = new ArrayList<>();
    final Map<TopicPartitionReplica, ReplicaLocation> disks = new HashMap<>();
    long copyMs = 150;
    int mostAtOnce;
    Runnable beforeEach = () -> {};

    private final Map<TopicPartition, Moving> moving = new HashMap<>();
    private long nowMs;

    BalanceJournalLog log() {
        return new BalanceJournalLog() {
            private int read;

            @Override
            public void append(BalanceJournalLog.Entry entry) {
                beforeEach.run();
                entries.add(entry);
            }

            @Override
            public List<BalanceJournalLog.Entry> poll() {
                var entriesRead = List.copyOf(entries.subList(read, entries.size()));
                read = entries.size();
                return entriesRead;
            }
        };
    }

    boolean isMoving() {
        return !moving.isEmpty();
    }

    void place(TopicPartition partition, List<Integer> replicas) {
        PartitionView before = placements.get(partition);
        int leader = before != null && replicas.contains(before.leader()) ? before.leader() : replicas.getFirst();
        placements.put(partition, new PartitionView(partition, leader, replicas, replicas));
    }

    void begin(TopicPartition partition, List<Integer> to) {
        PartitionView now = requireNonNull(placements.get(partition));
        moving.put(partition, new Moving(now.replicas(), to, nowMs));
        placements.put(
                partition,
                new PartitionView(
                        partition,
                        now.leader(),
                        Stream.concat(to.stream(), now.replicas().stream())
                                .distinct()
                                .toList(),
                        now.isr()));
        mostAtOnce = Math.max(mostAtOnce, moving.size());
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public void sleep(long ms) {
        beforeEach.run();
        nowMs += ms;
        Map.copyOf(moving).forEach((partition, move) -> {
            if (nowMs - move.sinceMs() >= copyMs) {
                moving.remove(partition);
                place(partition, move.to());
            }
        });
    }

    @Override
    public Set<Integer> brokers() {
        return Set.copyOf(alive);
    }

    @Override
    public Map<TopicPartition, PartitionView> placements(Set<String> topics) {
        return Map.copyOf(placements);
    }

    @Override
    public Map<TopicPartition, List<Integer>> reassignments() {
        return moving.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().to()));
    }

    @Override
    public void reassign(Map<TopicPartition, List<Integer>> targets) {
        beforeEach.run();
        targets.forEach((partition, to) -> {
            List<Integer> from = requireNonNull(placements.get(partition)).replicas();
            if (from.containsAll(to)) {
                place(partition, to);
            } else {
                to.stream().filter(id -> !from.contains(id)).forEach(id -> assertThrottled(partition, id));
                begin(partition, to);
            }
        });
    }

    private void assertThrottled(TopicPartition partition, int addedReplica) {
        String list = configs.getOrDefault(new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()), Map.of())
                .getOrDefault(ReplicationThrottles.FOLLOWERS, "");
        assertTrue(
                list.equals("*") || List.of(list.split(",")).contains(partition.partition() + ":" + addedReplica),
                list);
        assertTrue(configs.getOrDefault(ReplicationThrottles.broker(addedReplica), Map.of())
                .keySet()
                .containsAll(ReplicationThrottles.RATES));
    }

    @Override
    public Set<TopicPartition> cancel(Set<TopicPartition> partitions) {
        beforeEach.run();
        for (TopicPartition partition : partitions) {
            List<Integer> from = requireNonNull(moving.remove(partition)).from();
            place(
                    partition,
                    requireNonNull(placements.get(partition)).replicas().stream()
                            .filter(from::contains)
                            .toList());
        }
        return partitions;
    }

    @Override
    public void electPreferred(Set<TopicPartition> partitions) {
        beforeEach.run();
        partitions.forEach(p -> placements.computeIfPresent(
                p, (_, now) -> new PartitionView(p, now.replicas().getFirst(), now.replicas(), now.isr())));
    }

    @Override
    public Map<TopicPartitionReplica, ReplicaLocation> replicaLocations(Set<Integer> brokers) {
        return Map.copyOf(disks);
    }

    @Override
    public void moveLogDirs(Map<TopicPartitionReplica, String> directories) {
        beforeEach.run();
        directories.forEach((replica, path) -> disks.put(replica, new ReplicaLocation(path, 0, -1)));
    }

    @Override
    public Map<ConfigResource, Map<String, String>> throttles(Set<ConfigResource> resources) {
        return resources.stream().collect(Collectors.toMap(r -> r, r -> Map.copyOf(configs.getOrDefault(r, Map.of()))));
    }

    @Override
    public void configure(Map<ConfigResource, Collection<AlterConfigOp>> changes) {
        changes.forEach((resource, operations) -> {
            beforeEach.run();
            assertTrue(
                    resource.type() == ConfigResource.Type.TOPIC || alive.contains(Integer.valueOf(resource.name())));
            Map<String, String> set = new HashMap<>(configs.getOrDefault(resource, Map.of()));
            for (AlterConfigOp operation : operations) {
                String key = operation.configEntry().name();
                String value = operation.configEntry().value();
                switch (operation.opType()) {
                    case SET -> set.put(key, value);
                    case DELETE -> set.remove(key);
                    case APPEND -> set.merge(key, value, (old, more) -> old + "," + more);
                    case SUBTRACT ->
                        set.put(
                                key,
                                Stream.of(set.getOrDefault(key, "").split(","))
                                        .filter(item ->
                                                !List.of(value.split(",")).contains(item))
                                        .collect(Collectors.joining(",")));
                }
            }
            configs.put(resource, set);
            configs.values().removeIf(Map::isEmpty);
        });
    }
}
