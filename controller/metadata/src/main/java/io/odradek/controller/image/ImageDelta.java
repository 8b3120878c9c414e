package io.odradek.controller.image;

import io.odradek.controller.image.tiering.RemoteLogId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two metadata images. Its size is proportional to the change, not to the cluster; details are
 * read from {@code before} and {@code after}.
 *
 * @param topics topics that were created or deleted, or have a changed partition, by id
 * @param brokers registered, changed or unregistered brokers
 * @param configs resources with a changed dynamic config, including deleted topics
 * @param deletedTopics the ids whose entry in {@link ClusterImage#deletedTopics} was added, changed or removed
 * @param remoteLogs the partitions whose head was added, changed or removed; that alone does not put them in {@code topics}
 * @param tieringChanged whether anything else in {@link ClusterImage#tiering} changed
 * @param mirrorTopics the topics whose mirror state or ownership, or whose mirror's record, changed
 * @param mirrorsChanged whether anything in {@link ClusterImage#mirrors} changed
 */
public record ImageDelta(
        ClusterImage before,
        ClusterImage after,
        Map<UUID, TopicDelta> topics,
        Set<Integer> brokers,
        Set<ConfigResource> configs,
        boolean featuresChanged,
        boolean accessChanged,
        Set<UUID> deletedTopics,
        Set<RemoteLogId> remoteLogs,
        boolean tieringChanged,
        Set<UUID> mirrorTopics,
        boolean mirrorsChanged) {

    /** How a topic changed. A name that is deleted and created again is two topics. */
    public enum Kind {
        CREATED,
        CHANGED,
        REMOVED
    }

    /**
     * The change to one topic.
     *
     * @param partitions new or changed partitions by index; all partitions of a created or deleted topic
     */
    public record TopicDelta(UUID id, String name, Kind kind, List<PartitionDelta> partitions) {}

    /**
     * A partition before and after the change. Resolved once for all listeners, because producers wait while a failover
     * is applied.
     *
     * @param before null for a new partition
     * @param after null for a deleted partition
     */
    public record PartitionDelta(
            int index,
            @Nullable PartitionImage before,
            @Nullable PartitionImage after) {
        /** Whether the partition is new, gone or reassigned. */
        public boolean changesReplicas() {
            return before == null || after == null || !before.replicas().equals(after.replicas());
        }
    }

    /** Whether a topic that could be restored no longer can, because it was purged or restored. */
    public boolean endsRetention() {
        return deletedTopics.stream()
                .anyMatch(id -> before.deletedTopics().retained(id).isPresent()
                        && after.deletedTopics().retained(id).isEmpty());
    }

    public boolean isEmpty() {
        return remoteLogs.isEmpty() && changesOnlyHeads();
    }

    /** Whether existing remote logs have advanced, and nothing else changed. Such changes are frequent. */
    public boolean isRemoteLogProgress() {
        return !remoteLogs.isEmpty()
                && changesOnlyHeads()
                && remoteLogs.stream()
                        .allMatch(log -> before.tiering().head(log.topicId(), log.partition()) != null
                                && after.tiering().head(log.topicId(), log.partition()) != null);
    }

    private boolean changesOnlyHeads() {
        return topics.isEmpty()
                && !tieringChanged
                && !mirrorsChanged
                && brokers.isEmpty()
                && configs.isEmpty()
                && !featuresChanged
                && !accessChanged
                && deletedTopics.isEmpty()
                && before.deletedTopics()
                        .defaults()
                        .equals(after.deletedTopics().defaults());
    }

    /**
     * Compares any two images, as needed when a snapshot replaces the current one. The cost is proportional to the
     * larger image, counting only parts that differ.
     */
    public static ImageDelta between(ClusterImage before, ClusterImage after) {
        ImageChangeTracker changes = new ImageChangeTracker();
        changes.compare(before, after);
        return changes.delta(before, after);
    }
}
