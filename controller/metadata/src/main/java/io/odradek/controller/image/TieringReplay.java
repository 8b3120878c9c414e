package io.odradek.controller.image;

import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.image.tiering.RemoteLogId;
import io.odradek.controller.image.tiering.StoreVerification;
import io.odradek.wire.control.metadatalog.TieringEntry;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.control.tiering.PurgeTaskRecord;
import io.odradek.wire.control.tiering.StoreVerificationRecord;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** Replays the records of {@link TieringRecords}, in any order, for one {@link ImageBuilder}. */
final class TieringReplay {

    private PMap<UUID, PMap<Integer, RemoteLogHead>> heads;
    private PMap<UUID, PMap<Integer, Long>> untieredStarts;
    private PMap<String, PurgeTask> purgeTasks;
    private PMap<Integer, StoreVerification> verifications;
    private PMap<Integer, Long> supportingBrokers;
    private long enabledOffset;
    private String storeId;
    private @Nullable BackupPin backup;
    private BackupAttempt backupAttempt;

    TieringReplay(TieringImage before) {
        heads = before.heads();
        untieredStarts = before.untieredStarts();
        purgeTasks = before.purgeTasks();
        verifications = before.verifications();
        supportingBrokers = before.supportingBrokers();
        enabledOffset = before.enabledOffset();
        storeId = before.storeId();
        backup = before.backup();
        backupAttempt = before.backupAttempt();
    }

    void replay(TieringEntry entry, ImageChangeTracker changes) {
        switch (entry.getEntryCase()) {
            case HEAD -> {
                var it = entry.getHead();
                var log = new RemoteLogId(Uuids.fromProto(it.getTopicId()), it.getPartition());
                heads = with(heads, log, it.hasValue() ? RemoteLogHead.fromProto(it.getValue()) : null);
                changes.remoteLog(log);
            }
            case UNTIERED_START -> {
                var it = entry.getUntieredStart();
                var log = new RemoteLogId(Uuids.fromProto(it.getTopicId()), it.getPartition());
                untieredStarts = with(untieredStarts, log, it.hasValue() ? Long.valueOf(it.getValue()) : null);
            }
            case PURGE -> {
                var it = entry.getPurge();
                purgeTasks = it.hasValue()
                        ? purgeTasks.plus(it.getDirectory(), purgeTask(it.getDirectory(), it.getValue()))
                        : purgeTasks.minus(it.getDirectory());
            }
            case VERIFICATION -> {
                var it = entry.getVerification();
                verifications = it.hasValue()
                        ? verifications.plus(it.getBrokerId(), verification(it.getValue()))
                        : verifications.minus(it.getBrokerId());
            }
            case SUPPORT -> {
                var it = entry.getSupport();
                supportingBrokers = it.hasValue()
                        ? supportingBrokers.plus(it.getBrokerId(), it.getValue())
                        : supportingBrokers.minus(it.getBrokerId());
            }
            case ENABLED_OFFSET -> enabledOffset = entry.getEnabledOffset().getValue();
            case STORE_ID -> storeId = entry.getStoreId().getValue();
            case BACKUP ->
                backup = entry.getBackup().hasValue()
                        ? BackupPin.fromProto(entry.getBackup().getValue())
                        : null;
            case BACKUP_ATTEMPT -> backupAttempt = entry.getBackupAttempt().getValue();
            case ENTRY_NOT_SET -> throw ImageBuilder.unknownRecord();
        }
        if (!entry.hasHead()) {
            changes.tiering();
        }
    }

    /** @param value null removes the partition's entry */
    private static <V> PMap<UUID, PMap<Integer, V>> with(
            PMap<UUID, PMap<Integer, V>> all, RemoteLogId log, @Nullable V value) {
        PMap<Integer, V> ofTopic = all.getOrDefault(log.topicId(), HashTreePMap.empty());
        ofTopic = value == null ? ofTopic.minus(log.partition()) : ofTopic.plus(log.partition(), value);
        return ofTopic.isEmpty() ? all.minus(log.topicId()) : all.plus(log.topicId(), ofTopic);
    }

    private static PurgeTask purgeTask(String directory, PurgeTaskRecord value) {
        return new PurgeTask(
                directory,
                value.getCreatedMs(),
                value.getMetadataOffset(),
                value.getInheritedDirectoriesList(),
                value.getOverridesHolds());
    }

    private static StoreVerification verification(StoreVerificationRecord value) {
        return new StoreVerification(
                value.getVerified(), value.getReason(), value.getBrokerEpoch(), value.getSequence());
    }

    TieringImage build() {
        return new TieringImage(
                heads,
                untieredStarts,
                purgeTasks,
                verifications,
                supportingBrokers,
                enabledOffset,
                storeId,
                backup,
                backupAttempt);
    }
}
