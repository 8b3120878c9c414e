package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.coordinator.GroupMetadataValue;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupRequest.MemberIdentity;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Classic rebalances: syncs, heartbeats, leaving members and coordinator failover. */
class ClassicRebalanceTest {
    private final TestCoordinator coordinator = new TestCoordinator(ClassicJoinTest.settings(0, Integer.MAX_VALUE));
    private final ClassicClient leader = new ClassicClient(coordinator);
    private final ClassicClient follower = new ClassicClient(coordinator);

    private static ErrorCode error(CapturedResponse<SyncGroupResponse> response) {
        return ErrorCode.forCode(response.get().errorCode());
    }

    private static String assignmentOf(CapturedResponse<SyncGroupResponse> response) {
        assertEquals(ErrorCode.NONE, error(response));
        return ClassicClient.text(response.get().assignment());
    }

    /** Two members in generation 2, assigned. */
    private void stable() {
        leader.joined(leader.joinFully());
        leader.sync(Map.of(leader.memberId, "all"));
        CapturedResponse<JoinGroupResponse> second = follower.joinFully();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
        leader.joined(leader.join());
        follower.joined(second);
        assign();
    }

    private void assign() {
        CapturedResponse<SyncGroupResponse> waiting = follower.sync(Map.of());
        assertFalse(waiting.isDone());
        CapturedResponse<SyncGroupResponse> own =
                leader.sync(Map.of(leader.memberId, "left", follower.memberId, "right"));
        assertEquals("left", assignmentOf(own));
        assertEquals("right", assignmentOf(waiting));
    }

    private GroupMetadataValue logged() {
        return (GroupMetadataValue) Objects.requireNonNull(
                Objects.requireNonNull(coordinator.last(new GroupMetadataKey(ClassicClient.GROUP)))
                        .value());
    }

    @Test
    void secondMemberRebalancesTheGroupAndBothGetTheirAssignment() {
        stable();
        assertEquals(2, leader.generation);
        assertEquals(ErrorCode.NONE, leader.heartbeat());
        assertEquals(ErrorCode.NONE, follower.heartbeat());
    }

    @Test
    void onlyTheLeaderReceivesTheMemberList() {
        leader.joined(leader.joinFully());
        leader.sync(Map.of());
        CapturedResponse<JoinGroupResponse> second = follower.joinFully();
        assertEquals(2, leader.joined(leader.join()).members().size());
        assertEquals(List.of(), follower.joined(second).members());
        assertEquals(leader.memberId, second.get().leader());
    }

    @Test
    void assignmentIsSentOnlyOnceItIsCommitted() {
        leader.joined(leader.joinFully());
        coordinator.holdCommits();
        CapturedResponse<SyncGroupResponse> sync = leader.sync(Map.of(leader.memberId, "all"));
        assertFalse(sync.isDone());
        coordinator.releaseCommits();
        assertEquals("all", assignmentOf(sync));
        assertEquals(1, logged().generation());
        assertEquals("range", logged().protocol());
        assertEquals(leader.memberId, logged().leader());
        assertEquals("all", ClassicClient.text(logged().members().getFirst().assignment()));
        assertEquals(3, Objects.requireNonNull(coordinator.log().getFirst()).version(), "readable");
    }

    @Test
    void repeatedSyncReturnsTheSameAssignment() {
        stable();
        assertEquals("right", assignmentOf(follower.sync(Map.of())));
    }

