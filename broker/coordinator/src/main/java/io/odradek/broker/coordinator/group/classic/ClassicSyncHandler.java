package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.odradek.wire.message.SyncGroupResponse;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Handles SyncGroup for classic groups: the leader submits the assignment, and each member waits until its own is
 * known.
 */
record ClassicSyncHandler(ClassicRebalancer rebalancer) {

    void sync(
            ClassicGroup group,
            SyncGroupRequest request,
            short version,
            ReplyTo<SyncGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        ClassicMember member = group.member(request.memberId(), request.groupInstanceId());
        group.checkGeneration(request.generationId());
        checkSame(group, "type", request.protocolType(), group.protocolType());
        checkSame(group, "strategy", request.protocolName(), group.protocol());
        switch (group.state()) {
            case EMPTY, PREPARING_REBALANCE ->
                out.reply(to, ClassicResponses.syncError(ErrorCode.REBALANCE_IN_PROGRESS));
            case STABLE -> {
                rebalancer.synced(group, member);
                rebalancer.sessions().renew(group, member, now);
                out.reply(to, ClassicResponses.synced(group, member));
            }
            case COMPLETING_REBALANCE -> {
                rebalancer.synced(group, member);
                rebalancer.sessions().renew(group, member, now);
                // The client no longer waits for its previous request.
                ClassicResponses.failSync(member, ErrorCode.REBALANCE_IN_PROGRESS, out);
                member.sync = new ParkedRequest<>(to, version);
                if (group.isLeader(member)) {
                    assign(group, request, now, out);
                }
            }
        }
    }

    private void assign(ClassicGroup group, SyncGroupRequest request, StepTime now, CoordinatorEffects out) {
        Map<String, ByteBuffer> assignments = new HashMap<>();
        for (SyncGroupRequestAssignment one : request.assignments()) {
            assignments.put(one.memberId(), one.assignment());
        }
        for (ClassicMember member : group.members()) {
            ByteBuffer assignment = assignments.get(member.id());
            group.assign(member, assignment == null ? ClassicMember.EMPTY_BYTES : ClassicGroup.copy(assignment));
        }
        group.transitionTo(ClassicGroupState.STABLE, now.wallMs());
        ClassicGroupRecord.write(group, out);
        new GroupEvents(group.groupId(), out).rebalanceCompleted(group, group.generation());
        for (ClassicMember member : group.members()) {
            ParkedRequest<SyncGroupResponse> sync = member.sync;
            member.sync = null;
            if (sync != null) {
                rebalancer.sessions().renew(group, member, now);
                out.reply(sync.to(), ClassicResponses.synced(group, member));
            }
        }
    }

    private static void checkSame(ClassicGroup group, String what, @Nullable String claimed, @Nullable String actual) {
        if (claimed != null && actual != null && !claimed.equals(actual)) {
            throw new GroupException(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    "Group " + group.groupId() + " uses " + what + " '" + actual + "', not '" + claimed + "'.");
        }
    }
}
