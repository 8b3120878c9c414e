package io.odradek.sim.tier;

import io.odradek.common.objectstore.RetryingReads;
import io.odradek.common.objectstore.StoreRetries;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.io.SimBucket;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.remote.DirectSource;
import io.odradek.log.remote.ManifestNode;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteLogRestore;
import io.odradek.log.remote.RemotePartition;
import io.odradek.sim.check.BucketInspector;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.backup.BackupPart;
import io.odradek.wire.control.backup.BackupPartition;
import io.odradek.wire.control.backup.SchemaRecords;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import io.odradek.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** A backup that is restored in memory, with the restore command's own code for remote logs. The bucket is not changed. */
public final class RestoredBackup {

    private static final int NEW_EPOCH = 1_000_000_000;

    private final SimBucket bucket;
    private final BackupIndex index;
    private final Map<String, UUID> topicIds = new HashMap<>();

    public RestoredBackup(SimBucket bucket, String key) {
        this.bucket = bucket;
        this.index = BackupFormat.decode(read(key), BackupIndex.parser());
        index.getRecordsList().stream()
                .filter(MetadataRecord::hasTopic)
                .map(MetadataRecord::getTopic)
                .forEach(topic -> topicIds.put(topic.getName(), Uuids.fromProto(topic.getTopicId())));
    }

    private ByteBuffer read(String key) {
        return bucket.read(key).orElseThrow(() -> new Violation(RestoredBackup.class, "a backup lacks " + key));
    }

    public BackupIndex index() {
        return index;
    }

    public Optional<BackupPartition> partition(SimPartition at) {
        return index.getPartitionsList().stream()
                .filter(entry -> entry.getPartition() == at.partition()
                        && Uuids.fromProto(entry.getTopicId()).equals(topicIds.get(at.topic())))
                .findFirst();
    }

    /** Its copy of {@code _schemas}. */
    public List<SchemaRecords.Record> schemas() {
        return index.getSchemasList().stream()
                .flatMap(ref ->
                        BackupFormat.decode(read(ref.getPath()), SchemaRecords.parser()).getRecordsList().stream())
                .toList();
    }

    /** The keys of its parts, manifests and objects, which must all exist; except those of the {@link FragileTopics}. */
    public Set<String> keys() {
        Set<String> keys = new HashSet<>();
        index.getPartsList().forEach(part -> keys.add(part.getPath()));
        index.getSchemasList().forEach(object -> keys.add(object.getPath()));
        index.getPartitionsList().stream()
                .filter(entry -> topicIds.entrySet().stream()
                        .noneMatch(topic -> FragileTopics.ownsTopic(topic.getKey())
                                && topic.getValue().equals(Uuids.fromProto(entry.getTopicId()))))
                .forEach(entry -> keys.addAll(keys(entry)));
        keys.forEach(this::read);
        return keys;
    }

    private List<String> keys(BackupPartition entry) {
        return new BucketInspector(bucket)
                .nodes(RemoteLogHead.fromProto(entry.getHead()).manifest()).stream()
                        .map(ManifestNode::key)
                        .toList();
    }

    /** What a {@code read_committed} consumer of the restored partition receives, one object for each fetch. */
    public List<LogRecord> committedRecords(BackupPartition entry) {
        return restore(bucket, entry, keys(entry), false);
    }

    /** The same, from whatever the partition's directory has. */
    static List<LogRecord> salvagedRecords(SimBucket bucket, BackupPartition entry) {
        return restore(bucket, entry, bucket.keys(entry.getHead().getDirectory()), true);
    }

    private static List<LogRecord> restore(
            SimBucket bucket, BackupPartition entry, List<String> keys, boolean readsAll) {
        var copy = new SimObjectStore();
        for (String key : keys) {
            copy.bucket().write(key, bucket.read(key).orElseThrow());
            bucket.stateOf(key).ifPresent(state -> copy.bucket().setState(key, state));
        }
        var retries = new StoreRetries((task, _) -> task.run(), () -> 0, _ -> 0, 0, _ -> {});
        var store = new RetryingReads(copy, retries, _ -> "witness");
        RemoteLogHead head = RemoteLogHead.fromProto(entry.getHead());
        var partition = new RemotePartition(Uuids.fromProto(entry.getTopicId()), entry.getPartition());
        var restore = new RemoteLogRestore(
                store, partition, head.manifest(), head.startOffset(), entry.getEndOffset(), List.of());
        int aborted = restore.verify(readsAll).abortedTransactions();
        ManifestRef manifest = restore.write(new RemoteLogRestore.Target("restored/", NEW_EPOCH, 0, false));
        var log = new RemoteLog(
                partition, manifest, head.startOffset(), new DirectSource(store, Runnable::run), Runnable::run);
        if (manifest.endOffset() != entry.getEndOffset() + aborted
                || !log.producersAt(manifest.endOffset())
                        .join()
                        .openTransactions()
                        .isEmpty()) {
            throw new Violation(RestoredBackup.class, "the restored " + partition + " does not end cleanly at its cut");
        }
        var inspector = new BucketInspector(copy.bucket());
        List<LogRecord> records = new ArrayList<>();
        for (ObjectEntry object : inspector.objects(manifest)) {
            var listed = inspector.footer(object).aborted().stream()
                    .map(one -> new FetchResponse.AbortedTransaction(one.producerId(), one.firstOffset()))
                    .toList();
            records.addAll(FetchedRecords.decodeBatches(inspector.batches(object), head.startOffset(), listed)
                    .records());
        }
        return records;
    }

    /** -1 if the group has none. */
    public long committedOffset(String group, SimPartition at) {
        var key = new OffsetCommitKey(group, at.topic(), at.partition());
        return index.getPartsList().stream()
                .map(part -> BackupFormat.decode(read(part.getPath()), BackupPart.parser()))
                .flatMap(part -> part.getCoordinatorsList().stream())
                .filter(snapshot -> snapshot.getTopic().equals(CoordinatorTopics.GROUPS))
                .flatMap(snapshot -> snapshot.getRecordsList().stream())
                .flatMap(
                        record -> CoordinatorRecord.readGroup(
                                record.getKey().asReadOnlyByteBuffer(),
                                record.getValue().asReadOnlyByteBuffer())
                                .stream())
                .filter(record -> record.key().equals(key))
                .mapToLong(record -> record.value() instanceof OffsetCommitValue value ? value.offset() : -1)
                .findFirst()
                .orElse(-1);
    }
}
