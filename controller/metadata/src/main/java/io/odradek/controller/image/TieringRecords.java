package io.odradek.controller.image;

import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.image.tiering.StoreVerification;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.NumberEntry;
import io.odradek.wire.control.metadatalog.TextEntry;
import io.odradek.wire.control.metadatalog.TieringEntry;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.control.tiering.PurgeTaskRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Encodes {@link TieringImage} in the metadata log. A null value removes an entry. */
public final class TieringRecords {
    private TieringRecords() {}

    public static MetadataRecord head(UUID topicId, int partition, @Nullable RemoteLogHead head) {
        var entry = TieringEntry.Head.newBuilder()
                .setTopicId(Uuids.toProto(topicId))
                .setPartition(partition);
        return record(TieringEntry.newBuilder().setHead(head == null ? entry : entry.setValue(head.toProto())));
    }

    public static MetadataRecord untieredStart(UUID topicId, int partition, @Nullable Long offset) {
        var entry = TieringEntry.UntieredStart.newBuilder()
                .setTopicId(Uuids.toProto(topicId))
                .setPartition(partition);
        return record(TieringEntry.newBuilder().setUntieredStart(offset == null ? entry : entry.setValue(offset)));
    }

    public static MetadataRecord purgeTask(PurgeTask task) {
        return record(TieringEntry.newBuilder()
                .setPurge(TieringEntry.Purge.newBuilder()
                        .setDirectory(task.directory())
                        .setValue(PurgeTaskRecord.newBuilder()
                                .setCreatedMs(task.createdMs())
                                .setMetadataOffset(task.metadataOffset())
                                .addAllInheritedDirectories(task.inheritedDirectories())
                                .setOverridesHolds(task.overridesHolds()))));
    }

    public static MetadataRecord purged(String directory) {
        return record(TieringEntry.newBuilder()
                .setPurge(TieringEntry.Purge.newBuilder().setDirectory(directory)));
    }

    public static MetadataRecord verification(int brokerId, @Nullable StoreVerification verification) {
        var entry = TieringEntry.Verification.newBuilder().setBrokerId(brokerId);
        if (verification != null) {
            entry.getValueBuilder()
                    .setVerified(verification.verified())
                    .setReason(verification.reason())
                    .setBrokerEpoch(verification.brokerEpoch())
                    .setSequence(verification.sequence());
        }
        return record(TieringEntry.newBuilder().setVerification(entry));
    }

    /** @param brokerEpoch that of a registration with an object store */
    public static MetadataRecord support(int brokerId, @Nullable Long brokerEpoch) {
        var entry = TieringEntry.Support.newBuilder().setBrokerId(brokerId);
        return record(TieringEntry.newBuilder().setSupport(brokerEpoch == null ? entry : entry.setValue(brokerEpoch)));
    }

    public static MetadataRecord storeId(String storeId) {
        return record(
                TieringEntry.newBuilder().setStoreId(TextEntry.newBuilder().setValue(storeId)));
    }

    public static MetadataRecord backup(BackupPin pin) {
        return record(TieringEntry.newBuilder()
                .setBackup(TieringEntry.Backup.newBuilder().setValue(pin.toProto())));
    }

    public static MetadataRecord backupAttempt(BackupAttempt attempt) {
        return record(TieringEntry.newBuilder()
                .setBackupAttempt(TieringEntry.Attempt.newBuilder().setValue(attempt)));
    }

    /** Raises the feature in the batch at {@code offset}. */
    public static List<MetadataRecord> enable(long offset) {
        return List.of(ImageRecords.feature(TieringImage.FEATURE, TieringImage.LEVEL), enabledOffset(offset));
    }

    /** Lowers the feature, and forgets the bucket, so that another one can be used later. */
    public static List<MetadataRecord> disable(TieringImage tiering) {
        List<MetadataRecord> records = new ArrayList<>();
        new TreeSet<>(tiering.verifications().keySet()).forEach(broker -> records.add(verification(broker, null)));
        records.add(record(TieringEntry.newBuilder().setBackup(TieringEntry.Backup.newBuilder())));
        records.add(record(TieringEntry.newBuilder().setBackupAttempt(TieringEntry.Attempt.newBuilder())));
        records.add(record(TieringEntry.newBuilder().setStoreId(TextEntry.newBuilder())));
        records.add(record(TieringEntry.newBuilder().setEnabledOffset(NumberEntry.newBuilder())));
        records.add(ImageRecords.feature(TieringImage.FEATURE, 0));
        return records;
    }

    /** Everything except the heads. */
    static List<MetadataRecord> snapshot(TieringImage tiering) {
        List<MetadataRecord> records = new ArrayList<>();
        new TreeMap<>(tiering.supportingBrokers()).forEach((broker, epoch) -> records.add(support(broker, epoch)));
        if (tiering.enabledOffset() != 0) {
            records.add(enabledOffset(tiering.enabledOffset()));
        }
        if (!tiering.storeId().isEmpty()) {
            records.add(storeId(tiering.storeId()));
        }
        @Nullable BackupPin pin = tiering.backup();
        if (pin != null) {
            records.add(backup(pin));
        }
        if (tiering.backupAttempt().getId() != 0) {
            records.add(backupAttempt(tiering.backupAttempt()));
        }
        new TreeMap<>(tiering.verifications()).forEach((broker, report) -> records.add(verification(broker, report)));
        new TreeMap<>(tiering.purgeTasks()).values().forEach(task -> records.add(purgeTask(task)));
        for (UUID topicId : new TreeSet<>(tiering.untieredStarts().keySet())) {
            new TreeMap<>(tiering.untieredStartsOf(topicId))
                    .forEach((partition, offset) -> records.add(untieredStart(topicId, partition, offset)));
        }
        return records;
    }

    static List<MetadataRecord> heads(TieringImage tiering, UUID topicId) {
        List<MetadataRecord> records = new ArrayList<>();
        new TreeMap<>(tiering.headsOf(topicId))
                .forEach((partition, head) -> records.add(head(topicId, partition, head)));
        return records;
    }

    private static MetadataRecord enabledOffset(long offset) {
        return record(TieringEntry.newBuilder()
                .setEnabledOffset(NumberEntry.newBuilder().setValue(offset)));
    }

    private static MetadataRecord record(TieringEntry.Builder entry) {
        return MetadataRecord.newBuilder().setTiering(entry).build();
    }
}