    @Test
    void syncFromAnUnknownMemberOrAnotherGenerationIsRejected() {
        leader.joined(leader.joinFully());
        leader.generation = 7;
        assertEquals(ErrorCode.ILLEGAL_GENERATION, error(leader.sync(Map.of())));
        leader.memberId = "stranger";
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, error(leader.sync(Map.of())));
    }

    @Test
    void syncThatNamesAnotherTypeOrStrategyIsRefused() {
        leader.joined(leader.joinFully());
        SyncGroupRequest.Builder request = SyncGroupRequest.builder()
                .groupId(ClassicClient.GROUP)
                .memberId(leader.memberId)
                .generationId(leader.generation)
                .protocolType("consumer")
                .protocolName("range");
        assertEquals(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                error(leader.sync(request.protocolType("connect").build())));
        assertEquals(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                error(leader.sync(
                        request.protocolType("consumer").protocolName("x").build())));
        CapturedResponse<SyncGroupResponse> right =
                leader.sync(request.protocolName("range").build());
        assertEquals("consumer", right.get().protocolType());
        assertEquals("range", right.get().protocolName());
    }

    @Test
    void syncDuringARebalanceGetsRebalanceInProgress() {
        stable();
        new ClassicClient(coordinator).joinFully();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, error(leader.sync(Map.of())));
    }

    @Test
    void parkedSyncFailsWhenANewRebalanceBegins() {
        stable();
        leader.joined(joinBoth());
        CapturedResponse<SyncGroupResponse> waiting = follower.sync(Map.of());
        new ClassicClient(coordinator).joinFully();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, error(waiting));
    }

    private CapturedResponse<JoinGroupResponse> joinBoth() {
        CapturedResponse<JoinGroupResponse> first = leader.join();
        follower.joined(follower.join());
        return first;
    }

    @Test
    void rejoiningLeaderRebalancesButAnUnchangedFollowerDoesNot() {
        stable();
        assertEquals(2, follower.joined(follower.join()).generationId());
        assertEquals(ErrorCode.NONE, leader.heartbeat());
        leader.join();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, follower.heartbeat());
    }

    @Test
    void followerWithANewSubscriptionRebalances() {
        stable();
        follower.protocols = List.of(ClassicClient.protocol("range", "other"));
        assertFalse(follower.join().isDone());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
    }

    @Test
    void loneMemberMayChangeItsStrategy() {
        leader.joined(leader.joinFully());
        leader.sync(Map.of());
        leader.protocols = List.of(ClassicClient.protocol("sticky", "t"));
        assertEquals("sticky", leader.joined(leader.join()).protocolName());
    }

    @Test
    void memberWithoutHeartbeatsIsRemovedAfterItsSessionTimeout() {
        stable();
        coordinator.advanceMs(6_000);
        assertEquals(ErrorCode.NONE, leader.heartbeat());
        coordinator.advanceMs(4_000);
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, follower.heartbeat());
        assertEquals(3, leader.joined(leader.join()).generationId());
    }

    @Test
    void memberThatDoesNotRejoinIsRemovedAfterTheRebalanceTimeout() {
        stable();
        ClassicClient third = new ClassicClient(coordinator);
        CapturedResponse<JoinGroupResponse> late = third.joinFully();
        CapturedResponse<JoinGroupResponse> again = leader.join();
        for (int second = 0; second < 59; second += 5) {
            coordinator.advanceMs(5_000 - (second == 55 ? 1 : 0));
            assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, follower.heartbeat());
        }
        assertFalse(again.isDone());
        coordinator.advanceMs(1);
        assertEquals(2, leader.joined(again).members().size());
        third.joined(late);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, follower.heartbeat());
    }

    @Test
    void memberThatNeverSyncsIsRemovedAfterTheRebalanceTimeout() {
        stable();
        leader.joined(joinBoth());
        leader.sync(Map.of());
        for (int n = 0; n < 12; n++) {
            coordinator.advanceMs(5_000);
            follower.heartbeat();
            leader.heartbeat();
        }
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, follower.heartbeat());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
    }

    @Test
    void leaderThatDiesBeforeItAssignsIsReplaced() {
        stable();
        leader.joined(joinBoth());
        CapturedResponse<SyncGroupResponse> waiting = follower.sync(Map.of());
        coordinator.advanceMs(ClassicClient.SESSION_MS);
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, error(waiting));
        assertTrue(follower.leads(follower.joined(follower.join())));
    }

    @Test
    void memberWhoseJoinIsParkedDoesNotExpire() {
        stable();
        leader.rebalanceTimeoutMs = 600_000;
        CapturedResponse<JoinGroupResponse> parked = leader.join();
        for (int n = 0; n < 10; n++) {
            coordinator.advanceMs(9_000);
            assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, follower.heartbeat());
        }
        assertFalse(parked.isDone());
        follower.joined(follower.join());
        leader.joined(parked);
    }

    @Test
    void lastMembersDepartureLeavesAnEmptyGroupInTheLog() {
        leader.joined(leader.joinFully());
        leader.sync(Map.of());
        leader.leave();
        assertEquals(List.of(), logged().members());
        assertEquals(2, logged().generation());
        assertEquals("consumer", logged().protocolType());
    }

    @Test
    void leaveResponseHasAResultForEachNamedMember() {
        stable();
        LeaveGroupResponse response = leader.leave(
                MemberIdentity.builder().memberId(follower.memberId).build(),
                MemberIdentity.builder().memberId("stranger").build());
        assertEquals(
                List.of(ErrorCode.NONE.code(), ErrorCode.UNKNOWN_MEMBER_ID.code()),
                response.members().stream().map(m -> m.errorCode()).toList());
        assertEquals(0, response.errorCode());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
    }

    @Test
    void leaveOfOneMemberGetsAVersion2Response() {
        stable();
        assertEquals(0, leaveBefore3(follower.memberId).errorCode());
        assertEquals(
                ErrorCode.UNKNOWN_MEMBER_ID.code(),
                leaveBefore3(follower.memberId).errorCode());
    }

    private LeaveGroupResponse leaveBefore3(String memberId) {
        return coordinator
                .<LeaveGroupResponse>submit(
                        2,
                        (to, from, reply, now, out) -> to.leaveGroup(
                                from,
                                LeaveGroupRequest.builder()
                                        .groupId(ClassicClient.GROUP)
                                        .memberId(memberId)
                                        .build(),
                                reply,
                                now,
                                out))
                .get();
    }

    @Test
    void pendingMemberMayLeaveAndTheRebalanceCompletes() {
        stable();
        ClassicClient third = new ClassicClient(coordinator);
        third.memberId = third.join().get().memberId();
        CapturedResponse<JoinGroupResponse> waiting = joinBothButPending();
        assertFalse(waiting.isDone());
        third.leave();
        leader.joined(waiting);
    }

    private CapturedResponse<JoinGroupResponse> joinBothButPending() {
        CapturedResponse<JoinGroupResponse> first = leader.join();
        assertFalse(follower.join().isDone(), "a pending member has yet to rejoin");
        return first;
    }

    @Test
    void stableGroupSurvivesAFailoverWithoutARebalance() {
        stable();
        coordinator.failOver();
        assertEquals(ErrorCode.NONE, leader.heartbeat());
        assertEquals(ErrorCode.NONE, follower.heartbeat());
        assertEquals("right", assignmentOf(follower.sync(Map.of())));
        coordinator.advanceMs(9_999);
        assertEquals(ErrorCode.NONE, leader.heartbeat());
        coordinator.advanceMs(1);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, follower.heartbeat(), "sessions still expire");
    }

    @Test
    void membersJoinAgainWhenTheCoordinatorMovesInTheMiddleOfARebalance() {
        stable();
        leader.joined(joinBoth());
        coordinator.failOver();
        assertEquals(ErrorCode.ILLEGAL_GENERATION, leader.heartbeat());
        CapturedResponse<JoinGroupResponse> first = leader.join();
        follower.joined(follower.join());
        assertEquals(3, leader.joined(first).generationId());
        assign();
    }

    @Test
    void uncommittedAssignmentIsLostInAFailover() {
        stable();
        leader.joined(joinBoth());
        coordinator.holdCommits();
        CapturedResponse<SyncGroupResponse> lost = leader.sync(Map.of(leader.memberId, "lost"));
        coordinator.failOver();
        assertFalse(lost.isDone());
        leader.generation = 2;
        assertEquals("left", assignmentOf(leader.sync(Map.of())));
    }

    @Test
    void groupInTheOldestRecordFormatIsLoaded() {
        coordinator.write(CoordinatorRecord.of(
                new GroupMetadataKey(ClassicClient.GROUP),
                GroupMetadataValue.builder()
                        .protocolType("consumer")
                        .generation(7)
                        .protocol("range")
                        .leader("m")
                        .members(List.of(GroupMetadataValue.MemberMetadata.builder()
                                .memberId("m")
                                .sessionTimeout(ClassicClient.SESSION_MS)
                                .rebalanceTimeout(-1)
                                .subscription(ClassicClient.subscription("t"))
                                .assignment(ClassicClient.bytes("all"))
                                .build()))
                        .build(),
                0));
        coordinator.failOver();
        leader.memberId = "m";
        leader.generation = 7;
        assertEquals(ErrorCode.NONE, leader.heartbeat());
        assertEquals("all", assignmentOf(leader.sync(Map.of())));
        coordinator.advanceMs(ClassicClient.SESSION_MS);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, leader.heartbeat());
    }
}
