package io.odradek.sim.client;

import io.odradek.sim.client.GroupEvent.Owns;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.JoinGroupResponse.JoinGroupResponseMember;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupRequest.MemberIdentity;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.odradek.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.Set;

/**
 * A group member that uses the classic protocol with eager rebalancing: it revokes all partitions before it rejoins. It
 * handles each error as Apache's consumer does.
 */
final class ClassicMemberSession implements MemberSession {
    private static final String TYPE = "consumer";
    private static final String STRATEGY = "range";
    private static final int JOIN_VERSION = 9;
    private static final int SYNC_VERSION = 5;
    private static final int HEARTBEAT_VERSION = 4;
    private static final int LEAVE_VERSION = 5;

    private enum State {
        JOINS,
        MEMBER,
        OVER
    }

    private final MemberContext context;
    private final CoordinatorClient coordinatorClient;
    private final MemberPositions work;
    private State state = State.JOINS;
    private String memberId = "";
    private int generation = -1;
    private Set<SimPartition> owned = Set.of();
    private boolean heartbeatPending;
    private boolean commitInFlight;

    ClassicMemberSession(MemberContext context) {
        this.context = context;
        this.coordinatorClient = context.coordinatorClient();
        this.work = new MemberPositions(
                context.data(),
                context.history(),
                coordinatorClient,
                new GroupOffsetClient(coordinatorClient, context.history()),
                () -> GroupOffsetClient.Sender.NON_MEMBER);
    }

    @Override
    public Set<SimPartition> owned() {
        return state == State.MEMBER ? owned : Set.of();
    }

    @Override
    public String toString() {
        return "%s generation %d %s".formatted(state, generation, owned);
    }

    @Override
    public void begin() {
        context.data().refresh(context.topics());
        context.client().refresh(context.topics());
        coordinatorClient.afterBackoff(this::join);
    }

    // ------------------------------------------------------------------ join and sync

    private void join() {
        if (state != State.JOINS) {
            return;
        }
        context.client().refresh(context.topics());
        coordinatorClient.request(
                JoinGroupRequest.builder()
                        .groupId(context.group())
                        .sessionTimeoutMs(SESSION_MS)
                        .rebalanceTimeoutMs(REBALANCE_MS)
                        .memberId(memberId)
                        .groupInstanceId(context.instanceId())
                        .protocolType(TYPE)
                        .protocols(List.of(new JoinGroupRequestProtocol(
                                STRATEGY, ClassicAssignments.subscription(context.topics()))))
                        .build(),
                JOIN_VERSION,
                REBALANCE_MS + 5000,
                response -> onJoinResponse((JoinGroupResponse) response),
                reason -> coordinatorClient.afterBackoff(this::join));
    }

