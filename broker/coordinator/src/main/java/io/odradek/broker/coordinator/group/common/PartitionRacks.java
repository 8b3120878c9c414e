package io.odradek.broker.coordinator.group.common;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The racks in which a group's members can read a partition. A failover does not change them, and so causes no rebalance.
 *
 * @param leaderOnly whether members read from leaders, so that only the preferred replica counts
 */
public record PartitionRacks(ClusterImage image, boolean leaderOnly) {
    public Set<String> of(UUID topicId, int partition) {
        return image.partition(topicId, partition).map(this::of).orElse(Set.of());
    }

    private Set<String> of(PartitionImage partition) {
        List<Integer> replicas = partition.replicas();
        return replicas.stream()
                .filter(id -> !partition.removingReplicas().contains(id))
                .limit(leaderOnly ? 1 : replicas.size())
                .map(image::rackOf)
                .filter(rack -> !rack.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Changes when the racks of a partition of these topics do; 0 without racks. */
    public long hash(SortedSet<String> topics) {
        return topics.stream()
                .flatMap(name -> image.topic(name).stream())
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(partition -> of(partition).hashCode())
                .reduce(0, (hash, racks) -> hash * 1_000_003 + racks);
    }
}
