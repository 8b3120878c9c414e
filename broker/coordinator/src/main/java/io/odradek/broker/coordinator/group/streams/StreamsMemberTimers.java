package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.StreamsSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.event.Cause;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Removes the members of a streams group that leave, miss their session timeout, or do not revoke their tasks in time.
 */
record StreamsMemberTimers(
        StreamsSettings settings,
        CoordinatorTimers timers,
        StreamsTargetAssigner targets,
        Supplier<ClusterImage> image) {
    private record SessionKey(String groupId, String memberId) {}

    private record Revocation(String groupId, String memberId) {}

    /** Restarts the session. A running revocation timeout is not extended. */
    void renewSession(StreamsGroup group, StreamsGroupMember member, StepContext context) {
        String id = member.id();
        int timeoutMs = settings.sessionTimeout().of(context.image(), group.groupId());
        timers.set(
                new SessionKey(group.groupId(), id),
                context.deadlineAfter(timeoutMs),
                expiry(group, id, GroupEvents.SESSION_TIMEOUT));
        Revocation revocation = new Revocation(group.groupId(), id);
        if (member.current().revoking().isEmpty()) {
            timers.cancel(revocation);
        } else if (!timers.isSet(revocation)) {
            timers.set(
                    revocation,
                    context.deadlineAfter(member.metadata().rebalanceTimeoutMs()),
                    expiry(group, id, GroupEvents.NOT_REVOKED));
        }
    }

    private CoordinatorTimers.Action expiry(StreamsGroup group, String memberId, Cause cause) {
        return (now, out) -> removeMember(group, memberId, cause, new StepContext(image.get(), now, out));
    }

    void setCurrent(StreamsGroup group, StreamsGroupMember member, StreamsCurrentAssignment next, StepContext context) {
        if (!next.equals(member.current())) {
            context.append(StreamsRecords.current(group.groupId(), member.id(), next));
            timers.cancel(new Revocation(group.groupId(), member.id()));
        }
        renewSession(group, member.with(next), context);
    }

    /** Removes the member, so that its tasks are reassigned. */
    void removeMember(StreamsGroup group, String memberId, Cause cause, StepContext context) {
        @Nullable StreamsGroupMember member = group.find(memberId);
        if (member != null) {
            context.events(group).left(member.describe(), cause);
        }
        deleteMember(group, memberId, context);
        targets.memberLeft(group, context);
    }

    void deleteMember(StreamsGroup group, String memberId, StepContext context) {
        StreamsRecords.memberTombstones(group.groupId(), memberId).forEach(context::append);
        timers.cancel(new SessionKey(group.groupId(), memberId));
        timers.cancel(new Revocation(group.groupId(), memberId));
    }
}
