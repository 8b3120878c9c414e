package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicGroup;
import io.odradek.broker.coordinator.group.classic.ClassicProtocol;
import io.odradek.broker.coordinator.group.classic.ClassicProtocol.WaitingJoin;
import io.odradek.broker.coordinator.group.shared.Group;
import io.odradek.broker.coordinator.group.shared.GroupException;
import io.odradek.broker.coordinator.group.shared.GroupType;
import io.odradek.broker.coordinator.group.shared.GroupTable;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds, makes or converts the group that a member of the consumer protocol joins. */
final class ConsumerGroupFactory {
    private final GroupTable groups;
    private final TopicSubscriberIndex index;
    private final RegexResolver regexes;
    private final ConsumerMemberAdmission admission;
    private final ConsumerGroupUpgrade upgrade;
    private final ClassicProtocol classic;
    private final ConsumerMemberTimers timers;

    ConsumerGroupFactory(
            GroupTable groups,
            TopicSubscriberIndex index,
            RegexResolver regexes,
            ConsumerMemberAdmission admission,
            ConsumerGroupUpgrade upgrade,
            ClassicProtocol classic,
            ConsumerMemberTimers timers) {
        this.groups = groups;
        this.index = index;
        this.regexes = regexes;
        this.admission = admission;
        this.upgrade = upgrade;
        this.classic = classic;
        this.timers = timers;
    }

    /** Null if the id is free, or that of a classic group. */
    @Nullable
    ConsumerGroup find(String groupId) {
        return groups.find(groupId) instanceof ConsumerGroup group ? group : null;
    }

    /** One that is not in the table yet: its first record puts it there. */
    ConsumerGroup newGroup(String groupId) {
        return new ConsumerGroup(groupId, index, regexes);
    }

    /**
     * Makes room for a group of this protocol. A classic or streams group of nobody gives way, a classic one with members
     * is converted; its offsets stay in either case.
     *
     * @return the joins that waited in the classic group, to be answered now
     * @throws GroupException GROUP_ID_NOT_FOUND if the members cannot be converted,
     *     GROUP_MAX_SIZE_REACHED; nothing has changed then
     */
    List<WaitingJoin> convertExisting(String groupId, @Nullable String instanceId, ClusterImage image, StepTime now, CoordinatorEffects out) {
        @Nullable Group found = groups.find(groupId);
        if (found != null
                && (found.type() == GroupType.SHARE || (found.type() == GroupType.STREAMS && !found.isEmpty()))) {
            throw new GroupException(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a consumer group.");
        }
        if (found != null && found.type() == GroupType.STREAMS) {
            found.tombstones().forEach(out::append);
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
        if (!former.isEmpty()) {
            upgrade.write(former, image, now, out);
            beginSessions(groupId, now);
        }
        return waiting;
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
