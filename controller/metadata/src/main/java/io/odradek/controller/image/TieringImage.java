package io.odradek.controller.image;

import io.odradek.common.objectstore.BackupAdvice;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.image.tiering.StoreVerification;
import io.odradek.wire.control.tiering.BackupAttempt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The part of the metadata image that describes tiered storage. Immutable.
 *
 * @param heads by topic id and partition; includes the deleted topics that can still be restored
 * @param untieredStarts by topic id and partition; see {@link #untieredStart}
 * @param purgeTasks by directory
 * @param verifications by broker id
 * @param supportingBrokers the broker epochs of the registrations with an object store, by broker id
 * @param enabledOffset the metadata offset at which the feature was last raised
 * @param storeId empty until a broker has written the cluster's marker to the bucket
 * @param backup null until a backup is published
 * @param backupAttempt the backup that is in progress, or else the last one that was begun
 */
public record TieringImage(
        PMap<UUID, PMap<Integer, RemoteLogHead>> heads,
        PMap<UUID, PMap<Integer, Long>> untieredStarts,
        PMap<String, PurgeTask> purgeTasks,
        PMap<Integer, StoreVerification> verifications,
        PMap<Integer, Long> supportingBrokers,
        long enabledOffset,
        String storeId,
        @Nullable BackupPin backup,
        BackupAttempt backupAttempt) {

    /** No release depends on it. It is on while the cluster uses an object store, which every broker must then have. */
    public static final String FEATURE = "tiered.storage.version";

    /** The highest level of {@link #FEATURE}. */
    public static final int LEVEL = 1;

    public static final TieringImage EMPTY = new TieringImage(
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            0,
            "",
            null,
            BackupAttempt.getDefaultInstance());

    public @Nullable RemoteLogHead head(UUID topicId, int partition) {
        return headsOf(topicId).get(partition);
    }

    /** By partition. */
    public PMap<Integer, RemoteLogHead> headsOf(UUID topicId) {
        return heads.getOrDefault(topicId, HashTreePMap.empty());
    }

    /**
     * The offset at or below which every intact replica started when the partition's last remote log was removed. Null
     * if none was removed, or if a quorum recovery has made that offset uncertain.
     */
    public @Nullable Long untieredStart(UUID topicId, int partition) {
        return untieredStartsOf(topicId).get(partition);
    }

    /** By partition. */
    public PMap<Integer, Long> untieredStartsOf(UUID topicId) {
        return untieredStarts.getOrDefault(topicId, HashTreePMap.empty());
    }

    public boolean isVerified(int brokerId) {
        @Nullable StoreVerification verification = verifications.get(brokerId);
        return verification != null && verification.verified();
    }

    /** Whether the broker has an object store. */
    public boolean isSupportedBy(BrokerImage broker) {
        @Nullable Long epoch = supportingBrokers.get(broker.id());
        return epoch != null && epoch == broker.epoch();
    }

    /** What a message says before it offers to accept a loss, with a final space; empty if there is no backup. */
    public String backupAdvice() {
        return backup == null ? "" : BackupAdvice.of(backup.timeMs()) + " ";
    }

    /** Whether a published backup includes the metadata up to {@code offset}. */
    public boolean isBackedUp(long offset) {
        return backup != null && backup.imageOffset() >= offset;
    }
}
