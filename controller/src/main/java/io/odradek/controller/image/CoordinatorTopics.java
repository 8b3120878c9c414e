package io.odradek.controller.image;

import java.util.Optional;
import java.util.Set;

/** The topics in which coordinators keep their state: Apache Kafka's internal ones. */
public final class CoordinatorTopics {
    public static final String GROUPS = "__consumer_offsets";
    public static final String TRANSACTIONS = "__transaction_state";
    public static final String SHARES = "__share_group_state";

    private static final Set<String> NAMES = Set.of(GROUPS, TRANSACTIONS, SHARES);

    private CoordinatorTopics() {}

    public static boolean contains(String topic) {
        return NAMES.contains(topic);
    }

    /**
     * Which partition of such a topic owns {@code id}, a group's or a transactional one, as Kafka's
     * clients and tools compute it.
     */
    public static int partitionOf(String id, int partitions) {
        int hash = id.hashCode();
        return (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % partitions;
    }

    /** That partition; empty while the topic is not there. */
    public static Optional<PartitionImage> partitionFor(ClusterImage image, String topic, String id) {
        return image.topic(topic).map(TopicImage::partitions).map(all -> all.get(partitionOf(id, all.size())));
    }
}
