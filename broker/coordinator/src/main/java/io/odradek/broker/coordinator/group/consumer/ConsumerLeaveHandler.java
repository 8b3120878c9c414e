package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.event.Cause;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Removes members from a consumer group when they leave, permanently or temporarily, or when their session expires. */
record ConsumerLeaveHandler(
        GroupTable groups,
        ConsumerRebalancer rebalancer,
        ConsumerMemberTimers timers,
        ConsumerGroupDowngrade downgrade) {
    /** A member to remove, and why. */
    record Departure(ConsumerGroupMember member, Cause cause) {}

    /** Removes the members and releases their partitions. */
    void remove(
            ConsumerGroup group, List<Departure> members, ClusterImage image, StepTime now, CoordinatorEffects out) {
        for (Departure departure : members) {
            ConsumerGroupMember member = departure.member();
            new GroupEvents(group.groupId(), out)
                    .left(ConsumerMemberMetadata.describe(member.id(), member.metadata()), departure.cause());
            ConsumerGroupRecords.memberTombstones(group.groupId(), member.id()).forEach(out::append);
            timers.cancel(group.groupId(), member.id());
        }
        if (downgrade.isDue(group)) {
            downgrade.convert(group, image, now, out);
        } else if (!members.isEmpty()) {
            rebalancer.onMembersRemoved(group, image, now, out);
        }
    }

    void expire(
            String groupId, String memberId, Cause cause, ClusterImage image, StepTime now, CoordinatorEffects out) {
        if (groups.find(groupId) instanceof ConsumerGroup group) {
            @Nullable ConsumerGroupMember member = group.find(memberId);
            if (member != null) {
                remove(group, List.of(new Departure(member, cause)), image, now, out);
            }
        }
    }

    /** A static member restarts: its partitions are not reassigned until its session expires. */
    void leaveTemporarily(ConsumerGroup group, ConsumerGroupMember member, StepTime now, CoordinatorEffects out) {
        out.append(ConsumerGroupRecords.current(
                group.groupId(), member.id(), member.current().leaveTemporarily()));
        new GroupEvents(group.groupId(), out)
                .suspended(ConsumerMemberMetadata.describe(member.id(), member.metadata()));
        timers.updateRevocationTimer(group, member, now);
        timers.renewSession(group, member, now);
    }
}
