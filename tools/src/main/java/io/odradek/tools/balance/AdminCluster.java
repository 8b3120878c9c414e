package io.odradek.tools.balance;

import io.odradek.tools.balance.run.Cluster;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.partitions.Placement;
import io.odradek.tools.partitions.Replies;
import io.odradek.tools.partitions.Throttles;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The cluster by the Kafka protocol. */
record AdminCluster(Admin admin) implements Cluster {

    @Override
    public Set<Integer> brokers() {
        return Replies.of(admin.describeCluster().nodes()).stream()
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Map<TopicPartition, Placement> placements(Set<String> topics) {
        return Replies.placements(admin, topics);
    }

    @Override
    public Map<TopicPartition, List<Integer>> reassignments() {
        Map<TopicPartition, List<Integer>> targets = new HashMap<>();
        Replies.of(admin.listPartitionReassignments().reassignments())
                .forEach((partition, move) -> targets.put(
                        partition,
                        move.replicas().stream()
                                .filter(id -> !move.removingReplicas().contains(id))
                                .toList()));
        return targets;
    }

    @Override
    public void reassign(Map<TopicPartition, List<Integer>> targets) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> asked = new HashMap<>();
        targets.forEach((partition, to) -> asked.put(partition, Optional.of(new NewPartitionReassignment(to))));
        var _ = Replies.ofExisting(admin.alterPartitionReassignments(asked).values());
    }

    @Override
    public Set<TopicPartition> cancel(Set<TopicPartition> partitions) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, Optional.empty()));
        Set<TopicPartition> cancelled = new HashSet<>(partitions);
        admin.alterPartitionReassignments(asked).values().forEach((partition, reply) -> {
            try {
                Replies.of(reply);
            } catch (NoReassignmentInProgressException | UnknownTopicOrPartitionException _) {
                cancelled.remove(partition);
            }
        });
        return cancelled;
    }

    @Override
    public void electPreferred(Set<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            var _ = Replies.of(
                    admin.electLeaders(ElectionType.PREFERRED, partitions).partitions());
        }
    }

    @Override
    public Map<TopicPartitionReplica, Stored> stored(Set<Integer> brokers) {
        Map<TopicPartitionReplica, Stored> all = new HashMap<>();
        Map<TopicPartitionReplica, Long> futures = new HashMap<>();
        for (var broker : Replies.ofExisting(admin.describeLogDirs(brokers).descriptions())
                .entrySet()) {
            broker.getValue()
                    .forEach((path, directory) -> directory.replicaInfos().forEach((p, info) -> {
                        var replica = new TopicPartitionReplica(p.topic(), p.partition(), broker.getKey());
                        if (info.isFuture()) {
                            futures.put(replica, info.size());
                        } else {
                            all.put(replica, new Stored(path, info.size(), -1));
                        }
                    }));
        }
        futures.forEach((replica, bytes) ->
                all.computeIfPresent(replica, (_, now) -> new Stored(now.directory(), now.bytes(), bytes)));
        return all;
    }

    @Override
    public void shift(Map<TopicPartitionReplica, String> directories) {
        admin.alterReplicaLogDirs(directories).values().forEach((replica, reply) -> {
            try {
                Replies.of(reply);
            } catch (InterruptException e) {
                throw e;
            } catch (KafkaException e) {
                throw new Failure(
                        "Broker %d does not put %s-%d into %s, which must be online and not cordoned: %s"
                                .formatted(
                                        replica.brokerId(),
                                        replica.topic(),
                                        replica.partition(),
                                        directories.get(replica),
                                        Launcher.sentence(e)),
                        e);
            }
        });
    }

    @Override
    public Map<ConfigResource, Map<String, String>> throttles(Set<ConfigResource> resources) {
        Map<ConfigResource, Map<String, String>> all = new HashMap<>();
        Replies.ofExisting(admin.describeConfigs(resources).values())
                .forEach((resource, config) -> all.put(
                        resource,
                        config.entries().stream()
                                .filter(e -> Throttles.isKey(e.name())
                                        && e.source() != ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                                .collect(Collectors.toMap(ConfigEntry::name, e -> Objects.toString(e.value(), "")))));
        return all;
    }

    @Override
    public void configure(Map<ConfigResource, Collection<AlterConfigOp>> changes) {
        var _ = Replies.ofExisting(admin.incrementalAlterConfigs(changes).values());
    }
}
