package io.odradek.controller.image;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.image.tiering.RemoteLogId;
import io.odradek.controller.image.tiering.StoreVerification;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.control.tiering.BackupPinRecord;
import io.odradek.wire.control.tiering.PurgeTaskRecord;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import io.odradek.wire.control.tiering.StoreVerificationRecord;
import java.util.Base64;
import java.util.Optional;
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

    /** A record that cannot be parsed is fatal: without its head, a partition would lose its remote records. */
    void replay(ConfigRecord record, ImageChangeTracker changes) {
        try {
            Optional<RemoteLogId> log = TieringRecords.remoteLogOf(record);
            if (log.isPresent()) {
                head(log.get(), record);
                changes.remoteLog(log.get());
            } else {
                TieringRecords.untieredLogOf(record).ifPresent(untiered -> untieredStart(untiered, record));
                other(record);
                changes.tiering();
            }
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw new IllegalStateException(
                    "the metadata log contains an invalid record %s of %s"
                            .formatted(record.getKey(), record.getResourceName()),
                    e);
        }
    }

    private void head(RemoteLogId log, ConfigRecord record) throws InvalidProtocolBufferException {
        heads = with(
                heads,
                log,
                record.hasValue() ? RemoteLogHead.fromProto(RemoteLogHeadRecord.parseFrom(bytes(record))) : null);
    }

    private void untieredStart(RemoteLogId log, ConfigRecord record) {
        untieredStarts = with(untieredStarts, log, record.hasValue() ? Long.valueOf(record.getValue()) : null);
    }

    /** @param value null removes the partition's entry */
    private static <V> PMap<UUID, PMap<Integer, V>> with(
            PMap<UUID, PMap<Integer, V>> all, RemoteLogId log, @Nullable V value) {
        PMap<Integer, V> ofTopic = all.getOrDefault(log.topicId(), HashTreePMap.empty());
        ofTopic = value == null ? ofTopic.minus(log.partition()) : ofTopic.plus(log.partition(), value);
        return ofTopic.isEmpty() ? all.minus(log.topicId()) : all.plus(log.topicId(), ofTopic);
    }

    /** Skips what a later release has added. */
    private void other(ConfigRecord record) throws InvalidProtocolBufferException {
        String key = record.getKey();
        switch (record.getResourceName()) {
            case TieringRecords.PURGE ->
                purgeTasks = record.hasValue() ? purgeTasks.plus(key, purgeTask(record)) : purgeTasks.minus(key);
            case TieringRecords.VERIFICATION ->
                verifications = record.hasValue()
                        ? verifications.plus(Integer.valueOf(key), verification(record))
                        : verifications.minus(Integer.valueOf(key));
            case TieringRecords.SUPPORT ->
                supportingBrokers = record.hasValue()
                        ? supportingBrokers.plus(Integer.valueOf(key), Long.valueOf(record.getValue()))
                        : supportingBrokers.minus(Integer.valueOf(key));
            case TieringRecords.CLUSTER -> cluster(record);
            default -> {}
        }
    }

    private void cluster(ConfigRecord record) throws InvalidProtocolBufferException {
        switch (record.getKey()) {
            case TieringRecords.ENABLED_OFFSET ->
                enabledOffset = record.hasValue() ? Long.parseLong(record.getValue()) : 0;
            case TieringRecords.STORE_ID -> storeId = record.getValue();
            case TieringRecords.BACKUP_ATTEMPT -> backupAttempt = BackupAttempt.parseFrom(bytes(record));
            case TieringRecords.BACKUP ->
                backup = record.hasValue() ? BackupPin.fromProto(BackupPinRecord.parseFrom(bytes(record))) : null;
            default -> {}
        }
    }

    private static PurgeTask purgeTask(ConfigRecord record) throws InvalidProtocolBufferException {
        PurgeTaskRecord value = PurgeTaskRecord.parseFrom(bytes(record));
        return new PurgeTask(
                record.getKey(),
                value.getCreatedMs(),
                value.getMetadataOffset(),
                value.getInheritedDirectoriesList(),
                value.getOverridesHolds());
    }

    private static StoreVerification verification(ConfigRecord record) throws InvalidProtocolBufferException {
        StoreVerificationRecord value = StoreVerificationRecord.parseFrom(bytes(record));
        return new StoreVerification(
                value.getVerified(), value.getReason(), value.getBrokerEpoch(), value.getSequence());
    }

    private static byte[] bytes(ConfigRecord record) {
        return Base64.getDecoder().decode(record.getValue());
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
