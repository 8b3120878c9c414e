package io.odradek.tools.restore;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.common.id.ReservedTopics;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.RemoteLogRestore;
import io.odradek.log.remote.RemotePartition;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.backup.BackupCipher;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.backup.BackupPart;
import io.odradek.wire.control.backup.BackupPartition;
import io.odradek.wire.control.backup.CoordinatorSnapshot;
import io.odradek.wire.control.backup.SchemaRecords;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import io.odradek.wire.upgrade.StoredRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A backup whose index is readable, with whatever the bucket has of the rest.
 *
 * @param schemas the records of {@code _schemas}
 * @param logs in the order of the index's partitions
 * @param losses what the bucket has lost of it
 */
record VerifiedBackup(
        BackupIndex index,
        List<BackupPart> parts,
        List<SchemaRecords.Record> schemas,
        List<Log> logs,
        List<String> losses) {

    /** Partitions that are read or written at a time. */
    private static final int CONCURRENCY = 8;

    /** One tiered partition. */
    record Log(BackupPartition partition, RemoteLogRestore restore, RemoteLogRestore.Survey survey) {

        UUID topicId() {
            return MetadataRecordFactory.id(partition.getTopicId());
        }
    }

    /** Takes the newest backup that is acceptable and intact, and adds a note for each newer one. */
    static VerifiedBackup choose(
            BackupCatalog catalog,
            List<BackupKey> backups,
            @Nullable Long wanted,
            boolean allowPartial,
            boolean readsAll,
            List<String> notes) {
        List<BackupKey> candidates = wanted == null ? backups : List.of(BackupCatalog.find(backups, wanted));
        List<String> skipped = new ArrayList<>();
        for (BackupKey key : candidates) {
            try {
                BackupIndex index = catalog.index(key);
                if (key.isComplete() || allowPartial) {
                    VerifiedBackup backup = verify(catalog, index, readsAll);
                    if (!allowPartial && !backup.losses.isEmpty()) {
                        skipped.add("backup %d is damaged; --allow-partial restores all but %s"
                                .formatted(key.id(), String.join("; ", backup.losses)));
                        continue;
                    }
                    skipped.forEach(reason -> notes.add("a newer backup is not used: " + reason));
                    return backup;
                }
                skipped.add("backup %d of %s is partial, and needs --allow-partial: %s"
                        .formatted(
                                key.id(),
                                Instant.ofEpochMilli(index.getTimeMs()),
                                String.join("; ", index.getDefectsList())));
            } catch (CompletionException | ObjectStoreException e) {
                ObjectStoreException failure = ObjectStoreException.of(e);
                if (!failure.isDamage()) {
                    throw failure;
                }
                skipped.add("backup %d is damaged: %s".formatted(key.id(), failure.getMessage()));
            }
        }
        throw new CommandException(
                "No backup can be restored, so nothing was changed:\n  " + String.join("\n  ", skipped));
    }

    /** @param readsAll whether to read every object, instead of checking its size */
    static VerifiedBackup verify(BackupCatalog catalog, BackupIndex index, boolean readsAll) {
        List<String> losses = new ArrayList<>();
        List<BackupPart> parts = catalog.parts(index, losses);
        List<SchemaRecords.Record> schemas = catalog.schemas(index, losses);
        List<Log> logs = inParallel(index.getPartitionsList(), partition -> {
            RemoteLogHeadRecord head = partition.getHead();
            var restore = new RemoteLogRestore(
                    catalog.store(),
                    new RemotePartition(MetadataRecordFactory.id(partition.getTopicId()), partition.getPartition()),
                    ManifestRef.fromBytes(head.getManifest().toByteArray()),
                    head.getStartOffset(),
                    partition.getEndOffset(),
                    Stream.concat(Stream.of(head.getDirectory()), head.getInheritedDirectoriesList().stream())
                            .toList());
            return new Log(partition, restore, restore.verify(readsAll));
        });
        Map<Uuid, String> names = new HashMap<>();
        index.getRecordsList().stream()
                .filter(MetadataRecord::hasTopic)
                .forEach(record -> names.put(
                        record.getTopic().getTopicId(), record.getTopic().getName()));
        for (Log log : logs) {
            String name = names.get(log.partition.getTopicId()) + "-" + log.partition.getPartition();
            log.survey.losses().forEach(loss -> losses.add(name + ", " + loss));
        }
        return new VerifiedBackup(index, parts, schemas, logs, losses);
    }

    List<CoordinatorSnapshot> coordinators() {
        return parts.stream()
                .flatMap(part -> part.getCoordinatorsList().stream())
                .toList();
    }

    /** The highest end offset of any partition at the cut. */
    long highestEndOffset() {
        return LongStream.concat(
                        parts.stream().mapToLong(BackupPart::getHighestEndOffset),
                        index.getPartitionsList().stream().mapToLong(BackupPartition::getEndOffset))
                .max()
                .orElse(0);
    }

    /** Whether the backup has its own copy of that topic, which is restored to the brokers' disks. */
    boolean hasCopyOf(String topic) {
        return topic.equals(ReservedTopics.SCHEMAS) && index.getSchemasCount() > 0;
    }

    /** Keeps the order, and stops at the first failure. */
    static <T, R> List<R> inParallel(List<T> items, Function<T, R> work) {
        try (ExecutorService threads = Executors.newFixedThreadPool(CONCURRENCY)) {
            List<CompletableFuture<R>> results = items.stream()
                    .map(item -> CompletableFuture.supplyAsync(() -> work.apply(item), threads))
                    .toList();
            try {
                return results.stream().map(CompletableFuture::join).toList();
            } finally {
                results.forEach(result -> result.cancel(false));
            }
        }
    }

    /** The records of the secrets; empty if the backup has none. */
    List<MetadataRecord> secrets(String secret) {
        if (!index.hasSecrets()) {
            return List.of();
        }
        String remedy = "set the old cluster's value in the first --config, or pass --without-secrets.";
        if (secret.isBlank()) {
            throw new CommandException(
                    "The backup has encrypted secrets, but remote.log.backup.secret is not set: " + remedy);
        }
        byte[] plaintext = BackupCipher.open(index.getSecrets(), secret, index.getRoot() + index.getId())
                .orElseThrow(
                        () -> new CommandException("remote.log.backup.secret does not decrypt the backup: " + remedy));
        try {
            return StoredRecords.read(MetadataBatch.parseFrom(plaintext).getRecordsList());
        } catch (InvalidProtocolBufferException e) {
            throw new CommandException("The backup's secrets are malformed: pass --without-secrets.", e);
        }
    }
}
