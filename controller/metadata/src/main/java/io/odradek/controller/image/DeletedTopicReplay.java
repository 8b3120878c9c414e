package io.odradek.controller.image;

import io.odradek.wire.control.metadata.DeferredMarker;
import io.odradek.wire.control.metadata.DeferredMarkersRecord;
import io.odradek.wire.control.metadata.DeletedTopicRecord;
import io.odradek.wire.control.metadata.RetainedReplicasRecord;
import io.odradek.wire.control.metadatalog.DeletedTopicDefaultEntry;
import io.odradek.wire.control.metadatalog.DeletedTopicEntry;
import io.odradek.wire.control.metadatalog.NumberEntry;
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

    static DeletedTopics replay(DeletedTopics deleted, DeletedTopicDefaultEntry entry) {
        DeletedTopics.Defaults old = deleted.defaults();
        return deleted.with(
                switch (entry.getEntryCase()) {
                    case INITIAL_MS ->
                        new DeletedTopics.Defaults(entry.getInitialMs().getValue(), old.controllerMs());
                    case CONTROLLER_MS -> new DeletedTopics.Defaults(old.initialMs(), number(entry.getControllerMs()));
                    case ENTRY_NOT_SET -> throw ImageBuilder.unknownRecord();
                });
    }

    /** A change to an unknown topic is skipped. */
    static DeletedTopics replay(DeletedTopics deleted, DeletedTopicEntry entry) {
        UUID id = Uuids.fromProto(entry.getTopicId());
        @Nullable DeletedTopic old = deleted.byId().get(id);
        return switch (entry.getEntryCase()) {
            case PURGED_MS -> deleted.withPurge(id, number(entry.getPurgedMs()));
            case DELETION ->
                entry.getDeletion().hasValue()
                        ? deleted.with(deletion(id, old, entry.getDeletion().getValue()))
                        : deleted.without(id);
            case RESTORED_MS, REPLICAS, MARKERS -> old == null ? deleted : deleted.with(change(old, entry));
            case ENTRY_NOT_SET -> throw ImageBuilder.unknownRecord();
        };
    }

    private static DeletedTopic deletion(UUID id, @Nullable DeletedTopic earlier, DeletedTopicRecord value) {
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

    private static DeletedTopic change(DeletedTopic old, DeletedTopicEntry entry) {
        long restoredMs = old.restoredMs();
        PMap<Integer, DeletedTopic.RetainedReplicas> replicas = old.replicas();
        PMap<Long, List<DeferredMarker>> markers = old.markers();
        if (entry.hasRestoredMs()) {
            restoredMs = number(entry.getRestoredMs()).orElse(DeletedTopic.NOT_RESTORED);
        } else if (entry.hasReplicas()) {
            var it = entry.getReplicas();
            replicas = it.hasValue()
                    ? replicas.plus(it.getBrokerId(), replicas(it.getValue()))
                    : replicas.minus(it.getBrokerId());
        } else {
            var it = entry.getMarkers();
            markers = it.hasValue()
                    ? markers.plus(it.getProducerId(), markers(it.getValue()))
                    : markers.minus(it.getProducerId());
        }
        return old.with(restoredMs, replicas, markers);
    }

    private static DeletedTopic.RetainedReplicas replicas(RetainedReplicasRecord value) {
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

    private static List<DeferredMarker> markers(DeferredMarkersRecord value) {
        return value.getMarkersList().stream()
                .filter(marker -> marker.getPartitionsCount() == marker.getLeaderEpochsCount())
                .toList();
    }

    private static OptionalLong number(NumberEntry entry) {
        return entry.hasValue() ? OptionalLong.of(entry.getValue()) : OptionalLong.empty();
    }
}
