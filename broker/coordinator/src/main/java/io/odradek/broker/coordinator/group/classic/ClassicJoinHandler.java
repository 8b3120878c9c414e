package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.odradek.wire.message.JoinGroupResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Handles JoinGroup for classic groups: admits or rejects the member, and starts a rebalance if one is needed. */
record ClassicJoinHandler(GroupSettings.Classic settings, RandomGenerator random, ClassicRebalancer rebalancer) {
    /**
     * From this version (KIP-394) a new member joins twice, first to get its id, so that retries leave no orphaned
     * members.
     */
    private static final int MEMBER_ID_REQUIRED_VERSION = 4;

    /**
     * A JoinGroup request with the data that outlives it.
     *
     * @param protocols copied from the request
     */
    private record JoinAttempt(RequestOrigin from, JoinGroupRequest request, List<ClassicMember.Protocol> protocols) {
        /** Version 0 has no separate rebalance timeout. */
        int rebalanceTimeoutMs() {
            return request.rebalanceTimeoutMs() == -1 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs();
        }

        ClassicMember member(String memberId) {
            return new ClassicMember(
                    memberId,
                    request.groupInstanceId(),
                    from.clientId(),
                    from.clientHost(),
                    rebalanceTimeoutMs(),
                    request.sessionTimeoutMs(),
                    protocols);
        }
    }

    void checkSession(JoinGroupRequest request) {
        int timeoutMs = request.sessionTimeoutMs();
        if (timeoutMs < settings.minSessionTimeoutMs() || timeoutMs > settings.maxSessionTimeoutMs()) {
            throw new GroupException(
                    ErrorCode.INVALID_SESSION_TIMEOUT,
                    "session.timeout.ms="
                            + timeoutMs
                            + " of a member of group "
                            + request.groupId()
                            + " is not within group.min.session.timeout.ms="
                            + settings.minSessionTimeoutMs()
                            + " and group.max.session.timeout.ms="
                            + settings.maxSessionTimeoutMs()
                            + ".");
        }
    }

    void join(
            ClassicGroup group,
            RequestOrigin from,
            JoinGroupRequest request,
            ReplyTo<JoinGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        checkCapacity(group, request, now, out);
        ParkedRequest<JoinGroupResponse> join = new ParkedRequest<>(to, from.apiVersion());
        JoinAttempt attempt = new JoinAttempt(from, request, protocols(request));
        if (!request.memberId().isEmpty()) {
            rejoin(group, attempt, join, now, out);
        } else if (request.groupInstanceId() != null) {
            joinStatic(group, attempt, request.groupInstanceId(), join, now, out);
        } else {
            joinNew(group, attempt, join, now, out);
        }
    }

