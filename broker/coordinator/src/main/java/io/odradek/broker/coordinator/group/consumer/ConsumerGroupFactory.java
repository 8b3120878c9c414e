package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicGroup;
import io.odradek.broker.coordinator.group.classic.ClassicProtocol;
import io.odradek.broker.coordinator.group.classic.ClassicProtocol.WaitingJoin;
import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds, creates or converts the group that a member of the consumer protocol joins. */
record ConsumerGroupFactory(
        GroupTable groups,
        TopicSubscriberIndex index,
        RegexResolver regexes,
        ConsumerMemberAdmission admission,
        ConsumerGroupUpgrade upgrade,
        ClassicProtocol classic,
        ConsumerMemberTimers timers) {

    /** Null if no consumer group has this id. */
    @Nullable
    ConsumerGroup find(String groupId) {
        return groups.find(groupId) instanceof ConsumerGroup group ? group : null;
    }

    /** A group that is not in the table yet: replaying its first record adds it. */
    ConsumerGroup newGroup(String groupId) {
        return new ConsumerGroup(groupId, index, regexes);
    }

    /**
     * Frees the group id for a consumer group. An empty classic or streams group is removed, and a classic group with
     * members is upgraded; the offsets are retained in both cases.
     *
     * @return the JoinGroup requests that were parked in the classic group, which the caller must complete
     * @throws GroupException GROUP_ID_NOT_FOUND if the members cannot be converted, or GROUP_MAX_SIZE_REACHED;
     *     nothing has changed then
     */
    List<WaitingJoin> convertExisting(
            String groupId, @Nullable String instanceId, ClusterImage image, StepTime now, CoordinatorEffects out) {
        @Nullable Group found = groups.find(groupId);
        if (found != null
                && (found.type() == GroupType.SHARE || (found.type() == GroupType.STREAMS && !found.isEmpty()))) {
            throw new GroupException(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a consumer group.");
        }
        if (found != null && found.type() == GroupType.STREAMS) {
            found.tombstones().forEach(out::append);
            reportConversion(found, out);
        }
        if (!(found instanceof ClassicGroup former)) {
            return List.of();
        }
        if (!former.isEmpty()) {
            upgrade.check(former);
            admission.checkSize(groupId, former.members().size(), replacesStaticMember(former, instanceId));
        }
        former.tombstones().forEach(out::append);
        List<WaitingJoin> waiting = classic.release(former, out);
        groups.remove(groupId);
        reportConversion(former, out);
        if (!former.isEmpty()) {
            upgrade.write(former, image, now, out);
            beginSessions(groupId, now);
        }
        return waiting;
    }

    private static void reportConversion(Group former, CoordinatorEffects out) {
        new GroupEvents(former.groupId(), out)
                .converted(former.type(), GroupType.CONSUMER, CauseCode.MEMBER_JOINED.because(""));
    }

    private void beginSessions(String groupId, StepTime now) {
        @Nullable ConsumerGroup converted = find(groupId);
        if (converted != null) {
            for (ConsumerGroupMember member : converted.members()) {
                timers.renewSession(converted, member, now);
            }
        }
    }

    private static boolean replacesStaticMember(ClassicGroup group, @Nullable String instanceId) {
        return instanceId != null && group.members().stream().anyMatch(m -> instanceId.equals(m.instanceId()));
    }
}
