package io.odradek.tools.balance.plan;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition and what each of its replicas weighs.
 *
 * @param pinned it counts, but stays as it is
 */
public record PartitionModel(
        TopicPartition id, List<Integer> replicas, int leader, long bytes, double bytesPerSecond, boolean pinned) {}
