package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** JoinGroup: which members are admitted, when responses are sent, and what they contain. */
class ClassicJoinTest {
    private TestCoordinator coordinator = new TestCoordinator();

    private static void assertError(ErrorCode expected, CapturedResponse<JoinGroupResponse> response) {
        assertEquals(expected, ErrorCode.forCode(response.get().errorCode()));
    }

    private ClassicClient client() {
        return new ClassicClient(coordinator);
    }

    @Test
    void newMemberGetsMemberIdRequiredSinceVersion4() {
        ClassicClient client = client();
        CapturedResponse<JoinGroupResponse> first = client.join();
        assertError(ErrorCode.MEMBER_ID_REQUIRED, first);
        assertTrue(first.get().memberId().matches("client-[0-9a-f-]{36}"));
        client.memberId = first.get().memberId();
        CapturedResponse<JoinGroupResponse> second = client.join();
        assertFalse(second.isDone());
        coordinator.advanceMs(3_000);
        assertEquals(first.get().memberId(), client.joined(second).memberId());
    }

    @Test
    void everyVersionGetsAValidResponse() {
        for (int version = 0; version <= 9; version++) {
            coordinator = new TestCoordinator();
            ClassicClient client = client();
            client.joinVersion = version;
            CapturedResponse<JoinGroupResponse> response = client.joinFully();
            coordinator.advanceMs(3_000);
            JoinGroupResponse joined = client.joined(response);
            assertEquals(1, joined.generationId());
            assertEquals("range", joined.protocolName());
            assertTrue(client.leads(joined));
            assertEquals(client.memberId, joined.members().getFirst().memberId());
        }
    }

    @Test
    void errorResponsesSerializeInEveryVersion() {
        for (int version = 0; version <= 9; version++) {
            ClassicClient client = client();
            client.joinVersion = version;
            client.memberId = "stranger";
            assertError(ErrorCode.UNKNOWN_MEMBER_ID, client.join());
        }
    }

    @Test
    void sessionTimeoutOutsideOfTheBoundsIsRefused() {
        ClassicClient client = client();
        client.sessionTimeoutMs = 5_999;
        assertError(ErrorCode.INVALID_SESSION_TIMEOUT, client.join());
        client.sessionTimeoutMs = 1_800_001;
        assertError(ErrorCode.INVALID_SESSION_TIMEOUT, client.join());
    }

    @Test
    void emptyGroupIdIsRefused() {
        CapturedResponse<JoinGroupResponse> response = coordinator.submit(
                9,
                (to, from, reply, now, out) -> to.joinGroup(
                        from, client().joinRequest().toBuilder().groupId("").build(), reply, now, out));
        assertError(ErrorCode.INVALID_GROUP_ID, response);
    }

    @Test
    void pendingMemberExpiresAfterItsSessionTimeout() {
        ClassicClient gone = client();
        gone.memberId = gone.join().get().memberId();
        coordinator.advanceMs(ClassicClient.SESSION_MS);
        assertError(ErrorCode.UNKNOWN_MEMBER_ID, gone.join());
    }

    @Test
    void emptyGroupWaits3SecondsAfterTheLastJoinUpToTheRebalanceTimeout() {
        ClassicClient first = client();
        first.rebalanceTimeoutMs = 7_000;
        CapturedResponse<JoinGroupResponse> response = first.joinFully();
        for (int second = 0; second < 3; second++) {
            coordinator.advanceMs(2_000);
            ClassicClient next = client();
            next.rebalanceTimeoutMs = 7_000;
            next.joinFully();
        }
        coordinator.advanceMs(999);
        assertFalse(response.isDone());
        coordinator.advanceMs(1);
        assertEquals(4, first.joined(response).members().size());
    }

    @Test
    void withoutFurtherJoinsTheFirstGenerationBeginsAfterTheDelay() {
        CapturedResponse<JoinGroupResponse> response = client().joinFully();
        coordinator.advanceMs(2_999);
        assertFalse(response.isDone());
        coordinator.advanceMs(1);
        assertTrue(response.isDone());
    }

    @Test
    void withoutDelayTheFirstGenerationBeginsAtOnce() {
        coordinator = new TestCoordinator(settings(0, Integer.MAX_VALUE));
        ClassicClient client = client();
        assertEquals(1, client.joined(client.joinFully()).generationId());
    }

    static GroupSettings settings(int delayMs, int maxSize) {
        return new GroupSettings(
                new GroupSettings.Classic(6_000, 1_800_000, delayMs, maxSize),
                GroupSettings.Consumer.DEFAULTS,
                GroupSettings.Offsets.DEFAULTS);
    }

    @Test
    void memberOfAnotherTypeOrWithoutSharedStrategyIsRefused() {
        client().joinFully();
        ClassicClient connector = client();
        connector.protocolType = "connect";
        assertError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, connector.join());
        ClassicClient incompatible = client();
        incompatible.protocols = List.of(ClassicClient.protocol("sticky", "t"));
        assertError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, incompatible.join());
        ClassicClient withoutProtocols = client();
        withoutProtocols.protocols = List.of();
        assertError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, withoutProtocols.join());
    }

    @Test
    void commonStrategyWithMostVotesIsChosen() {
        List<List<String>> preferences = List.of(
                List.of("only-mine", "range", "sticky"), List.of("sticky", "range"), List.of("sticky", "range"));
        ClassicClient leader = client();
        CapturedResponse<JoinGroupResponse> response = null;
        for (List<String> preference : preferences) {
            ClassicClient client = response == null ? leader : client();
            client.protocols = preference.stream()
                    .map(name -> ClassicClient.protocol(name, "t"))
                    .toList();
            CapturedResponse<JoinGroupResponse> own = client.joinFully();
            response = response == null ? own : response;
        }
        coordinator.advanceMs(6_000);
        assertEquals("sticky", leader.joined(Objects.requireNonNull(response)).protocolName());
    }

    @Test
    void fullGroupRejectsNewMembersButKeepsItsOwn() {
        coordinator = new TestCoordinator(settings(0, 1));
        ClassicClient member = client();
        member.joined(member.joinFully());
        member.sync(Map.of());
        assertError(ErrorCode.GROUP_MAX_SIZE_REACHED, client().join());
        member.joined(member.join());
    }

    @Test
    void retriedJoinGetsTheSameGenerationAndTheEarlierRequestAResponse() {
        ClassicClient client = client();
        CapturedResponse<JoinGroupResponse> first = client.joinFully();
        CapturedResponse<JoinGroupResponse> again = client.join();
        assertError(ErrorCode.REBALANCE_IN_PROGRESS, first);
        coordinator.advanceMs(3_000);
        client.joined(again);
        JoinGroupResponse retried = client.join().get();
        assertEquals(1, retried.generationId());
        assertEquals(1, retried.members().size());
    }
}
