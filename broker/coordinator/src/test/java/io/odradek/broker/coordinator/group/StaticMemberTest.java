package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.LeaveGroupRequest.MemberIdentity;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Static members (KIP-345): a restart causes no rebalance. */
class StaticMemberTest {
    private final TestCoordinator coordinator = new TestCoordinator(ClassicJoinTest.settings(0, Integer.MAX_VALUE));
    private final ClassicClient leader = ClassicClient.staticMember(coordinator, "a");
    private final ClassicClient follower = ClassicClient.staticMember(coordinator, "b");

    private void stable() {
        leader.joined(leader.join());
        leader.sync(Map.of());
        CapturedResponse<JoinGroupResponse> second = follower.join();
        leader.joined(leader.join());
        follower.joined(second);
        leader.sync(Map.of(leader.memberId, "left", follower.memberId, "right"));
        follower.sync(Map.of());
    }

    private static ErrorCode error(CapturedResponse<JoinGroupResponse> response) {
        return ErrorCode.forCode(response.get().errorCode());
    }

    private static String assignmentOf(CapturedResponse<SyncGroupResponse> response) {
        assertEquals(0, response.get().errorCode());
        return ClassicClient.text(response.get().assignment());
    }

    @Test
    void staticMemberDoesNotGetMemberIdRequired() {
        JoinGroupResponse joined = leader.joined(leader.join());
        assertTrue(joined.memberId().startsWith("a-"));
        assertEquals("a", joined.members().getFirst().groupInstanceId());
    }

    @Test
    void restartedMemberKeepsItsAssignmentWithoutARebalance() {
        stable();
        ClassicClient restarted = ClassicClient.staticMember(coordinator, "b");
        JoinGroupResponse joined = restarted.joined(restarted.join());
        assertEquals(2, joined.generationId());
        assertNotEquals(follower.memberId, restarted.memberId);
        assertFalse(restarted.leads(joined));
        assertEquals("right", assignmentOf(restarted.sync(Map.of())));
        assertEquals(ErrorCode.NONE, leader.heartbeat());
        coordinator.failOver();
        assertEquals(ErrorCode.NONE, restarted.heartbeat(), "its new id is in the log");
    }

    @Test
    void previousIncarnationIsFenced() {
        stable();
        ClassicClient restarted = ClassicClient.staticMember(coordinator, "b");
        restarted.joined(restarted.join());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, follower.heartbeat());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, error(follower.join()));
        assertEquals(
                ErrorCode.FENCED_INSTANCE_ID.code(),
                follower.sync(Map.of()).get().errorCode());
    }

    @Test
    void restartedLeaderGetsSkipAssignmentSinceVersion9() {
        stable();
        ClassicClient restarted = ClassicClient.staticMember(coordinator, "a");
        JoinGroupResponse joined = restarted.joined(restarted.join());
        assertTrue(joined.skipAssignment());
        assertTrue(restarted.leads(joined));
        assertEquals(2, joined.members().size());
        assertEquals("left", assignmentOf(restarted.sync(Map.of())));
    }

    @Test
    void restartedLeaderOfAnOlderVersionGetsItsPreviousIdAsLeader() {
        stable();
        ClassicClient restarted = ClassicClient.staticMember(coordinator, "a");
        restarted.joinVersion = 8;
        JoinGroupResponse joined = restarted.joined(restarted.join());
        assertEquals(leader.memberId, joined.leader());
        assertEquals(List.of(), joined.members());
        assertEquals("left", assignmentOf(restarted.sync(Map.of())));
    }

    @Test
    void restartWithOtherTopicsOrAnotherStrategyRebalances() {
        stable();
        ClassicClient restarted = ClassicClient.staticMember(coordinator, "b");
        restarted.protocols = List.of(ClassicClient.protocol("range", "other"));
        assertFalse(restarted.join().isDone());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
    }

    @Test
    void twoProcessesOfTheSameInstanceFenceEachOtherWhileTheyWait() {
        stable();
        new ClassicClient(coordinator).joinFully();
        CapturedResponse<JoinGroupResponse> former = follower.join();
        ClassicClient twin = ClassicClient.staticMember(coordinator, "b");
        CapturedResponse<JoinGroupResponse> latter = twin.join();
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, error(former));
        leader.joined(leader.join());
        twin.joined(latter);
    }

    @Test
    void restartWhileTheLeaderAssignsRebalances() {
        stable();
        CapturedResponse<JoinGroupResponse> first = leader.join();
        follower.joined(follower.join());
        leader.joined(first);
        ClassicClient restarted = ClassicClient.staticMember(coordinator, "b");
        assertFalse(restarted.join().isDone());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
    }

    @Test
    void absentStaticMemberStaysUntilItsSessionEnds() {
        follower.sessionTimeoutMs = 300_000;
        stable();
        CapturedResponse<JoinGroupResponse> again = leader.join();
        coordinator.advanceMs(ClassicClient.REBALANCE_MS);
        assertEquals(2, leader.joined(again).members().size());
        leader.sync(Map.of(leader.memberId, "left", follower.memberId, "right"));
        for (int n = 0; n < 15; n++) {
            coordinator.advanceMs(9_000);
            assertEquals(ErrorCode.NONE, leader.heartbeat());
        }
        ClassicClient restarted = ClassicClient.staticMember(coordinator, "b");
        assertEquals(3, restarted.joined(restarted.join()).generationId());
        assertEquals("right", assignmentOf(restarted.sync(Map.of())));
    }

    @Test
    void groupOfAbsentStaticMembersWaitsForOneOfThemAndEndsWithTheirSessions() {
        leader.sessionTimeoutMs = 100_000;
        follower.sessionTimeoutMs = 100_000;
        stable();
        ClassicClient passing = new ClassicClient(coordinator);
        passing.joinFully();
        passing.leave();
        coordinator.advanceMs(60_000);
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
        coordinator.advanceMs(100_000);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, leader.heartbeat());
    }

    @Test
    void operatorRemovesAStaticMemberByItsInstance() {
        stable();
        LeaveGroupResponse response = leader.leave(
                MemberIdentity.builder().groupInstanceId("b").build(),
                MemberIdentity.builder().groupInstanceId("nobody").build(),
                MemberIdentity.builder().groupInstanceId("a").memberId("x").build());
        assertEquals(
                List.of(ErrorCode.NONE.code(), ErrorCode.UNKNOWN_MEMBER_ID.code(), ErrorCode.FENCED_INSTANCE_ID.code()),
                response.members().stream().map(m -> m.errorCode()).toList());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, follower.heartbeat());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, leader.heartbeat());
    }
}
