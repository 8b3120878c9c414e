package io.odradek.controller.image;

import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.DeferredMarker;
import io.odradek.wire.control.metadata.DeferredMarkersRecord;
import io.odradek.wire.control.metadata.DeletedTopicRecord;
import io.odradek.wire.control.metadata.FormerName;
import io.odradek.wire.control.metadata.RetainedReplicasRecord;
import io.odradek.wire.control.metadata.TopicReadersRecord;
import io.odradek.wire.control.metadatalog.DeletedTopicDefaultEntry;
import io.odradek.wire.control.metadatalog.DeletedTopicEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.NumberEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;

/** Encodes {@link DeletedTopics} in the metadata log. */
public final class DeletedTopicRecords {
    /** The API key under which a broker forwards a {@link DeletedTopicReport}. No Kafka API has it. */
    public static final int REPORT_API_KEY = 10_057;

    private DeletedTopicRecords() {}

    /**
     * The record that retains {@code topic}, which the same batch must remove.
     *
     * @param offset the metadata offset of that batch
     */
    public static MetadataRecord retain(
            ClusterImage image,
            TopicImage topic,
            TopicReadersRecord readers,
            long deletedMs,
            long expiresMs,
            long offset) {
        Map<String, FormerName> formerNames = new TreeMap<>();
        @Nullable DeletedTopic earlier = image.deletedTopics().byId().get(topic.id());
        if (earlier != null) {
            earlier.formerNames().forEach(former -> formerNames.put(former.getName(), former));
            formerNames.put(
                    earlier.name(),
                    FormerName.newBuilder()
                            .setName(earlier.name())
                            .setDeletedMs(earlier.deletedMs())
                            .build());
        }
        return topic(new DeletedTopic(
                topic.id(),
                topic.name(),
                deletedMs,
                expiresMs,
                offset,
                topic.partitions(),
                image.configsOf(ConfigResource.topic(topic.name())),
                List.copyOf(formerNames.values()),
                readers,
                DeletedTopic.NOT_RESTORED,
                HashTreePMap.empty(),
                HashTreePMap.empty()));
    }

    public static MetadataRecord restored(UUID id, long wallMs) {
        return record(of(id).setRestoredMs(NumberEntry.newBuilder().setValue(wallMs)));
    }

    /** Tells brokers, including those that return later, to erase every copy of the topic. */
    public static MetadataRecord purged(UUID id, long wallMs) {
        return record(of(id).setPurgedMs(NumberEntry.newBuilder().setValue(wallMs)));
    }

    public static MetadataRecord forgetPurge(UUID id) {
        return record(of(id).setPurgedMs(NumberEntry.newBuilder()));
    }

    public static MetadataRecord replicas(UUID id, int brokerId, DeletedTopic.RetainedReplicas replicas) {
        return record(of(id).setReplicas(DeletedTopicEntry.Replicas.newBuilder()
                .setBrokerId(brokerId)
                .setValue(toProto(replicas))));
    }

    public static RetainedReplicasRecord toProto(DeletedTopic.RetainedReplicas replicas) {
        RetainedReplicasRecord.Builder record = RetainedReplicasRecord.newBuilder()
                .setBytes(replicas.bytes())
                .addAllMissingPartitions(new TreeSet<>(replicas.missing()))
                .setStale(replicas.stale())
                .putAllPurgedEndOffsets(new TreeMap<>(replicas.purgedEnds()));
        sorted(replicas.trackedDirs())
                .forEach((assigned, tracked) -> record.addTrackedDirectoriesBuilder()
                        .setAssigned(Uuids.toProto(assigned))
                        .setTracked(Uuids.toProto(tracked)));
        return record.build();
    }

    public static MetadataRecord markers(UUID id, long producerId, List<DeferredMarker> markers) {
        return record(of(id).setMarkers(DeletedTopicEntry.Markers.newBuilder()
                .setProducerId(producerId)
                .setValue(DeferredMarkersRecord.newBuilder().addAllMarkers(markers))));
    }

    public static MetadataRecord remove(UUID id) {
        return record(of(id).setDeletion(DeletedTopicEntry.Deletion.newBuilder()));
    }

    public static MetadataRecord initialRetention(long retentionMs) {
        return MetadataRecord.newBuilder()
                .setDeletedTopicDefault(DeletedTopicDefaultEntry.newBuilder()
                        .setInitialMs(NumberEntry.newBuilder().setValue(retentionMs)))
                .build();
    }

    public static MetadataRecord controllerRetention(OptionalLong retentionMs) {
        var entry = NumberEntry.newBuilder();
        retentionMs.ifPresent(entry::setValue);
        return MetadataRecord.newBuilder()
                .setDeletedTopicDefault(DeletedTopicDefaultEntry.newBuilder().setControllerMs(entry))
                .build();
    }

    static List<MetadataRecord> snapshot(DeletedTopics deleted) {
        List<MetadataRecord> records = new ArrayList<>();
        if (deleted.defaults().initialMs() > 0) {
            records.add(initialRetention(deleted.defaults().initialMs()));
        }
        if (deleted.defaults().controllerMs().isPresent()) {
            records.add(controllerRetention(deleted.defaults().controllerMs()));
        }
        sorted(deleted.purgedMs()).forEach((id, wallMs) -> records.add(purged(id, wallMs)));
        sorted(deleted.byId()).forEach((id, topic) -> {
            records.add(topic(topic));
            if (topic.isRestored()) {
                records.add(restored(id, topic.restoredMs()));
            }
            sorted(topic.replicas()).forEach((broker, replicas) -> records.add(replicas(id, broker, replicas)));
            sorted(topic.markers()).forEach((producer, markers) -> records.add(markers(id, producer, markers)));
        });
        return records;
    }

    public static MetadataRecord topic(DeletedTopic topic) {
        DeletedTopicRecord.Builder value = DeletedTopicRecord.newBuilder()
                .setName(topic.name())
                .setDeletedMs(topic.deletedMs())
                .setExpiresMs(topic.expiresMs())
                .setDeletionOffset(topic.deletionOffset())
                .addAllFormerNames(topic.formerNames());
        if (topic.readers() != null) {
            value.setReaders(topic.readers());
        }
        for (PartitionImage partition : topic.partitions()) {
            value.addPartitions(ImageRecords.partition(topic.id(), partition).getPartition().toBuilder()
                    .clearTopicId());
        }
        sorted(topic.configs())
                .forEach((key, text) ->
                        value.addConfigs(ConfigRecord.newBuilder().setKey(key).setValue(text)));
        return record(of(topic.id())
                .setDeletion(DeletedTopicEntry.Deletion.newBuilder().setValue(value)));
    }

    private static <K extends Comparable<K>, V> Map<K, V> sorted(Map<K, V> map) {
        return new TreeMap<>(map);
    }

    private static DeletedTopicEntry.Builder of(UUID id) {
        return DeletedTopicEntry.newBuilder().setTopicId(Uuids.toProto(id));
    }

    private static MetadataRecord record(DeletedTopicEntry.Builder entry) {
        return MetadataRecord.newBuilder().setDeletedTopic(entry).build();
    }
}
