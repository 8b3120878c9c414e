package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.StreamsGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.StreamsGroupCurrentMemberAssignmentValue;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataKey;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupMetadataKey;
import io.odradek.wire.coordinator.StreamsGroupMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMemberValue;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMetadataKey;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupTopologyKey;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue;
import java.util.function.UnaryOperator;

/**
 * Applies records to streams groups. Any record with a value creates its group and member, because a compacted log has
 * them in any order. Tombstones are written together, and only the last of them takes effect.
 */
record StreamsReplay(GroupTable groups) {
    static boolean handles(CoordinatorKey key) {
        return switch (key.type()) {
            case StreamsGroupMetadataKey.TYPE,
                    StreamsGroupTopologyKey.TYPE,
                    StreamsGroupMemberMetadataKey.TYPE,
                    StreamsGroupTargetAssignmentMetadataKey.TYPE,
                    StreamsGroupTargetAssignmentMemberKey.TYPE,
                    StreamsGroupCurrentMemberAssignmentKey.TYPE -> true;
            default -> false;
        };
    }

    void replay(CoordinatorRecord record) {
        CoordinatorValue value = record.value();
        if (value == null) {
            remove(record.key());
            return;
        }
        switch (record.key()) {
            case StreamsGroupMetadataKey key -> group(key.groupId()).onMetadata((StreamsGroupMetadataValue) value);
            case StreamsGroupTopologyKey key ->
                group(key.groupId()).onTopology(new Topology((StreamsGroupTopologyValue) value));
            case StreamsGroupTargetAssignmentMetadataKey key -> {
                var target = (StreamsGroupTargetAssignmentMetadataValue) value;
                group(key.groupId()).onTarget(target.assignmentEpoch(), target.assignmentTimestamp());
            }
            case StreamsGroupMemberMetadataKey key ->
                change(key.groupId(), key.memberId(), it -> it.with((StreamsGroupMemberMetadataValue) value));
            case StreamsGroupTargetAssignmentMemberKey key -> {
                TaskAssignment target = StreamsRecords.target((StreamsGroupTargetAssignmentMemberValue) value);
                change(key.groupId(), key.memberId(), it -> it.with(target));
            }
            case StreamsGroupCurrentMemberAssignmentKey key -> {
                StreamsCurrentAssignment current =
                        StreamsRecords.current((StreamsGroupCurrentMemberAssignmentValue) value);
                change(key.groupId(), key.memberId(), it -> it.with(current));
            }
            default -> throw new IllegalArgumentException("Not a streams group record: " + record.key());
        }
    }

    private void remove(CoordinatorKey key) {
        if (key instanceof StreamsGroupMetadataKey(String groupId) && groups.find(groupId) instanceof StreamsGroup) {
            groups.remove(groupId);
        } else if (key instanceof StreamsGroupMemberMetadataKey(String groupId, String memberId)
                && groups.find(groupId) instanceof StreamsGroup group) {
            group.onMemberRemoved(memberId);
        }
    }

    private void change(String groupId, String memberId, UnaryOperator<StreamsGroupMember> change) {
        StreamsGroup group = group(groupId);
        StreamsGroupMember member = group.find(memberId);
        group.onMember(change.apply(member == null ? StreamsGroupMember.placeholder(memberId) : member));
    }

    private StreamsGroup group(String groupId) {
        if (groups.find(groupId) instanceof StreamsGroup group) {
            return group;
        }
        StreamsGroup fresh = new StreamsGroup(groupId);
        groups.put(fresh);
        return fresh;
    }
}
