package io.odradek.tools.state;

import io.odradek.tools.partitions.AdminResults;
import io.odradek.tools.partitions.PartitionJson;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Reads a cluster's state with the admin client. Each call blocks up to the client's own timeout and throws the
 * client's exception. Topics that are deleted in the meantime are omitted. Thread-safe.
 */
public record ClusterReader(Admin admin) {

    /** The unfenced brokers, ordered by id. */
    public List<Node> brokers() {
        return AdminResults.of(admin.describeCluster().nodes()).stream()
                .sorted(Comparator.comparingInt(Node::id))
                .toList();
    }

    /** Includes fenced brokers, unless the cluster is too old to list them. */
    public Collection<Node> registeredBrokers() {
        try {
            return AdminResults.of(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                    .nodes());
        } catch (UnsupportedVersionException _) {
            return brokers();
        }
    }

    /** All topic names, including internal ones. */
    public Set<String> topics() {
        return AdminResults.of(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    public SortedMap<TopicPartition, PartitionView> partitions(Collection<String> topics) {
        SortedMap<TopicPartition, PartitionView> all = new TreeMap<>(PartitionJson.ORDER);
        AdminResults.ofExisting(admin.describeTopics(topics).topicNameValues())
                .values()
                .forEach(topic -> PartitionView.of(topic).forEach(partition -> all.put(partition.id(), partition)));
        return all;
    }

    /** By topic name, with only the keys that pass {@code keys}. */
    public Map<String, ConfigView> topicConfigs(Collection<String> topics, Predicate<String> keys) {
        var resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        Map<String, ConfigView> all = new HashMap<>();
        AdminResults.ofExisting(admin.describeConfigs(resources).values())
                .forEach((topic, config) -> all.put(topic.name(), ConfigView.ofTopic(config, keys)));
        return all;
    }

    /** By topic name. */
    public Map<String, RackSettings> rackSettings(Collection<String> topics) {
        Map<String, RackSettings> all = new HashMap<>();
        ConfigView broker = brokers().stream()
                .findFirst()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .map(resource -> ConfigView.ofBroker(
                        AdminResults.of(admin.describeConfigs(List.of(resource)).all())
                                .values()
                                .iterator()
                                .next()))
                .orElse(ConfigView.UNKNOWN);
        topicConfigs(topics, RackSettings.KEYS::contains)
                .forEach((topic, config) -> all.put(topic, RackSettings.of(config, broker)));
        return all;
    }

    public List<LogDirView> logDirs(int broker) {
        return logDirs(List.of(broker)).getOrDefault(broker, List.of());
    }

    /** By broker id. */
    public Map<Integer, List<LogDirView>> logDirs(Collection<Integer> brokers) {
        Map<Integer, List<LogDirView>> all = new HashMap<>();
        AdminResults.ofExisting(admin.describeLogDirs(brokers).descriptions())
                .forEach((broker, byPath) -> all.put(broker, LogDirView.of(byPath)));
        return all;
    }

    /** The partitions being reassigned, with their target replicas. */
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

    public Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec) {
        var results = admin.listOffsets(partitions.stream().collect(Collectors.toMap(p -> p, _ -> spec)));
        return AdminResults.ofExisting(partitions.stream()
                .collect(
                        Collectors.toMap(p -> p, p -> results.partitionResult(p).thenApply(info -> info.offset()))));
    }
}
