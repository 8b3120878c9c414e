package io.odradek.controller.image;

import io.odradek.common.id.KafkaUuid;
import java.util.UUID;

/**
 * The directories of one cluster in the bucket. Each ends with a slash.
 *
 * @param root {@code <cluster id>-<store id>/}; the random store id separates clusters that have the same cluster id
 */
public record BucketLayout(String root) {

    private static final int CLUSTER_ID_CHARS_MAX = 100;

    /** A cluster id can be any text, so the characters that a key cannot have are replaced. */
    public static BucketLayout of(String clusterId, String storeId) {
        String safe = clusterId.replaceAll("[^A-Za-z0-9_-]", "_");
        return new BucketLayout(safe.substring(0, Math.min(safe.length(), CLUSTER_ID_CHARS_MAX)) + "-" + storeId + "/");
    }

    /** @throws IllegalStateException if the cluster has no store id yet */
    public static BucketLayout of(ClusterImage image) {
        if (image.tiering().storeId().isEmpty()) {
            throw new IllegalStateException("The cluster has no store id yet");
        }
        return of(image.clusterId(), image.tiering().storeId());
    }

    public static boolean isValidStoreId(String storeId) {
        return storeId.matches("[A-Za-z0-9_-]{1,64}");
    }

    /** The key of the object by which brokers recognize the cluster's bucket. */
    public String marker() {
        return root + "cluster.json";
    }

    public String backups() {
        return root + "backups/";
    }

    public String topic(UUID topicId) {
        return root + "topics/" + KafkaUuid.print(topicId) + "/";
    }

    /** @param leaderEpoch that of the activation, so that a partition that is tiered again gets a new directory */
    public String remoteLog(UUID topicId, int partition, int leaderEpoch) {
        return topic(topicId) + partition + "-" + leaderEpoch + "/";
    }
}
