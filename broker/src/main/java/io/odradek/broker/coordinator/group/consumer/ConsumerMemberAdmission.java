package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import org.jspecify.annotations.Nullable;

/** Members that join a group, new ones and static ones that come back, by either protocol. */
final class ConsumerMemberAdmission {
    private final ConsumerMemberTimers timers;
    private final int maxSize;

    ConsumerMemberAdmission(ConsumerMemberTimers timers, int maxSize) {
        this.timers = timers;
        this.maxSize = maxSize;
    }

    /** The member whose place the joining one has or takes; null if it is an additional one. */
    static @Nullable ConsumerGroupMember predecessor(ConsumerGroup group, String memberId, @Nullable String instanceId) {
        @Nullable ConsumerGroupMember holder = instanceId == null ? null : group.findInstance(instanceId);
        return holder == null ? group.find(memberId) : holder;
    }

    /** To be asked before anything is changed. */
    void checkSize(String groupId, int size, boolean replacesMember) {
        if (!replacesMember) {
            ConsumerMemberValidator.checkSize(groupId, size, maxSize);
        }
    }

    /**
     * Writes down who joined, with the partitions and the target of the one it takes the place of.
     *
     * @return whether the group must be assigned anew
     */
    boolean join(
            ConsumerGroup group,
            String memberId,
            @Nullable ConsumerGroupMember predecessor,
            ConsumerGroupMemberMetadataValue metadata,
            CoordinatorEffects out) {
        String groupId = group.groupId();
        if (predecessor == null) {
            out.append(ConsumerGroupRecords.member(groupId, memberId, metadata));
            return true;
        }
        ConsumerGroupMemberMetadataValue before = predecessor.metadata();
        if (!predecessor.id().equals(memberId)) {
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
        return ConsumerMemberMetadata.subscriptionChanged(before, metadata);
    }
}
