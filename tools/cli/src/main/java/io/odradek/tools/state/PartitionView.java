package io.odradek.tools.state;

import java.util.List;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A partition's leader, replicas and ISR, as the cluster metadata reports them.
 *
 * @param leader {@link #NO_LEADER} if there is none
 * @param replicas the preferred leader first
 * @param eligible replicas outside the ISR that have, or last had, all committed records (KIP-966)
 */
public record PartitionView(
        TopicPartition id, int leader, List<Integer> replicas, List<Integer> isr, List<Integer> eligible) {
    public static final int NO_LEADER = -1;

    public PartitionView {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        eligible = List.copyOf(eligible);
    }

    /** A partition without eligible leader replicas. */
    public PartitionView(TopicPartition id, int leader, List<Integer> replicas, List<Integer> isr) {
        this(id, leader, replicas, isr, List.of());
    }

    public static List<PartitionView> of(TopicDescription topic) {
        return topic.partitions().stream()
                .map(info -> {
                    List<Integer> eligible = ids(info.elr());
                    return new PartitionView(
                            new TopicPartition(topic.name(), info.partition()),
                            info.leader() == null ? NO_LEADER : info.leader().id(),
                            ids(info.replicas()),
                            ids(info.isr()),
                            eligible.isEmpty() ? ids(info.lastKnownElr()) : eligible);
                })
                .toList();
    }

    private static List<Integer> ids(@Nullable List<Node> nodes) {
        return nodes == null ? List.of() : nodes.stream().map(Node::id).toList();
    }

    public String topic() {
        return id.topic();
    }

    public boolean hasLeader() {
        return leader >= 0;
    }

    /** Whether it has a leader and all replicas are in sync. */
    public boolean isFullyReplicated() {
        return hasLeader() && isr.containsAll(replicas);
    }

    public List<Integer> outOfSync() {
        return replicas.stream().filter(replica -> !isr.contains(replica)).toList();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
