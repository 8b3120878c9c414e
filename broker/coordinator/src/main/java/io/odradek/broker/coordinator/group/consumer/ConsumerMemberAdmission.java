package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import org.jspecify.annotations.Nullable;

/** Adds new members and returning static members to a consumer group, whichever protocol they use. */
record ConsumerMemberAdmission(ConsumerMemberTimers timers, int maxSize) {

    /** The existing member that the joining one is or replaces; null if it is a new member. */
    static @Nullable ConsumerGroupMember predecessor(
            ConsumerGroup group, String memberId, @Nullable String instanceId) {
        @Nullable ConsumerGroupMember holder = instanceId == null ? null : group.findInstance(instanceId);
        return holder == null ? group.find(memberId) : holder;
    }

    /** Must be called before any state is changed. */
    void checkSize(String groupId, int size, boolean replacesMember) {
        if (!replacesMember) {
            ConsumerMemberValidator.checkSize(groupId, size, maxSize);
        }
    }

    /**
     * Appends the records of the joining member, which inherits the current and target assignment of its predecessor.
     *
     * @return whether the group needs a new target assignment
     */
    boolean join(
            ConsumerGroup group,
            String memberId,
            @Nullable ConsumerGroupMember predecessor,
            ConsumerGroupMemberMetadataValue metadata,
            CoordinatorEffects out) {
        String groupId = group.groupId();
        GroupEvents events = new GroupEvents(groupId, out);
        if (predecessor == null) {
            events.joined(ConsumerMemberMetadata.describe(memberId, metadata), null);
            out.append(ConsumerGroupRecords.member(groupId, memberId, metadata));
            return true;
        }
        ConsumerGroupMemberMetadataValue before = predecessor.metadata();
        if (!predecessor.id().equals(memberId)) {
            events.replaced(predecessor.id(), ConsumerMemberMetadata.describe(memberId, metadata));
            PartitionSet target = predecessor.target();
            ConsumerCurrentAssignment current = predecessor.current().takenOver();
            ConsumerGroupRecords.memberTombstones(groupId, predecessor.id()).forEach(out::append);
            timers.cancel(groupId, predecessor.id());
            out.append(ConsumerGroupRecords.member(groupId, memberId, metadata));
            out.append(ConsumerGroupRecords.target(groupId, memberId, target));
            out.append(ConsumerGroupRecords.current(groupId, memberId, current));
        } else if (!before.equals(metadata)) {
            out.append(ConsumerGroupRecords.member(groupId, memberId, metadata));
        }
        return ConsumerMemberMetadata.reportSubscription(events, memberId, before, metadata);
    }
}
