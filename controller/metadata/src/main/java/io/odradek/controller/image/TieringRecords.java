package io.odradek.controller.image;

import com.google.protobuf.MessageLite;
import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.image.tiering.RemoteLogId;
import io.odradek.controller.image.tiering.StoreVerification;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.control.tiering.PurgeTaskRecord;
import io.odradek.wire.control.tiering.StoreVerificationRecord;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Encodes {@link TieringImage} in the metadata log, as configs of nonexistent brokers; see tiered_storage.proto. */
public final class TieringRecords {

    static final String PREFIX = "tiered-storage/";
    static final String TOPIC = PREFIX + "topic/";
    static final String UNTIERED_START = PREFIX + "untiered-start/";
    static final String PURGE = PREFIX + "purge";
    static final String VERIFICATION = PREFIX + "verification";
    static final String SUPPORT = PREFIX + "support";
    static final String CLUSTER = PREFIX + "cluster";

    static final String ENABLED_OFFSET = "enabled.offset";
    static final String STORE_ID = "store.id";
    static final String BACKUP = "backup";
    static final String BACKUP_ATTEMPT = "backup.attempt";

    private TieringRecords() {}

    public static boolean isTiering(ConfigRecord record) {
        return record.getResourceType() == ConfigResource.Type.BROKER.code()
                && record.getResourceName().startsWith(PREFIX);
    }

    /** The remote log whose head {@code record} sets or removes; empty for any other record. */
    public static Optional<RemoteLogId> remoteLogOf(ConfigRecord record) {
        return partitionOf(record, TOPIC);
    }

    /** The partition whose untiered start offset {@code record} sets or removes; empty for any other record. */
    static Optional<RemoteLogId> untieredLogOf(ConfigRecord record) {
        return partitionOf(record, UNTIERED_START);
    }

    private static Optional<RemoteLogId> partitionOf(ConfigRecord record, String prefix) {
        String name = record.getResourceName();
        return isTiering(record) && name.startsWith(prefix)
                ? Optional.of(new RemoteLogId(
                        KafkaUuid.parse(name.substring(prefix.length())), Integer.parseInt(record.getKey())))
                : Optional.empty();
    }

    /** The directory whose purge task {@code record} sets or removes; empty for any other record. */
    public static Optional<String> purgedDirectoryOf(ConfigRecord record) {
        return isTiering(record) && record.getResourceName().equals(PURGE)
                ? Optional.of(record.getKey())
                : Optional.empty();
    }

    /** The broker whose verification {@code record} sets or removes; empty for any other record. */
    public static Optional<Integer> verifiedBrokerOf(ConfigRecord record) {
        return isTiering(record) && record.getResourceName().equals(VERIFICATION)
                ? Optional.of(Integer.valueOf(record.getKey()))
                : Optional.empty();
    }

    /** @param head null removes it */
    public static MetadataRecord head(UUID topicId, int partition, @Nullable RemoteLogHead head) {
        return record(
                TOPIC + KafkaUuid.print(topicId),
                Integer.toString(partition),
                head == null ? null : base64(head.toProto()));
    }

    /** @param offset null removes it */
    public static MetadataRecord untieredStart(UUID topicId, int partition, @Nullable Long offset) {
        return record(
                UNTIERED_START + KafkaUuid.print(topicId),
                Integer.toString(partition),
                offset == null ? null : offset.toString());
    }

    public static MetadataRecord purgeTask(PurgeTask task) {
        return record(
                PURGE,
                task.directory(),
                base64(PurgeTaskRecord.newBuilder()
                        .setCreatedMs(task.createdMs())
                        .setMetadataOffset(task.metadataOffset())
                        .addAllInheritedDirectories(task.inheritedDirectories())
                        .setOverridesHolds(task.overridesHolds())
                        .build()));
    }

    public static MetadataRecord purged(String directory) {
        return record(PURGE, directory, null);
    }

    /** @param verification null removes it */
    public static MetadataRecord verification(int brokerId, @Nullable StoreVerification verification) {
        return record(
                VERIFICATION,
                Integer.toString(brokerId),
                verification == null
                        ? null
                        : base64(StoreVerificationRecord.newBuilder()
                                .setVerified(verification.verified())
                                .setReason(verification.reason())
                                .setBrokerEpoch(verification.brokerEpoch())
                                .setSequence(verification.sequence())
                                .build()));
    }

    /** @param brokerEpoch that of a registration that supports the feature; null if the broker has none */
    public static MetadataRecord support(int brokerId, @Nullable Long brokerEpoch) {
        return record(SUPPORT, Integer.toString(brokerId), brokerEpoch == null ? null : brokerEpoch.toString());
    }

    public static MetadataRecord storeId(String storeId) {
        return record(CLUSTER, STORE_ID, storeId);
    }

    public static MetadataRecord backup(BackupPin pin) {
        return record(CLUSTER, BACKUP, base64(pin.toProto()));
    }

    public static MetadataRecord backupAttempt(BackupAttempt attempt) {
        return record(CLUSTER, BACKUP_ATTEMPT, base64(attempt));
    }

    /** Raises the feature in the batch at {@code offset}. */
    public static List<MetadataRecord> enable(long offset) {
        return List.of(ImageRecords.feature(TieringImage.FEATURE, TieringImage.LEVEL), enabledOffset(offset));
    }

    /** Lowers the feature, and forgets the bucket, so that another one can be used later. */
    public static List<MetadataRecord> disable(TieringImage tiering) {
        List<MetadataRecord> records = new ArrayList<>();
        new TreeSet<>(tiering.verifications().keySet()).forEach(broker -> records.add(verification(broker, null)));
        List.of(BACKUP, BACKUP_ATTEMPT, STORE_ID, ENABLED_OFFSET)
                .forEach(key -> records.add(record(CLUSTER, key, null)));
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
        return record(CLUSTER, ENABLED_OFFSET, Long.toString(offset));
    }

    private static String base64(MessageLite message) {
        return Base64.getEncoder().encodeToString(message.toByteArray());
    }

    private static MetadataRecord record(String resource, String key, @Nullable String value) {
        ConfigRecord.Builder config = ConfigRecord.newBuilder()
                .setResourceType(ConfigResource.Type.BROKER.code())
                .setResourceName(resource)
                .setKey(key);
        if (value != null) {
            config.setValue(value);
        }
        return MetadataRecord.newBuilder().setConfig(config).build();
    }
}
