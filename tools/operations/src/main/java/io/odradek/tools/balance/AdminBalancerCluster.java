package io.odradek.tools.balance;

import io.odradek.tools.balance.run.BalancerCluster;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.partitions.AdminResults;
import io.odradek.tools.partitions.PartitionPlacement;
import io.odradek.tools.partitions.ReplicationThrottles;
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

/** Implements the balancer's cluster operations with the Kafka admin client. */
record AdminBalancerCluster(Admin admin) implements BalancerCluster {

    @Override
    public Set<Integer> brokers() {
        return AdminResults.of(admin.describeCluster().nodes()).stream()
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Map<TopicPartition, PartitionPlacement> placements(Set<String> topics) {
        return AdminResults.placements(admin, topics);
    }

    @Override
    public Map<TopicPartition, List<Integer>> reassignments() {
        Map<TopicPartition, List<Integer>> targets = new HashMap<>();
        AdminResults.of(admin.listPartitionReassignments().reassignments())
                .forEach((partition, move) -> targets.put(
                        partition,
                        move.replicas().stream()
                                .filter(id -> !move.removingReplicas().contains(id))
                                .toList()));
        return targets;
    }

    @Override
    public void reassign(Map<TopicPartition, List<Integer>> targets) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>();
        targets.forEach((partition, to) -> request.put(partition, Optional.of(new NewPartitionReassignment(to))));
        var _ = AdminResults.ofExisting(
                admin.alterPartitionReassignments(request).values());
    }

    @Override
    public Set<TopicPartition> cancel(Set<TopicPartition> partitions) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, Optional.empty()));
        Set<TopicPartition> cancelled = new HashSet<>(partitions);
        admin.alterPartitionReassignments(request).values().forEach((partition, reply) -> {
            try {
                AdminResults.of(reply);
            } catch (NoReassignmentInProgressException | UnknownTopicOrPartitionException _) {
                cancelled.remove(partition);
            }
        });
        return cancelled;
    }

    @Override
    public void electPreferred(Set<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            var _ = AdminResults.of(
                    admin.electLeaders(ElectionType.PREFERRED, partitions).partitions());
        }
    }

    @Override
    public Map<TopicPartitionReplica, ReplicaLocation> replicaLocations(Set<Integer> brokers) {
        Map<TopicPartitionReplica, ReplicaLocation> all = new HashMap<>();
        Map<TopicPartitionReplica, Long> futures = new HashMap<>();
        for (var broker : AdminResults.ofExisting(admin.describeLogDirs(brokers).descriptions())
                .entrySet()) {
            broker.getValue()
                    .forEach((path, directory) -> directory.replicaInfos().forEach((p, info) -> {
                        var replica = new TopicPartitionReplica(p.topic(), p.partition(), broker.getKey());
                        if (info.isFuture()) {
                            futures.put(replica, info.size());
                        } else {
                            all.put(replica, new ReplicaLocation(path, info.size(), -1));
                        }
                    }));
        }
        futures.forEach((replica, bytes) ->
                all.computeIfPresent(replica, (_, now) -> new ReplicaLocation(now.directory(), now.bytes(), bytes)));
        return all;
    }

    @Override
    public void moveLogDirs(Map<TopicPartitionReplica, String> directories) {
        admin.alterReplicaLogDirs(directories).values().forEach((replica, reply) -> {
            try {
                AdminResults.of(reply);
            } catch (InterruptException e) {
                throw e;
            } catch (KafkaException e) {
                throw new CommandException(
                        ("Broker %d refused to move %s-%d to log directory %s, which must be online and"
                                        + " not cordoned: %s")
                                .formatted(
                                        replica.brokerId(),
                                        replica.topic(),
                                        replica.partition(),
                                        directories.get(replica),
                                        Launcher.errorMessage(e)),
                        e);
            }
        });
    }

    @Override
    public Map<ConfigResource, Map<String, String>> throttles(Set<ConfigResource> resources) {
        Map<ConfigResource, Map<String, String>> all = new HashMap<>();
        AdminResults.ofExisting(admin.describeConfigs(resources).values())
                .forEach((resource, config) -> all.put(
                        resource,
                        config.entries().stream()
                                .filter(e -> ReplicationThrottles.isKey(e.name())
                                        && e.source() != ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                                .collect(Collectors.toMap(ConfigEntry::name, e -> Objects.toString(e.value(), "")))));
        return all;
    }

    @Override
    public void configure(Map<ConfigResource, Collection<AlterConfigOp>> changes) {
        var _ = AdminResults.ofExisting(admin.incrementalAlterConfigs(changes).values());
    }
}
