package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.StreamsSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.controller.image.ClusterImage;
import java.util.function.Supplier;

/**
 * Removes the members of a streams group that leave, miss their session timeout, or do not revoke their tasks in time.
 */
final class StreamsMemberTimers {
    private record SessionKey(String groupId, String memberId) {}

    private record Revocation(String groupId, String memberId) {}

    private final StreamsSettings settings;
    private final CoordinatorTimers timers;
    private final StreamsTargetAssigner targets;
    private final Supplier<ClusterImage> image;

    StreamsMemberTimers(
            StreamsSettings settings,
            CoordinatorTimers timers,
            StreamsTargetAssigner targets,
            Supplier<ClusterImage> image) {
        this.settings = settings;
        this.timers = timers;
        this.targets = targets;
        this.image = image;
    }

    /** Restarts the session. A running revocation timeout is not extended. */
    void renewSession(StreamsGroup group, StreamsGroupMember member, StepContext context) {
        String id = member.id();
        CoordinatorTimers.Action expire = (now, out) -> removeMember(group, id, new StepContext(image.get(), now, out));
        int timeoutMs = settings.sessionTimeout().of(context.image(), group.groupId());
        timers.set(new SessionKey(group.groupId(), id), context.deadlineAfter(timeoutMs), expire);
        Revocation revocation = new Revocation(group.groupId(), id);
        if (member.current().revoking().isEmpty()) {
            timers.cancel(revocation);
        } else if (!timers.isSet(revocation)) {
            timers.set(revocation, context.deadlineAfter(member.metadata().rebalanceTimeoutMs()), expire);
        }
    }

    void setCurrent(StreamsGroup group, StreamsGroupMember member, StreamsCurrentAssignment next, StepContext context) {
        if (!next.equals(member.current())) {
            context.append(StreamsRecords.current(group.groupId(), member.id(), next));
            timers.cancel(new Revocation(group.groupId(), member.id()));
        }
        renewSession(group, member.with(next), context);
    }

    /** Removes the member, so that its tasks are reassigned. */
    void removeMember(StreamsGroup group, String memberId, StepContext context) {
        deleteMember(group, memberId, context);
        targets.memberLeft(group, context);
    }

    void deleteMember(StreamsGroup group, String memberId, StepContext context) {
        StreamsRecords.memberTombstones(group.groupId(), memberId).forEach(context::append);
        timers.cancel(new SessionKey(group.groupId(), memberId));
        timers.cancel(new Revocation(group.groupId(), memberId));
    }
}
