package io.odradek.controller.image;

import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.wire.control.metadata.DeferredMarker;
import io.odradek.wire.control.metadata.FormerName;
import io.odradek.wire.control.metadata.TopicReadersRecord;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/**
 * A deleted topic whose replicas the brokers retain, or one that was restored recently: its transaction markers and
 * former names are needed for a while after the restore. Immutable.
 *
 * @param name its name at the latest deletion
 * @param deletedMs epoch milliseconds, like {@code expiresMs}
 * @param deletionOffset the metadata offset of the latest deletion
 * @param partitions as they were at that deletion, like {@code configs}
 * @param formerNames of its earlier deletions
 * @param readers who could read it at that deletion; null if that is unknown
 * @param restoredMs epoch milliseconds; -1 while it is deleted
 * @param replicas the brokers' reports, by broker id
 * @param markers the outcomes of transactions that were open at a deletion, by producer id
 */
public record DeletedTopic(
        UUID id,
        String name,
        long deletedMs,
        long expiresMs,
        long deletionOffset,
        List<PartitionImage> partitions,
        Map<String, String> configs,
        List<FormerName> formerNames,
        @Nullable TopicReadersRecord readers,
        long restoredMs,
        PMap<Integer, RetainedReplicas> replicas,
        PMap<Long, List<DeferredMarker>> markers) {

    static final long NOT_RESTORED = -1;

    /**
     * What one broker has retained of the topic.
     *
     * @param missing its partitions that were purged or are in an offline log directory
     * @param stale whether the broker runs with a disk that may lack acknowledged records
     * @param purgedEnds the log end offsets of the replicas that it has purged for disk space, by partition
     * @param trackedDirs the ids under which exchanged directories are tracked now, by the partitions' directory assignment
     */
    public record RetainedReplicas(
            long bytes,
            Set<Integer> missing,
            boolean stale,
            Map<Integer, Long> purgedEnds,
            Map<UUID, UUID> trackedDirs) {

        /** What is assumed of a broker that has not reported yet. */
        public static final RetainedReplicas UNREPORTED = new RetainedReplicas(0, Set.of(), false, Map.of(), Map.of());

        /** With what the broker itself knows. */
        public RetainedReplicas reported(long newBytes, Set<Integer> newMissing, Map<Integer, Long> newPurgedEnds) {
            return new RetainedReplicas(newBytes, newMissing, stale, newPurgedEnds, trackedDirs);
        }

        /** Whether they are stale, and the return of no disk can change that. */
        public boolean isLost() {
            return stale && (trackedDirs.isEmpty() || trackedDirs.containsValue(PartitionImage.LOST));
        }
    }

    public boolean isRestored() {
        return restoredMs != NOT_RESTORED;
    }

    /** Whether the broker had a replica of that partition at the latest deletion. */
    public boolean hadReplica(int partition, int brokerId) {
        return partition < partitions.size() && partitions.get(partition).isReplica(brokerId);
    }

    public RetainedReplicas replicasOf(int brokerId) {
        return replicas.getOrDefault(brokerId, RetainedReplicas.UNREPORTED);
    }

    /** The directory that has what the broker's replica had at the deletion. */
    public UUID directory(PartitionImage partition, int brokerId) {
        UUID assigned = partition.directory(brokerId);
        return replicasOf(brokerId).trackedDirs().getOrDefault(assigned, assigned);
    }

    /** The replicas that had every committed record of {@code partition}, and are not known to have lost any. */
    public List<Integer> completeReplicas(PartitionImage partition) {
        return eligibleReplicas(partition).stream()
                .filter(broker -> !replicasOf(broker).stale())
                .toList();
    }

    /** The complete replicas, and those that are complete once their original disk returns. */
    public List<Integer> eligibleReplicas(PartitionImage partition) {
        return completeAtDeletion(partition)
                .filter(broker -> !replicasOf(broker).isLost() && isPresent(partition, broker))
                .toList();
    }

    private static Stream<Integer> completeAtDeletion(PartitionImage partition) {
        List<Integer> eligible = Stream.concat(partition.isr().stream(), partition.eligibleLeaderReplicas().stream())
                .toList();
        return (eligible.isEmpty() ? partition.lastKnownElr() : eligible).stream();
    }

    /**
     * Whether committed records of {@code partition} may be gone: no complete replica is left, and the remote log is not
     * known to reach the end of the purged ones.
     */
    public boolean mayHaveLostRecords(PartitionImage partition, TieringImage tiering) {
        @Nullable RemoteLogHead head = tiering.head(id, partition.partition());
        long end = completeAtDeletion(partition)
                .filter(broker -> !replicasOf(broker).stale())
                .mapToLong(broker -> replicasOf(broker).purgedEnds().getOrDefault(partition.partition(), -1L))
                .max()
                .orElse(-1);
        return completeReplicas(partition).isEmpty() && (head == null || end < 0 || head.nextUploadOffset() < end);
    }

    /** Whether the broker has its replica, as far as is known. */
    public boolean isPresent(PartitionImage partition, int brokerId) {
        return !replicasOf(brokerId).missing().contains(partition.partition());
    }

    /** When it was last deleted under {@code topicName}, in epoch milliseconds. */
    public OptionalLong deletedMsAs(String topicName) {
        return name.equals(topicName)
                ? OptionalLong.of(deletedMs)
                : formerNames.stream()
                        .filter(former -> former.getName().equals(topicName))
                        .mapToLong(FormerName::getDeletedMs)
                        .max();
    }

    /** Whether the outcome of the producer's transaction that was open at the latest deletion is known. */
    public boolean hasMarker(long producerId, int partition) {
        return markers.getOrDefault(producerId, List.of()).stream().anyMatch(marker -> {
            int index = marker.getPartitionsList().indexOf(partition);
            return index >= 0
                    && marker.getLeaderEpochs(index)
                            == partitions.get(partition).leaderEpoch();
        });
    }

    /** Every name under which it was deleted. */
    public Stream<String> names() {
        return Stream.concat(Stream.of(name), formerNames.stream().map(FormerName::getName))
                .distinct();
    }

    DeletedTopic with(
            long newRestoredMs,
            PMap<Integer, RetainedReplicas> newReplicas,
            PMap<Long, List<DeferredMarker>> newMarkers) {
        return new DeletedTopic(
                id,
                name,
                deletedMs,
                expiresMs,
                deletionOffset,
                partitions,
                configs,
                formerNames,
                readers,
                newRestoredMs,
                newReplicas,
                newMarkers);
    }
}
