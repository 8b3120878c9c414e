package io.odradek.broker.coordinator.group.share;

import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.ShareGroupCurrentMemberAssignmentValue;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataKey;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberValue;
import java.util.List;

/**
 * One member of a share group, as stored in its three records.
 *
 * @param target its target assignment, by topic
 */
record ShareMember(
        ShareGroupMemberMetadataValue metadata,
        ShareGroupCurrentMemberAssignmentValue current,
        ShareGroupTargetAssignmentMemberValue target) {

    static final ShareMember NEW = new ShareMember(
            new ShareGroupMemberMetadataValue(null, "", "", List.of()),
            new ShareGroupCurrentMemberAssignmentValue(0, 0, (byte) 0, List.of()),
            new ShareGroupTargetAssignmentMemberValue(List.of()));

    int epoch() {
        return current.memberEpoch();
    }

    /** The current assignment once the member has reached its target at {@code epoch}. */
    ShareGroupCurrentMemberAssignmentValue reconciled(int epoch) {
        return new ShareGroupCurrentMemberAssignmentValue(
                epoch,
                epoch(),
                (byte) 0,
                target.topicPartitions().stream()
                        .map(t ->
                                new ShareGroupCurrentMemberAssignmentValue.TopicPartitions(t.topicId(), t.partitions()))
                        .toList());
    }

    static List<CoordinatorRecord> tombstones(String groupId, String memberId) {
        return List.of(
                CoordinatorRecord.tombstone(new ShareGroupCurrentMemberAssignmentKey(groupId, memberId)),
                CoordinatorRecord.tombstone(new ShareGroupTargetAssignmentMemberKey(groupId, memberId)),
                CoordinatorRecord.tombstone(new ShareGroupMemberMetadataKey(groupId, memberId)));
    }
}