    private void checkCapacity(ClassicGroup group, JoinGroupRequest request, StepTime now, CoordinatorEffects out) {
        ClassicMember member = group.find(request.memberId());
        boolean hasCapacity = switch (group.state()) {
            case EMPTY -> true;
            // A group that is above its maximum size keeps the members that rejoin first.
            case PREPARING_REBALANCE -> (member != null && member.join != null) || group.joined() < settings.maxSize();
            case COMPLETING_REBALANCE, STABLE ->
                member != null || replacesStatic(group, request) || group.size() < settings.maxSize();
        };
        if (!hasCapacity) {
            rebalancer.removePending(group, request.memberId(), now, out);
            throw new GroupException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "Group "
                            + group.groupId()
                            + " has reached its limit of "
                            + settings.maxSize()
                            + " members (group.max.size).");
        }
    }

    private static boolean replacesStatic(ClassicGroup group, JoinGroupRequest request) {
        String instanceId = request.groupInstanceId();
        return instanceId != null && group.findStatic(instanceId) != null;
    }

    private void joinNew(
            ClassicGroup group,
            JoinAttempt attempt,
            ParkedRequest<JoinGroupResponse> join,
            StepTime now,
            CoordinatorEffects out) {
        checkProtocols(group, null, attempt);
        String memberId = newMemberId(attempt.from.clientId());
        if (attempt.from.apiVersion() >= MEMBER_ID_REQUIRED_VERSION) {
            group.addPending(memberId);
            rebalancer.sessions().startPending(group, memberId, attempt.request.sessionTimeoutMs(), now);
            out.reply(join.to(), ClassicResponses.joinError(memberId, ErrorCode.MEMBER_ID_REQUIRED, join.version()));
        } else {
            add(group, attempt, memberId, join, now, out);
        }
    }

    private void joinStatic(
            ClassicGroup group,
            JoinAttempt attempt,
            String instanceId,
            ParkedRequest<JoinGroupResponse> join,
            StepTime now,
            CoordinatorEffects out) {
        ClassicMember former = group.findStatic(instanceId);
        checkProtocols(group, former, attempt);
        String memberId = newMemberId(instanceId);
        if (former == null) {
            add(group, attempt, memberId, join, now, out);
        } else {
            ClassicMember successor = attempt.member(memberId);
            StaticMemberReplacement.replace(rebalancer, group, former, successor, join, now, out);
        }
    }

    private void rejoin(
            ClassicGroup group,
            JoinAttempt attempt,
            ParkedRequest<JoinGroupResponse> join,
            StepTime now,
            CoordinatorEffects out) {
        JoinGroupRequest request = attempt.request;
        if (group.pending().contains(request.memberId()) && request.groupInstanceId() == null) {
            checkProtocols(group, null, attempt);
            add(group, attempt, request.memberId(), join, now, out);
            return;
        }
        checkProtocols(group, group.find(request.memberId()), attempt);
        ClassicMember member = group.member(request.memberId(), request.groupInstanceId());
        boolean sameProtocols = member.protocols().equals(attempt.protocols);
        boolean missedResponse = switch (group.state()) {
            case COMPLETING_REBALANCE -> sameProtocols;
            // A leader rejoins in order to compute a new assignment.
            case STABLE -> sameProtocols && !group.isLeader(member);
            case PREPARING_REBALANCE, EMPTY -> false;
        };
        if (missedResponse) {
            rebalancer.sessions().renew(group, member, now);
            out.reply(join.to(), ClassicResponses.joined(group, member));
        } else {
            update(group, attempt, member, join, now, out);
        }
    }

    private void update(
            ClassicGroup group,
            JoinAttempt attempt,
            ClassicMember member,
            ParkedRequest<JoinGroupResponse> join,
            StepTime now,
            CoordinatorEffects out) {
        group.update(member, attempt.rebalanceTimeoutMs(), attempt.request.sessionTimeoutMs(), attempt.protocols);
        if (!member.isNew) {
            rebalancer.sessions().renew(group, member, now);
        }
        // The client no longer waits for its previous request.
        ClassicResponses.failJoin(group.park(member, join), member.id(), ErrorCode.REBALANCE_IN_PROGRESS, out);
        Cause cause = GroupEvents.withClientReason(CauseCode.MEMBER_REJOINED, attempt.request.reason());
        rebalancer.requestRebalance(group, cause.and(member.describe()), now, out);
    }

    private void add(
            ClassicGroup group,
            JoinAttempt attempt,
            String memberId,
            ParkedRequest<JoinGroupResponse> join,
            StepTime now,
            CoordinatorEffects out) {
        ClassicMember member = attempt.member(memberId);
        member.isNew = true;
        member.join = join;
        group.add(member, attempt.request.protocolType());
        new GroupEvents(group.groupId(), out).joined(member.describe(), attempt.request.reason());
        rebalancer.sessions().startNewMember(group, member, now);
        rebalancer.requestRebalance(group, now, out);
    }

    private static void checkProtocols(ClassicGroup group, @Nullable ClassicMember self, JoinAttempt attempt) {
        if (!group.accepts(self, attempt.request.protocolType(), attempt.protocols)) {
            throw new GroupException(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    "Group "
                            + group.groupId()
                            + " has protocol type '"
                            + group.protocolType()
                            + "'; a member of type '"
                            + attempt.request.protocolType()
                            + "' cannot join unless its type matches and it shares an assignment"
                            + " strategy with the other members.");
        }
    }

    private String newMemberId(String prefix) {
        // Version 4, variant 2, as any random UUID.
        long most = (random.nextLong() & ~0xF000L) | 0x4000L;
        long least = (random.nextLong() & 0x3FFF_FFFF_FFFF_FFFFL) | 0x8000_0000_0000_0000L;
        return prefix + "-" + new UUID(most, least);
    }

    private static List<ClassicMember.Protocol> protocols(JoinGroupRequest request) {
        Map<String, ClassicMember.Protocol> byName = new LinkedHashMap<>();
        for (JoinGroupRequestProtocol protocol : request.protocols()) {
            byName.putIfAbsent(
                    protocol.name(),
                    new ClassicMember.Protocol(protocol.name(), ClassicGroup.copy(protocol.metadata())));
        }
        return List.copyOf(byName.values());
    }
}
