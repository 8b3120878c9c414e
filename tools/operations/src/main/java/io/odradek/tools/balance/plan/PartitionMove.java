package io.odradek.tools.balance.plan;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A planned reassignment of one partition: new replicas, or the same replicas in a new order. The first broker in
 * {@code to} becomes the leader.
 */
public record PartitionMove(TopicPartition partition, List<Integer> from, List<Integer> to, long bytes) {

    public List<Integer> addedReplicas() {
        return to.stream().filter(id -> !from.contains(id)).toList();
    }

    public boolean copies() {
        return !from.containsAll(to);
    }

    public long bytesToCopy() {
        return bytes * addedReplicas().size();
    }

    public PartitionMove reversed() {
        return new PartitionMove(partition, to, from, bytes);
    }
}
