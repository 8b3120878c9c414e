package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupRequest.MemberIdentity;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.LeaveGroupResponse.MemberResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Handles LeaveGroup for classic groups: one member up to version 2, then a batch, sent by the members or by an admin
 * client (KIP-345).
 */
public final class ClassicLeaveHandler {
    private static final int BATCHED_VERSION = 3;

    private final ClassicRebalancer rebalancer;

    ClassicLeaveHandler(ClassicRebalancer rebalancer) {
        this.rebalancer = rebalancer;
    }

    void leave(
            ClassicGroup group,
            RequestOrigin from,
            LeaveGroupRequest request,
            ReplyTo<LeaveGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        int before = group.size();
        out.reply(to, response(from, request, identity -> leave(group, identity, now, out)));
        if (group.size() < before) {
            rebalancer.requestRebalance(group, now, out);
        }
    }

    private ErrorCode leave(ClassicGroup group, MemberIdentity identity, StepTime now, CoordinatorEffects out) {
        String instanceId = identity.groupInstanceId();
        if (instanceId == null && group.pending().contains(identity.memberId())) {
            rebalancer.removePending(group, identity.memberId(), now, out);
            return ErrorCode.NONE;
        }
        ClassicMember member = instanceId == null ? group.find(identity.memberId()) : group.findStatic(instanceId);
        if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        // An admin client sends only the instance id.
        if (instanceId != null
                && !identity.memberId().isEmpty()
                && !identity.memberId().equals(member.id())) {
            return ErrorCode.FENCED_INSTANCE_ID;
        }
        rebalancer.removeMember(group, member, GroupEvents.leaveCause(identity.memberId(), identity.reason()), out);
        return ErrorCode.NONE;
    }

    /** Builds the response for the request's version, with a result for each named member. */
    public static LeaveGroupResponse response(
            RequestOrigin from, LeaveGroupRequest request, Function<MemberIdentity, ErrorCode> leave) {
        if (from.apiVersion() < BATCHED_VERSION) {
            MemberIdentity only =
                    MemberIdentity.builder().memberId(request.memberId()).build();
            return LeaveGroupResponse.builder()
                    .errorCode(leave.apply(only).code())
                    .build();
        }
        List<MemberResponse> results = new ArrayList<>(request.members().size());
        for (MemberIdentity identity : request.members()) {
            results.add(MemberResponse.builder()
                    .memberId(identity.memberId())
                    .groupInstanceId(identity.groupInstanceId())
                    .errorCode(leave.apply(identity).code())
                    .build());
        }
        return LeaveGroupResponse.builder().members(List.copyOf(results)).build();
    }
}
