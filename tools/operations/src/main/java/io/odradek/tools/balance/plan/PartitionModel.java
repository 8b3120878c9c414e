package io.odradek.tools.balance.plan;

import io.odradek.common.rack.LeaderPreference;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition as the balancer's planner sees it, with the size and write rate of each replica.
 *
 * @param pinned whether it counts towards broker load but must not move
 */
public record PartitionModel(
        TopicPartition id,
        List<Integer> replicas,
        int leader,
        long bytes,
        double bytesPerSecond,
        boolean pinned,
        LeaderPreference preference) {
    /** A partition whose leader may be in any rack. */
    public PartitionModel(
            TopicPartition id, List<Integer> replicas, int leader, long bytes, double bytesPerSecond, boolean pinned) {
        this(id, replicas, leader, bytes, bytesPerSecond, pinned, LeaderPreference.NONE);
    }
}
