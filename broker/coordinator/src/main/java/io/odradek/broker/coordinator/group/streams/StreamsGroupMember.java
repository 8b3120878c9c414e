package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** One member of a streams group (a stream thread), as stored in its three records. */
record StreamsGroupMember(
        String id, StreamsGroupMemberMetadataValue metadata, TaskAssignment target, StreamsCurrentAssignment current) {
    private static final StreamsGroupMemberMetadataValue UNKNOWN =
            new StreamsGroupMemberMetadataValue(null, null, "", "", -1, -1, "", null, List.of());

    /** In a compacted log any of its records may come first. */
    static StreamsGroupMember placeholder(String id) {
        return new StreamsGroupMember(id, UNKNOWN, TaskAssignment.NONE, StreamsCurrentAssignment.EMPTY);
    }

    StreamsGroupMember with(StreamsGroupMemberMetadataValue newMetadata) {
        return new StreamsGroupMember(id, newMetadata, target, current);
    }

    StreamsGroupMember with(TaskAssignment newTarget) {
        return new StreamsGroupMember(id, metadata, newTarget, current);
    }

    StreamsGroupMember with(StreamsCurrentAssignment newCurrent) {
        return new StreamsGroupMember(id, metadata, target, newCurrent);
    }

    /** For the server log and the history. */
    String describe() {
        return GroupEvents.member(id, metadata.instanceId(), metadata.clientId(), metadata.clientHost());
    }

    int epoch() {
        return current.epoch();
    }

    /** A member without a process id counts as a process of its own. */
    String process() {
        return metadata.processId().isEmpty() ? id : metadata.processId();
    }

    Map<String, String> tags() {
        return metadata.clientTags().stream()
                .collect(Collectors.toMap(KeyValue::key, KeyValue::value, (_, later) -> later));
    }

    /** Whether both have the same process, tags and rack, so that the group needs no new epoch. */
    boolean hasSamePlacement(StreamsGroupMember other) {
        return process().equals(other.process())
                && tags().equals(other.tags())
                && Objects.equals(metadata.rackId(), other.metadata.rackId());
    }
}
