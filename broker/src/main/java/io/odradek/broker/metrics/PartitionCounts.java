package io.odradek.broker.metrics;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToIntFunction;

/**
 * How partitions are, as metadata have it.
 *
 * @param local with a replica on this broker
 * @param led by it; so are the next four
 * @param underReplicated with fewer replicas in sync than there should be
 * @param underMinIsr with fewer than min.insync.replicas: acks=all is refused
 * @param atMinIsr with just as many
 * @param reassigning that move to other brokers
 * @param offlineLocal whose replica here is in a directory that failed
 * @param total of the cluster
 * @param offline that nobody leads
 * @param notPreferred that another than the preferred replica leads
 */
record PartitionCounts(
        int local,
        int led,
        int underReplicated,
        int underMinIsr,
        int atMinIsr,
        int reassigning,
        int offlineLocal,
        int total,
        int offline,
        int notPreferred) {
    /**
     * @param broker whose partitions are {@code here}
     * @param minInSync by topic
     * @param failed directories of that broker
     */
    static PartitionCounts of(ClusterImage image, int broker, ToIntFunction<String> minInSync, Set<UUID> failed) {
        int local = 0;
        int led = 0;
        int underReplicated = 0;
        int underMinIsr = 0;
        int atMinIsr = 0;
        int reassigning = 0;
        int offlineLocal = 0;
        int total = 0;
        int offline = 0;
        int notPreferred = 0;
        for (TopicImage topic : image.topics().values()) {
            int minIsr = -1;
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
                minIsr = minIsr < 0 ? minInSync.applyAsInt(topic.name()) : minIsr;
                int inSync = partition.isr().size();
                int replicationFactor = partition.replicas().size();
                int effectiveMinIsr = Math.min(minIsr, replicationFactor);
                underReplicated += inSync < replicationFactor - partition.addingReplicas().size() ? 1 : 0;
                underMinIsr += inSync < effectiveMinIsr ? 1 : 0;
                atMinIsr += inSync == effectiveMinIsr ? 1 : 0;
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
                offlineLocal,
                total,
                offline,
                notPreferred);
    }
}
