package io.odradek.controller.image;

import com.google.protobuf.MessageLite;
import io.odradek.common.id.KafkaUuid;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.DeferredMarker;
import io.odradek.wire.control.metadata.DeferredMarkersRecord;
import io.odradek.wire.control.metadata.DeletedTopicRecord;
import io.odradek.wire.control.metadata.FormerName;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.metadata.RetainedReplicasRecord;
import io.odradek.wire.control.metadata.TopicReadersRecord;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;

/** Encodes {@link DeletedTopics} in the metadata log, as configs of nonexistent brokers; see deleted_topics.proto. */
public final class DeletedTopicRecords {
    /** The API key under which a broker forwards a {@link DeletedTopicReport}. No Kafka API has it. */
    public static final int REPORT_API_KEY = 10_057;

    static final String BROKER = "deleted-topic/";
    static final String DEFAULTS = "defaults";
    static final String INITIAL_RETENTION = "initial.retention.ms";
    static final String CONTROLLER_RETENTION = "controller.retention.ms";
    static final String TOPIC = "deleted";
    static final String RESTORED = "restored.ms";
    static final String PURGED = "purged.ms";
    static final String REPLICAS = "replicas/";
    static final String MARKERS = "markers/";

    private DeletedTopicRecords() {}

    public static boolean isDeletedTopic(ConfigRecord record) {
        return record.getResourceType() == ConfigResource.Type.BROKER.code()
                && record.getResourceName().startsWith(BROKER);
    }

    /** Whether the record holds a default retention, and not the state of a deleted topic. */
    public static boolean isDefault(ConfigRecord record) {
        return isDeletedTopic(record) && record.getResourceName().equals(BROKER + DEFAULTS);
    }

    /**
     * The records that retain {@code topic}, which the same batch must remove.
     *
     * @param offset the metadata offset of that batch
     */
    public static List<MetadataRecord> retain(
            ClusterImage image,
            TopicImage topic,
            TopicReadersRecord readers,
            long deletedMs,
            long expiresMs,
            long offset) {
        List<MetadataRecord> records = new ArrayList<>();
        Map<String, FormerName> formerNames = new TreeMap<>();
        @Nullable DeletedTopic earlier = image.deletedTopics().byId().get(topic.id());
        if (earlier != null) {
            records.add(record(topic.id(), RESTORED, null));
            sorted(earlier.replicas()).keySet().forEach(id -> records.add(record(topic.id(), REPLICAS + id, null)));
            earlier.formerNames().forEach(former -> formerNames.put(former.getName(), former));
            formerNames.put(
                    earlier.name(),
                    FormerName.newBuilder()
                            .setName(earlier.name())
                            .setDeletedMs(earlier.deletedMs())
                            .build());
        }
        records.add(topic(new DeletedTopic(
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
                HashTreePMap.empty())));
        return records;
    }

    public static MetadataRecord restored(UUID id, long wallMs) {
        return record(id, RESTORED, Long.toString(wallMs));
    }

    /** Tells brokers, including those that return later, to erase every copy of the topic. */
    public static MetadataRecord purged(UUID id, long wallMs) {
        return record(id, PURGED, Long.toString(wallMs));
    }

    public static MetadataRecord forgetPurge(UUID id) {
        return record(id, PURGED, null);
    }

    public static MetadataRecord replicas(UUID id, int brokerId, DeletedTopic.RetainedReplicas replicas) {
        return record(id, REPLICAS + brokerId, base64(toProto(replicas)));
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
        return record(
                id,
                MARKERS + producerId,
                base64(DeferredMarkersRecord.newBuilder().addAllMarkers(markers).build()));
    }

    /** Removes every config of the topic, because earlier releases keep each one until it is removed. */
    public static List<MetadataRecord> remove(DeletedTopic topic) {
        List<String> keys = new ArrayList<>(List.of(TOPIC));
        if (topic.isRestored()) {
            keys.add(RESTORED);
        }
        sorted(topic.replicas()).keySet().forEach(id -> keys.add(REPLICAS + id));
        sorted(topic.markers()).keySet().forEach(id -> keys.add(MARKERS + id));
        return keys.stream().map(key -> record(topic.id(), key, null)).toList();
    }

    public static MetadataRecord initialRetention(long retentionMs) {
        return record(DEFAULTS, INITIAL_RETENTION, Long.toString(retentionMs));
    }

    public static MetadataRecord controllerRetention(OptionalLong retentionMs) {
        return record(
                DEFAULTS, CONTROLLER_RETENTION, retentionMs.isEmpty() ? null : Long.toString(retentionMs.getAsLong()));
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
        return record(topic.id(), TOPIC, base64(value.build()));
    }

    private static <K extends Comparable<K>, V> Map<K, V> sorted(Map<K, V> map) {
        return new TreeMap<>(map);
    }

    private static String base64(MessageLite message) {
        return Base64.getEncoder().encodeToString(message.toByteArray());
    }

    private static MetadataRecord record(UUID id, String key, @Nullable String value) {
        return record(KafkaUuid.print(id), key, value);
    }

    private static MetadataRecord record(String resource, String key, @Nullable String value) {
        ConfigRecord.Builder config = ConfigRecord.newBuilder()
                .setResourceType(ConfigResource.Type.BROKER.code())
                .setResourceName(BROKER + resource)
                .setKey(key);
        if (value != null) {
            config.setValue(value);
        }
        return MetadataRecord.newBuilder().setConfig(config).build();
    }
}
