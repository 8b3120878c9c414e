package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles StreamsGroupHeartbeat: applies what the member reports, and moves it one step towards its target assignment.
 */
record StreamsHeartbeatProcessor(
        GroupTable groups,
        StreamsJoinHandler joins,
        StreamsTargetAssigner targets,
        StreamsMemberTimers sessions,
        StreamsResponseBuilder responses) {
    /**
     * Throws a {@code GroupException} if the request is rejected.
     */
    StreamsHeartbeatResult heartbeat(RequestOrigin from, StreamsGroupHeartbeatRequest request, StepContext context) {
        StreamsHeartbeatValidator.check(request);
        if (request.memberEpoch() == StreamsCurrentAssignment.JOIN_EPOCH) {
            groups.checkJoin(
                    request.groupId(), request.memberId(), request.instanceId(), request.size(from.apiVersion()));
            StreamsJoinHandler.Joined joined = joins.join(from, request, context);
            return step(joined.group(), joined.changed(), TaskAssignment.NONE, from, request, context);
        }
        StreamsGroup group = requireGroup(request);
        StreamsGroupMember member = StreamsMemberValidator.sender(group, request);
        if (request.memberEpoch() < 0) {
            return leave(group, member, request, context);
        }
        TaskAssignment owned = StreamsHeartbeatValidator.owned(request);
        StreamsMemberValidator.checkHeartbeat(member, request.memberEpoch(), owned);
        var profile = StreamsHeartbeatValidator.memberMetadata(member.metadata(), from, request);
        if (profile.equals(member.metadata())) {
            return step(group, false, owned, from, request, context);
        }
        context.append(StreamsRecords.memberMetadata(group.groupId(), member.id(), profile));
        return step(group, !member.hasSamePlacement(member.with(profile)), owned, from, request, context);
    }

    /** A member whose group was deleted while it was disconnected must rejoin, which re-creates the group. */
    private StreamsGroup requireGroup(StreamsGroupHeartbeatRequest request) {
        if (groups.find(request.groupId()) instanceof StreamsGroup group) {
            return group;
        }
        throw StreamsMemberValidator.unknown(request.groupId(), request.memberId());
    }

    private StreamsHeartbeatResult step(
            StreamsGroup group,
            boolean changed,
            @Nullable TaskAssignment owned,
            RequestOrigin from,
            StreamsGroupHeartbeatRequest request,
            StepContext context) {
        String id = request.memberId();
        recordReport(group, request);
        boolean warmedUp = targets.hasWarmedUp(group, group.member(id), context);
        targets.update(group, changed || warmedUp, context);
        StreamsGroupMember member = group.member(id);
        StreamsCurrentAssignment next = StreamsReconciler.next(
                member.current(),
                member.target(),
                group.targetEpoch(),
                owned,
                (task, role) -> group.isFreeFor(member, task, role));
        sessions.setCurrent(group, member, next, context);
        if (!member.current().isReconciledTo(group.targetEpoch())
                && next.isReconciledTo(group.targetEpoch())
                && group.stateName().equals("Stable")) {
            context.events(group).rebalanceCompleted(group, group.epoch());
        }
        boolean sendTasks = request.memberEpoch() == StreamsCurrentAssignment.JOIN_EPOCH
                || !next.assigned().equals(member.current().assigned())
                || (owned != null && !next.assigned().equals(owned));
        return responses.build(group, group.member(id), sendTasks, from.apiVersion(), request, context);
    }

    private static void recordReport(StreamsGroup group, StreamsGroupHeartbeatRequest request) {
        group.transientState().progressOf(request.memberId()).update(request.taskOffsets(), request.taskEndOffsets());
        if (request.shutdownApplication()) {
            group.transientState().requestShutdown(request.memberId());
        }
    }

    private StreamsHeartbeatResult leave(
            StreamsGroup group, StreamsGroupMember member, StreamsGroupHeartbeatRequest request, StepContext context) {
        recordReport(group, request);
        if (request.memberEpoch() == StreamsCurrentAssignment.LEAVE_EPOCH
                || member.metadata().instanceId() == null) {
            sessions.removeMember(group, member.id(), GroupEvents.LEFT, context);
        } else {
            sessions.setCurrent(group, member, member.current().leaveTemporarily(), context);
            context.events(group).suspended(member.describe());
        }
        return new StreamsHeartbeatResult(
                StreamsGroupHeartbeatResponse.builder()
                        .memberId(member.id())
                        .memberEpoch(request.memberEpoch())
                        .status(List.of())
                        .build(),
                List.of());
    }
}
