package io.odradek.broker.metrics;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.common.rack.RackLayout;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Counts of partitions by state, computed from the metadata.
 *
 * @param local partitions with a replica on this broker
 * @param led partitions led by this broker; the next six counts are subsets of these
 * @param underReplicated with fewer in-sync replicas than the replication factor
 * @param underMinIsr with fewer in-sync replicas or racks than the minimum, so that acks=all is rejected
 * @param atMinIsr with exactly min.insync.replicas in sync
 * @param reassigning being reassigned
 * @param rackDependent that the loss of one rack would stop or lose
 * @param rackFallback that acknowledge writes in fewer racks than min.insync.racks
 * @param offlineLocal partitions whose local replica is in a failed log directory
 * @param total partitions in the cluster
 * @param offline partitions in the cluster without a leader
 * @param notPreferred partitions in the cluster not led by their preferred replica
 */
record PartitionCounts(
        int local,
        int led,
        int underReplicated,
        int underMinIsr,
        int atMinIsr,
        int reassigning,
        int rackDependent,
        int rackFallback,
        int offlineLocal,
        int total,
        int offline,
        int notPreferred) {
    /**
     * @param broker the broker whose replicas count as local
     * @param requirements by topic
     * @param failed that broker's failed log directories
     */
    static PartitionCounts of(
            ClusterImage image, int broker, Function<String, IsrRequirement> requirements, Set<UUID> failed) {
        var racks = new RackLayout(
                image.brokers().values().stream().collect(Collectors.toMap(BrokerImage::id, BrokerImage::rack)));
        int local = 0;
        int led = 0;
        int underReplicated = 0;
        int underMinIsr = 0;
        int atMinIsr = 0;
        int reassigning = 0;
        int rackDependent = 0;
        int rackFallback = 0;
        int offlineLocal = 0;
        int total = 0;
        int offline = 0;
        int notPreferred = 0;
        for (TopicImage topic : image.topics().values()) {
            IsrRequirement required = null;
            for (PartitionImage partition : topic.partitions()) {
                total++;
                offline += partition.leader() < 0 ? 1 : 0;
                notPreferred += partition.leader() == partition.replicas().getFirst() ? 0 : 1;
                if (partition.isReplica(broker)) {
                    local++;
                    UUID directory = partition.directory(broker);
                    offlineLocal += directory.equals(PartitionImage.LOST) || failed.contains(directory) ? 1 : 0;
                }
                if (partition.leader() != broker) {
                    continue;
                }
                led++;
                required = required == null ? requirements.apply(topic.name()) : required;
                int minIsr = required.minReplicas();
                int inSync = partition.isr().size();
                int replicationFactor = partition.replicationFactor();
                int effectiveMinIsr = Math.min(minIsr, replicationFactor);
                underReplicated += inSync < replicationFactor ? 1 : 0;
                underMinIsr +=
                        required.isMetBy(partition.isr(), replicationFactor, image::rackOf, partition.excusedRacks())
                                ? 0
                                : 1;
                rackFallback += partition.excusedRacks().isEmpty() ? 0 : 1;
                atMinIsr += inSync == effectiveMinIsr ? 1 : 0;
                rackDependent += racks.dependence(partition.replicas(), partition.addingReplicas(), minIsr)
                                .isPresent()
                        ? 1
                        : 0;
                reassigning += partition.addingReplicas().isEmpty()
                                && partition.removingReplicas().isEmpty()
                        ? 0
                        : 1;
            }
        }
        return new PartitionCounts(
                local,
                led,
                underReplicated,
                underMinIsr,
                atMinIsr,
                reassigning,
                rackDependent,
                rackFallback,
                offlineLocal,
                total,
                offline,
                notPreferred);
    }
}
