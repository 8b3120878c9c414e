package io.odradek.controller.image;

import io.odradek.common.id.ReservedTopics;
import java.util.Optional;

/** The internal topics in which the group, transaction and share coordinators store their state. */
public final class CoordinatorTopics {
    public static final String GROUPS = ReservedTopics.GROUPS;
    public static final String TRANSACTIONS = ReservedTopics.TRANSACTIONS;
    public static final String SHARES = ReservedTopics.SHARES;

    private CoordinatorTopics() {}

    public static boolean contains(String topic) {
        return ReservedTopics.INTERNAL.contains(topic);
    }

    /**
     * Whether retention has to scan the records for delivery times. Only share groups wait for those, so a cluster that has
     * never had one does not pay for reading and decompressing every batch.
     */
    public static boolean hasHadShareGroups(ClusterImage image) {
        return image.topic(SHARES).isPresent();
    }

    /** The partition that owns a group id or transactional id, computed as Kafka's clients and tools do. */
    public static int partitionOf(String id, int partitions) {
        int hash = id.hashCode();
        return (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % partitions;
    }

    /** The partition that owns {@code id}; empty if the topic does not exist yet. */
    public static Optional<PartitionImage> partitionFor(ClusterImage image, String topic, String id) {
        return image.topic(topic).map(TopicImage::partitions).map(all -> all.get(partitionOf(id, all.size())));
    }
}
