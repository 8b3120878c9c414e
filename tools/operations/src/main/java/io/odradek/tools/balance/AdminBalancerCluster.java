package io.odradek.tools.balance;

import io.odradek.tools.balance.run.BalancerCluster;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.partitions.AdminResults;
import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.state.ClusterReader;
import io.odradek.tools.state.LogDirView;
import io.odradek.tools.state.PartitionView;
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
final class AdminBalancerCluster implements BalancerCluster {
    private final Admin admin;
    private final ClusterReader reader;

    AdminBalancerCluster(Admin admin) {
        this.admin = admin;
        this.reader = new ClusterReader(admin);
    }

    @Override
    public Set<Integer> brokers() {
        return reader.brokers().stream().map(Node::id).collect(Collectors.toSet());
    }

    @Override
    public Map<TopicPartition, PartitionView> placements(Set<String> topics) {
        return reader.partitions(topics);
    }

    @Override
    public Map<TopicPartition, List<Integer>> reassignments() {
        return reader.reassignments();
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
        reader.logDirs(brokers).forEach((broker, directories) -> {
            for (LogDirView directory : directories) {
                directory
                        .sizes()
                        .forEach((p, bytes) ->
                                all.put(replica(p, broker), new ReplicaLocation(directory.path(), bytes, -1)));
                directory.futureSizes().forEach((p, bytes) -> futures.put(replica(p, broker), bytes));
            }
        });
        futures.forEach((replica, bytes) ->
                all.computeIfPresent(replica, (_, now) -> new ReplicaLocation(now.directory(), now.bytes(), bytes)));
        return all;
    }

    private static TopicPartitionReplica replica(TopicPartition partition, int broker) {
        return new TopicPartitionReplica(partition.topic(), partition.partition(), broker);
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
