package io.odradek.tools.transactions;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that {@code find-hanging} can query with DescribeProducers. Pure.
 *
 * @param leaderless the partitions that cannot be queried because they have no leader
 */
record SearchScope(List<TopicPartition> partitions, List<TopicPartition> leaderless) {

    /**
     * All partitions of {@code topics}.
     *
     * @param brokerId the broker to query, which limits the scope to its replicas; null for the leaders
     */
    static SearchScope of(Collection<TopicDescription> topics, @Nullable Integer brokerId) {
        SearchScope scope = new SearchScope(new ArrayList<>(), new ArrayList<>());
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo info : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.name(), info.partition());
                if (brokerId != null) {
                    if (replica(info, brokerId).isPresent()) {
                        scope.partitions.add(partition);
                    }
                } else {
                    (hasLeader(info) ? scope.partitions : scope.leaderless).add(partition);
                }
            }
        }
        return scope;
    }

    /** Returns an error if the leader, or the replica on {@code brokerId}, cannot be queried. */
    static Optional<String> validationError(TopicDescription topic, int partition, @Nullable Integer brokerId) {
        Optional<TopicPartitionInfo> found = topic.partitions().stream()
                .filter(info -> info.partition() == partition)
                .findFirst();
        if (found.isEmpty()) {
            return Optional.of("Topic %s has no partition %d; its last one is %d"
                    .formatted(topic.name(), partition, topic.partitions().size() - 1));
        }
        TopicPartitionInfo info = found.get();
        String name = topic.name() + "-" + partition;
        if (brokerId == null) {
            return hasLeader(info)
                    ? Optional.empty()
                    : Optional.of("Partition %s has no leader; start one of its brokers: %s"
                            .formatted(name, brokers(info.replicas())));
        }
        Optional<Node> replica = replica(info, brokerId);
        if (replica.isEmpty()) {
            return Optional.of("Broker %d has no replica of partition %s; its replicas are on brokers %s"
                    .formatted(brokerId, name, brokers(info.replicas())));
        }
        return replica.get().isEmpty()
                ? Optional.of(
                        "Broker %d, which has a replica of partition %s, is not running".formatted(brokerId, name))
                : Optional.empty();
    }

    private static Optional<Node> replica(TopicPartitionInfo info, int brokerId) {
        return info.replicas().stream().filter(node -> node.id() == brokerId).findFirst();
    }

    private static boolean hasLeader(TopicPartitionInfo info) {
        Node leader = info.leader();
        return leader != null && !leader.isEmpty();
    }

    private static String brokers(List<Node> nodes) {
        return nodes.stream().map(Node::idString).collect(Collectors.joining(", "));
    }
}
