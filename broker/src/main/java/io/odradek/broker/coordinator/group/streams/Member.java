package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** One stream thread, as its three records say. */
record Member(String id, StreamsGroupMemberMetadataValue profile, Assignment target, Holding holding) {
    private static final StreamsGroupMemberMetadataValue UNKNOWN =
            new StreamsGroupMemberMetadataValue(null, null, "", "", -1, -1, "", null, List.of());

    /** In a compacted log any of its records may come first. */
    static Member blank(String id) {
        return new Member(id, UNKNOWN, Assignment.NONE, Holding.NOTHING);
    }

    Member with(StreamsGroupMemberMetadataValue newProfile) {
        return new Member(id, newProfile, target, holding);
    }

    Member with(Assignment newTarget) {
        return new Member(id, profile, newTarget, holding);
    }

    Member with(Holding newHolding) {
        return new Member(id, profile, target, newHolding);
    }

    int epoch() {
        return holding.epoch();
    }

    /** A member without a process id counts as a process of its own. */
    String process() {
        return profile.processId().isEmpty() ? id : profile.processId();
    }

    Map<String, String> tags() {
        return profile.clientTags().stream()
                .collect(Collectors.toMap(KeyValue::key, KeyValue::value, (_, later) -> later));
    }

    /** Whether the two run in the same place, so that the group needs no new epoch. */
    boolean isPlacedLike(Member other) {
        return process().equals(other.process())
                && tags().equals(other.tags())
                && Objects.equals(profile.rackId(), other.profile.rackId());
    }
}
