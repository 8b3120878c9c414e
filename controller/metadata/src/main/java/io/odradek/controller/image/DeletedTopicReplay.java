package io.odradek.controller.image;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.common.id.KafkaUuid;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.DeferredMarker;
import io.odradek.wire.control.metadata.DeferredMarkersRecord;
import io.odradek.wire.control.metadata.DeletedTopicRecord;
import io.odradek.wire.control.metadata.RetainedReplicasRecord;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** Replays the records of {@link DeletedTopicRecords}. */
final class DeletedTopicReplay {
    private DeletedTopicReplay() {}

    /** A record that cannot be parsed, or whose topic is unknown, is skipped, so that no node exits because of it. */
    static DeletedTopics replay(DeletedTopics deleted, ConfigRecord record, ImageChangeTracker changes) {
        String resource = record.getResourceName().substring(DeletedTopicRecords.BROKER.length());
        try {
            if (resource.equals(DeletedTopicRecords.DEFAULTS)) {
                return deleted.with(defaults(deleted.defaults(), record));
            }
            UUID id = KafkaUuid.parse(resource);
            changes.deletedTopic(id);
            return topic(deleted, id, record);
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            return deleted;
        }
    }

    private static DeletedTopics.Defaults defaults(DeletedTopics.Defaults old, ConfigRecord record) {
        OptionalLong value = number(record);
        return switch (record.getKey()) {
            case DeletedTopicRecords.INITIAL_RETENTION ->
                new DeletedTopics.Defaults(Math.max(0, value.orElse(0)), old.controllerMs());
            case DeletedTopicRecords.CONTROLLER_RETENTION -> new DeletedTopics.Defaults(old.initialMs(), value);
            default -> old;
        };
    }

    private static DeletedTopics topic(DeletedTopics deleted, UUID id, ConfigRecord record)
            throws InvalidProtocolBufferException {
        if (record.getKey().equals(DeletedTopicRecords.PURGED)) {
            return deleted.withPurge(id, number(record));
        }
        @Nullable DeletedTopic old = deleted.byId().get(id);
        if (record.getKey().equals(DeletedTopicRecords.TOPIC)) {
            return record.hasValue() ? deleted.with(deletion(id, old, record)) : deleted.without(id);
        }
        return old == null ? deleted : deleted.with(change(old, record));
    }

    private static DeletedTopic deletion(UUID id, @Nullable DeletedTopic earlier, ConfigRecord record)
            throws InvalidProtocolBufferException {
        DeletedTopicRecord value = DeletedTopicRecord.parseFrom(bytes(record));
        Map<String, String> configs = new HashMap<>();
        value.getConfigsList().forEach(config -> configs.put(config.getKey(), config.getValue()));
        return new DeletedTopic(
                id,
                value.getName(),
                value.getDeletedMs(),
                value.getExpiresMs(),
                value.getDeletionOffset(),
                value.getPartitionsList().stream()
                        .map(new PartitionRecordReplay()::of)
                        .toList(),
                Map.copyOf(configs),
                List.copyOf(value.getFormerNamesList()),
                value.hasReaders() ? value.getReaders() : null,
                DeletedTopic.NOT_RESTORED,
                HashTreePMap.empty(),
                // A leader may not have written them before the topic was deleted again.
                earlier == null ? HashTreePMap.empty() : earlier.markers());
    }

    private static DeletedTopic change(DeletedTopic old, ConfigRecord record) throws InvalidProtocolBufferException {
        String key = record.getKey();
        long restoredMs = old.restoredMs();
        PMap<Integer, DeletedTopic.RetainedReplicas> replicas = old.replicas();
        PMap<Long, List<DeferredMarker>> markers = old.markers();
        if (key.equals(DeletedTopicRecords.RESTORED)) {
            restoredMs = number(record).orElse(DeletedTopic.NOT_RESTORED);
        } else if (key.startsWith(DeletedTopicRecords.REPLICAS)) {
            Integer broker = Integer.valueOf(key.substring(DeletedTopicRecords.REPLICAS.length()));
            replicas = record.hasValue() ? replicas.plus(broker, replicas(record)) : replicas.minus(broker);
        } else if (key.startsWith(DeletedTopicRecords.MARKERS)) {
            Long producer = Long.valueOf(key.substring(DeletedTopicRecords.MARKERS.length()));
            markers = record.hasValue() ? markers.plus(producer, markers(record)) : markers.minus(producer);
        }
        return old.with(restoredMs, replicas, markers);
    }

    private static DeletedTopic.RetainedReplicas replicas(ConfigRecord record) throws InvalidProtocolBufferException {
        RetainedReplicasRecord value = RetainedReplicasRecord.parseFrom(bytes(record));
        return new DeletedTopic.RetainedReplicas(
                value.getBytes(),
                Set.copyOf(value.getMissingPartitionsList()),
                value.getStale(),
                Map.copyOf(value.getPurgedEndOffsetsMap()),
                value.getTrackedDirectoriesList().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                entry -> Uuids.fromProto(entry.getAssigned()),
                                entry -> Uuids.fromProto(entry.getTracked()))));
    }

    private static List<DeferredMarker> markers(ConfigRecord record) throws InvalidProtocolBufferException {
        return DeferredMarkersRecord.parseFrom(bytes(record)).getMarkersList().stream()
                .filter(marker -> marker.getPartitionsCount() == marker.getLeaderEpochsCount())
                .toList();
    }

    private static OptionalLong number(ConfigRecord record) {
        return record.hasValue() ? OptionalLong.of(Long.parseLong(record.getValue())) : OptionalLong.empty();
    }

    private static byte[] bytes(ConfigRecord record) {
        return Base64.getDecoder().decode(record.getValue());
    }
}
