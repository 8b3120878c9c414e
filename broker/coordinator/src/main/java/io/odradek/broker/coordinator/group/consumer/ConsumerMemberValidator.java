package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.wire.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Validates the member id, instance id and epoch in the requests of consumer group members. */
final class ConsumerMemberValidator {
    private ConsumerMemberValidator() {}

    /**
     * Finds the member's group. A missing group is reported as an unknown member, so that the client rejoins.
     *
     * @throws GroupException UNKNOWN_MEMBER_ID
     */
    static ConsumerGroup group(GroupTable groups, String groupId, String memberId) {
        if (groups.find(groupId) instanceof ConsumerGroup group) {
            return group;
        }
        throw unknown(groupId, memberId);
    }

    /**
     * @throws GroupException UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID if another member has replaced it
     */
    static ConsumerGroupMember find(ConsumerGroup group, String memberId, @Nullable String instanceId) {
        @Nullable
        ConsumerGroupMember member = instanceId == null ? group.find(memberId) : group.findInstance(instanceId);
        if (member == null) {
            throw unknown(group.groupId(), memberId);
        }
        if (!member.id().equals(memberId)) {
            throw new GroupException(
                    ErrorCode.FENCED_INSTANCE_ID,
                    "Instance "
                            + instanceId
                            + " of group "
                            + group.groupId()
                            + " now belongs to member "
                            + member.id()
                            + ", not "
                            + memberId
                            + ": two processes may not share a group.instance.id");
        }
        return member;
    }

    static GroupException unknown(String groupId, String memberId) {
        return new GroupException(
                ErrorCode.UNKNOWN_MEMBER_ID, "Member " + memberId + " is not in group " + groupId + ": it must rejoin");
    }

    /**
     * Accepts the member's current epoch. Also accepts its previous epoch, in case the last response was lost, if it
     * owns only assigned partitions.
     *
     * @throws GroupException FENCED_MEMBER_EPOCH
     */
    static void checkEpoch(ConsumerGroupMember member, int epoch, OwnedPartitions owned) {
        ConsumerCurrentAssignment current = member.current();
        boolean valid = epoch == current.epoch()
                || (epoch < current.epoch() && epoch == current.previousEpoch() && owned.within(current.assigned()));
        if (!valid) {
            throw new GroupException(
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    "Member "
                            + member.id()
                            + " sent epoch "
                            + epoch
                            + " but its epoch is "
                            + current.epoch()
                            + ": it must abandon all its partitions and rejoin");
        }
    }

    /**
     * A joining static member may only replace one that uses the classic protocol or has left temporarily.
     *
     * @throws GroupException UNRELEASED_INSTANCE_ID
     */
    static void checkReleased(ConsumerGroup group, ConsumerGroupMember holder) {
        if (!holder.isClassic() && holder.epoch() != ConsumerCurrentAssignment.LEAVE_STATIC_EPOCH) {
            throw new GroupException(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "Instance "
                            + holder.instanceId()
                            + " of group "
                            + group.groupId()
                            + " is still held by member "
                            + holder.id()
                            + ": wait until it leaves or its session times out");
        }
    }

    /**
     * @throws GroupException GROUP_MAX_SIZE_REACHED
     */
    static void checkSize(String groupId, int size, int maxSize) {
        if (size >= maxSize) {
            throw new GroupException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "Group " + groupId + " has reached its limit of " + size + " members (group.consumer.max.size)");
        }
    }
}