    private void onJoinResponse(JoinGroupResponse response) {
        if (state != State.JOINS) {
            return;
        }
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                memberId = response.memberId();
                generation = response.generationId();
                sync(response);
            }
            case MEMBER_ID_REQUIRED -> {
                memberId = response.memberId();
                join();
            }
            default -> joinAfter(error, "JoinGroup");
        }
    }

    /** Handles an error for a member that owns no partitions. */
    private void joinAfter(ErrorCode error, String of) {
        switch (error) {
            case UNKNOWN_MEMBER_ID -> {
                memberId = "";
                generation = -1;
            }
            case ILLEGAL_GENERATION -> generation = -1;
            case REBALANCE_IN_PROGRESS -> {}
            case FENCED_INSTANCE_ID -> {
                end();
                context.fenced().run();
                return;
            }
            default -> {
                if (!coordinatorClient.shouldRetry(error)) {
                    context.reportUnexpected("unexpected %s from %s".formatted(error, of));
                }
            }
        }
        coordinatorClient.afterBackoff(this::join);
    }

    private void sync(JoinGroupResponse joined) {
        if (state != State.JOINS) {
            return;
        }
        boolean leads = joined.leader().equals(joined.memberId()) && !joined.skipAssignment();
        if (leads && !context.client().knows(context.topics())) {
            context.client().refresh(context.topics());
            coordinatorClient.afterBackoff(() -> sync(joined));
            return;
        }
        List<SyncGroupRequestAssignment> assignments = leads
                ? ClassicAssignments.range(
                        joined.members().stream()
                                .map(JoinGroupResponseMember::memberId)
                                .toList(),
                        context.client().partitions(context.topics()))
                : List.of();
        coordinatorClient.request(
                SyncGroupRequest.builder()
                        .groupId(context.group())
                        .generationId(generation)
                        .memberId(memberId)
                        .groupInstanceId(context.instanceId())
                        .protocolType(TYPE)
                        .protocolName(STRATEGY)
                        .assignments(assignments)
                        .build(),
                SYNC_VERSION,
                REBALANCE_MS + 5000,
                response -> onSyncResponse((SyncGroupResponse) response),
                reason -> coordinatorClient.afterBackoff(this::join));
    }

    private void onSyncResponse(SyncGroupResponse response) {
        if (state != State.JOINS) {
            return;
        }
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            joinAfter(error, "SyncGroup");
            return;
        }
        state = State.MEMBER;
        own(ClassicAssignments.read(response.assignment()));
        work.begin(owned);
        heartbeatLater();
    }

    private void own(Set<SimPartition> partitions) {
        owned = partitions;
        long now = context.client().nowNanos();
        context.history()
                .onGroupEvent(new Owns(
                        context.group(),
                        context.member(),
                        GroupEvent.Protocol.CLASSIC,
                        generation,
                        partitions,
                        now,
                        now,
                        coordinatorClient.coordinator()));
    }

    // ------------------------------------------------------------------ heartbeats

    private void heartbeatLater() {
        if (!heartbeatPending) {
            heartbeatPending = true;
            context.client().after(HEARTBEAT_MS * SimClient.MS, () -> {
                heartbeatPending = false;
                heartbeat();
            });
        }
    }

    private void heartbeat() {
        if (state != State.MEMBER) {
            return;
        }
        heartbeatPending = true;
        coordinatorClient.request(
                HeartbeatRequest.builder()
                        .groupId(context.group())
                        .generationId(generation)
                        .memberId(memberId)
                        .groupInstanceId(context.instanceId())
                        .build(),
                HEARTBEAT_VERSION,
                3000,
                response -> {
                    heartbeatPending = false;
                    onHeartbeatResponse(ErrorCode.forCode(((HeartbeatResponse) response).errorCode()));
                },
                reason -> {
                    heartbeatPending = false;
                    heartbeatLater();
                });
    }

    private void onHeartbeatResponse(ErrorCode error) {
        if (state != State.MEMBER) {
            return;
        }
        switch (error) {
            case NONE -> heartbeatLater();
            case REBALANCE_IN_PROGRESS -> commitThen(this::rejoin);
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, FENCED_INSTANCE_ID -> {
                revokeAll();
                joinAfter(error, "Heartbeat");
            }
            default -> {
                if (!coordinatorClient.shouldRetry(error)) {
                    context.reportUnexpected("unexpected %s from Heartbeat".formatted(error));
                }
                heartbeatLater();
            }
        }
    }

    private void revokeAll() {
        state = State.JOINS;
        work.drop();
        own(Set.of());
    }

    private void rejoin() {
        if (state == State.MEMBER) {
            revokeAll();
            join();
        }
    }

    // ------------------------------------------------------------------ commit and leave

    @Override
    public void commit() {
        if (state == State.MEMBER && !commitInFlight) {
            commitInFlight = true;
            commitThen(() -> commitInFlight = false);
        }
    }

    private void commitThen(Runnable then) {
        work.commit(new GroupOffsetClient.Sender(memberId, context.instanceId(), generation), owned, then);
    }

    /** A static member sends no LeaveGroup, so it keeps its assignment. */
    @Override
    public void leave(Runnable onLeft) {
        if (state == State.JOINS) {
            sendLeave(onLeft);
            return;
        }
        work.pause(owned);
        commitThen(() -> sendLeave(onLeft));
    }

    private void sendLeave(Runnable onLeft) {
        end();
        if (memberId.isEmpty() || context.instanceId() != null) {
            onLeft.run();
            return;
        }
        coordinatorClient.request(
                LeaveGroupRequest.builder()
                        .groupId(context.group())
                        .members(List.of(MemberIdentity.builder()
                                .memberId(memberId)
                                .reason("closed")
                                .build()))
                        .build(),
                LEAVE_VERSION,
                3000,
                response -> onLeft.run(),
                reason -> onLeft.run());
    }

    private void end() {
        if (state != State.OVER) {
            state = State.OVER;
            work.drop();
            own(Set.of());
        }
    }
}
