package io.odradek.broker.tiering.backup;

import io.odradek.config.GroupKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.security.AuthorizerKeys;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopics;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.secret.SecretRecords;
import io.odradek.controller.image.table.TableImage;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.wire.backup.BackupCipher;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.OmittedSecret;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.upgrade.StoredRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Builds a backup's index, in which secrets are encrypted or left out. CPU-intensive, so use it on an I/O thread. Thread-safe. */
final class BackupIndexBuilder {

    private static final List<ResourceKey<?>> RETENTION_KEYS = List.of(
            TopicKeys.CLEANUP_POLICY,
            TopicKeys.RETENTION_MS,
            TopicKeys.RETENTION_BYTES,
            TopicKeys.COMPACTION_LAG_MIN_MS,
            TopicKeys.DELETE_RETENTION_MS);

    private final TopicConfigs configs;
    private final String secret;
    private final RandomGenerator random;
    private @Nullable BackupCipher cipher;

    /** @param secret blank if secrets are to be left out */
    BackupIndexBuilder(TopicConfigs configs, String secret, RandomGenerator random) {
        this.configs = configs;
        this.secret = secret;
        this.random = random;
    }

    BackupIndex build(BackupDraft draft, BackupAttempt attempt, List<Long> held, long intervalMs) {
        ClusterImage image = draft.image();
        String root = BucketLayout.of(image).root();
        BackupIndex.Builder index = BackupIndex.newBuilder()
                .setRoot(root)
                .setId(attempt.getId())
                .setMetadataOffset(attempt.getCutOffset())
                .setTimeMs(attempt.getCutMs())
                .setIntervalMs(intervalMs)
                .setHadAuthorizer(
                        !configs.ofThisBroker(image, AuthorizerKeys.CLASS_NAME).isBlank())
                .putAllRetentionDefaults(retentionDefaults(image))
                .addAllBrokers(new TreeSet<>(image.brokers().keySet()))
                .addAllPartitions(draft.partitions())
                .addAllParts(draft.parts())
                .addAllSchemas(draft.schemas())
                .addAllHeldBackups(held)
                .addAllDefects(draft.isComplete() ? List.of() : draft.obstacles())
                .addAllAdoptedDirectories(adoptedDirectories(image, root));
        image.deletedTopics().allRetained().forEach(topic -> index.addDeletedTopics(topic.name()));
        DeletedTopics.purged(image).stream().sorted().map(Uuids::toProto).forEach(index::addPurgedTopics);
        MetadataBatch.Builder secrets = MetadataBatch.newBuilder();
        for (List<MetadataRecord> part : ImageRecords.snapshotParts(image)) {
            for (MetadataRecord record : part) {
                // A restored mirror topic is an ordinary one: its log no longer ends where the mirror's state says.
                if (record.hasMirror()) {
                    continue;
                }
                Optional<OmittedSecret> described = SecretRecords.describe(record);
                if (described.isPresent()) {
                    index.addSecretDescriptions(described.get().getDescription());
                    secrets.addRecords(StoredRecords.write(image.level(), record));
                } else if (record.hasTable()) {
                    index.addRecords(StoredRecords.write(image.level(), TableImage.restored(record.getTable())));
                } else if (isRestorable(record)) {
                    index.addRecords(StoredRecords.write(image.level(), record));
                }
            }
        }
        if (secrets.getRecordsCount() > 0 && !secret.isBlank()) {
            index.setSecrets(cipher().seal(secrets.build().toByteArray(), root + attempt.getId(), random));
        }
        return index.build();
    }

    /** They may come from {@code server.properties}, which is lost with the disks. */
    private Map<String, String> retentionDefaults(ClusterImage image) {
        Map<String, String> defaults = new TreeMap<>();
        // No topic has an empty name, so none overrides these values.
        RETENTION_KEYS.forEach(key -> defaults.put(
                key.defaultName(), configs.effectiveCandidate(image, "", key).text()));
        defaults.put(
                GroupKeys.RETENTION_MINUTES.name(),
                configs.ofThisBroker(image, GroupKeys.RETENTION_MINUTES).toString());
        return defaults;
    }

    private static boolean isRestorable(MetadataRecord record) {
        return !record.hasBrokerRegistration()
                && !record.hasHistoryId()
                && !record.hasTiering()
                && !record.hasDeletedTopic();
    }

    /** What remains to be deleted of other clusters' directories, apart from those of the live partitions. */
    private static SortedSet<String> adoptedDirectories(ClusterImage image, String root) {
        SortedSet<String> directories = new TreeSet<>();
        for (PurgeTask task : image.tiering().purgeTasks().values()) {
            directories.add(task.directory());
            directories.addAll(task.inheritedDirectories());
        }
        for (DeletedTopic topic : image.deletedTopics().allRetained()) {
            image.tiering()
                    .headsOf(topic.id())
                    .values()
                    .forEach(head -> directories.addAll(head.inheritedDirectories()));
        }
        directories.removeIf(directory -> directory.startsWith(root));
        return directories;
    }

    private synchronized BackupCipher cipher() {
        if (cipher == null) {
            cipher = new BackupCipher(secret, random);
        }
        return cipher;
    }
}
