package io.odradek.tools.balance.plan;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Other replicas for a partition, or the same in another order. The first of {@code to} is to lead. */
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
