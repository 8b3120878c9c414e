package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicLeaveHandler;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.consumer.ConsumerLeaveHandler.Departure;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupRequest.MemberIdentity;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles SyncGroup, Heartbeat and LeaveGroup from classic members of a consumer group (KIP-848). A member is made to
 * rejoin when its assignment must change, and receives that from the target assignment.
 */
record ClassicMemberHandler(
        ConsumerRebalancer rebalancer, ConsumerLeaveHandler leaveHandler, ConsumerMemberTimers timers) {

    /**
     * @throws GroupException UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION,
     *     INCONSISTENT_GROUP_PROTOCOL, or REBALANCE_IN_PROGRESS if it must join again
     */
    SyncGroupResponse sync(ConsumerGroup group, SyncGroupRequest request, ClusterImage image, StepTime now) {
        ConsumerGroupMember member =
                member(group, request.memberId(), request.groupInstanceId(), request.generationId());
        checkSame(group, "protocol type", request.protocolType(), EmbeddedProtocol.PROTOCOL_TYPE);
        checkSame(group, "strategy", request.protocolName(), member.classicProtocol());
        timers.renewSession(group, member, now);
        // A member that must revoke partitions learns which from this response.
        if (group.assignmentEpoch() > member.epoch() && member.current().state() != MemberState.UNREVOKED_PARTITIONS) {
            timers.synced(group, member);
            timers.expectJoin(group, member, now);
            return SyncGroupResponse.builder()
                    .errorCode(ErrorCode.REBALANCE_IN_PROGRESS.code())
                    .build();
        }
        timers.synced(group, member);
        short version = member.classicSubscription()
                .map(EmbeddedProtocol.Subscription::version)
                .orElse((short) 0);
        return SyncGroupResponse.builder()
                .protocolType(EmbeddedProtocol.PROTOCOL_TYPE)
                .protocolName(member.classicProtocol())
                .assignment(EmbeddedProtocol.assignment(member.current().assigned(), version, image))
                .build();
    }

    /**
     * @return NONE, or REBALANCE_IN_PROGRESS if it must join again
     * @throws GroupException UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION
     */
    ErrorCode heartbeat(
            ConsumerGroup group, HeartbeatRequest request, ClusterImage image, StepTime now, CoordinatorEffects out) {
        ConsumerGroupMember member =
                member(group, request.memberId(), request.groupInstanceId(), request.generationId());
        timers.renewSession(group, member, now);
        if (!mustRejoin(group, member, image, now, out)) {
            return ErrorCode.NONE;
        }
        timers.expectJoin(group, member, now);
        return ErrorCode.REBALANCE_IN_PROGRESS;
    }

    /** Also serves an admin client that removes static members of either protocol. */
    LeaveGroupResponse leave(
            ConsumerGroup group,
            RequestOrigin from,
            LeaveGroupRequest request,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        List<Departure> leaving = new ArrayList<>();
        LeaveGroupResponse response =
                ClassicLeaveHandler.response(from, request, identity -> leaving(group, identity, leaving));
        leaveHandler.remove(group, leaving, image, now, out);
        return response;
    }

    private static ErrorCode leaving(ConsumerGroup group, MemberIdentity identity, List<Departure> leaving) {
        @Nullable String instanceId = identity.groupInstanceId();
        @Nullable
        ConsumerGroupMember member =
                instanceId == null ? group.find(identity.memberId()) : group.findInstance(instanceId);
        if (member == null
                || leaving.stream().anyMatch(departure -> departure.member().equals(member))) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        if (!identity.memberId().isEmpty() && !identity.memberId().equals(member.id())) {
            return ErrorCode.FENCED_INSTANCE_ID;
        }
        leaving.add(new Departure(member, GroupEvents.leaveCause(identity.memberId(), identity.reason())));
        return ErrorCode.NONE;
    }

    /**
     * Whether the group has a new epoch, the member has partitions to revoke, or all partitions that it waits for are
     * released.
     */
    private boolean mustRejoin(
            ConsumerGroup group, ConsumerGroupMember member, ClusterImage image, StepTime now, CoordinatorEffects out) {
        if (!isBehind(group, member)) {
            rebalancer.refresh(group, image, now, out);
        }
        return isBehind(group, member);
    }

    private static boolean isBehind(ConsumerGroup group, ConsumerGroupMember member) {
        return switch (member.current().state()) {
            case UNREVOKED_PARTITIONS -> true;
            case STABLE -> group.epoch() > member.epoch();
            case UNRELEASED_PARTITIONS ->
                group.epoch() > member.epoch() || ConsumerReconciler.allPendingReleased(member, group.owners());
        };
    }

    private static ConsumerGroupMember member(
            ConsumerGroup group, String memberId, @Nullable String instanceId, int generation) {
        ConsumerGroupMember member = ConsumerMemberValidator.find(group, memberId, instanceId);
        if (!member.isClassic()) {
            throw ConsumerMemberValidator.unknown(group.groupId(), memberId);
        }
        if (generation != member.epoch()) {
            throw new GroupException(
                    ErrorCode.ILLEGAL_GENERATION,
                    "Member "
                            + memberId
                            + " of group "
                            + group.groupId()
                            + " is in generation "
                            + member.epoch()
                            + ", not "
                            + generation
                            + ": it must rejoin");
        }
        return member;
    }

    private static void checkSame(ConsumerGroup group, String what, @Nullable String claimed, String actual) {
        if (claimed != null && !claimed.equals(actual)) {
            throw new GroupException(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    "The member of group " + group.groupId() + " must use " + what + " " + actual + ", not " + claimed);
        }
    }
}
