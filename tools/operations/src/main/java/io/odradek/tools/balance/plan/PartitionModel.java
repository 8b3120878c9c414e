package io.odradek.tools.balance.plan;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition as the balancer's planner sees it, with the size and write rate of each replica.
 *
 * @param pinned whether it counts towards broker load but must not move
 */
public record PartitionModel(
        TopicPartition id, List<Integer> replicas, int leader, long bytes, double bytesPerSecond, boolean pinned) {}
