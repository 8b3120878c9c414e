package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.common.GroupSettings.Migration;
import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.LeaveGroupRequest.MemberIdentity;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Online migration of groups between the classic and the consumer protocol, in both directions (KIP-848). */
final class MigrationTest {
    private static final String GROUP = ClassicClient.GROUP;

    private TestCoordinator coordinator = coordinator(Migration.BIDIRECTIONAL);

    private static TestCoordinator coordinator(Migration policy) {
        GroupSettings.Consumer d = GroupSettings.Consumer.DEFAULTS;
        GroupSettings.Classic c = GroupSettings.Classic.DEFAULTS;
        TestCoordinator made = new TestCoordinator(new GroupSettings(
                new GroupSettings.Classic(c.minSessionTimeoutMs(), c.maxSessionTimeoutMs(), 0, c.maxSize()),
                new GroupSettings.Consumer(
                        d.sessionTimeout(),
                        d.heartbeatInterval(),
                        d.maxSize(),
                        d.assignors(),
                        policy,
                        d.regexRefreshIntervalMs(),
                        d.assignmentInterval()),
                GroupSettings.Offsets.DEFAULTS));
        made.metadata(Topics.image(Map.of("t", 4)));
        return made;
    }

    /** A classic consumer that is alone in its group and owns all partitions of t. */
    private EmbeddedClient alone() {
        EmbeddedClient client = new EmbeddedClient(coordinator);
        client.join();
        client.assignAll(Map.of(client, List.of(0, 1, 2, 3)));
        assertEquals(List.of(0, 1, 2, 3), client.owned);
        assertEquals("classic", type());
        return client;
    }

    private String type() {
        return coordinator
                .<List<ListGroupsResponse.ListedGroup>>submit(
                        5,
                        (to, from, reply, now, out) ->
                                to.listGroups(from, ListGroupsRequest.builder().build(), reply, now, out))
                .get()
                .getFirst()
                .groupType();
    }

    @Test
    void classicMemberGoesOnReadingWhileItsGroupIsConverted() {
        EmbeddedClient old = alone();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        assertEquals("consumer", type());
        assertEquals("", fresh.owned(), "the classic member still owns all partitions");

        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.heartbeat());
        old.joinAgain();
        assertEquals(2, old.owned.size());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.heartbeat(), "it has yet to confirm the revocation");
        old.joinAgain();
        assertEquals(2, old.owned.size());
        fresh.heartbeat();
        assertEquals(2, fresh.self.owned().size());
        assertEquals("Stable", fresh.describe().groupState());
        assertEquals(ErrorCode.NONE, old.heartbeat());
        assertEquals(
                List.of((byte) 0, (byte) 1),
                fresh.describe().members().stream()
                        .map(m -> m.memberType())
                        .sorted()
                        .toList());
    }

    @Test
    void eagerMemberRevokesEverythingWhenItJoinsAndGetsItsShareAtOnce() {
        EmbeddedClient old = alone();
        old.eager = true;
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.heartbeat());
        old.joinAgain();
        fresh.heartbeat();
        assertEquals(2, old.owned.size());
        assertEquals(2, fresh.self.owned().size());
        assertEquals("Stable", fresh.describe().groupState());
    }

    @Test
    void releasedPartitionsMakeTheWaitingClassicMemberRejoin() {
        ConsumerClient first = new ConsumerClient(coordinator, "new", "t");
        first.heartbeat();
        EmbeddedClient old = new EmbeddedClient(coordinator);
        old.join();
        old.sync();
        assertEquals(List.of(), old.owned);
        assertEquals(ErrorCode.NONE, old.heartbeat());
        first.heartbeat();
        assertEquals(ErrorCode.NONE, old.heartbeat());
        first.heartbeat();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.heartbeat());
        old.joinAgain();
        assertEquals(2, old.owned.size());
    }

    @Test
    void conversionSurvivesAFailover() {
        EmbeddedClient old = alone();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        var before = fresh.describe();
        coordinator.failOver();
        assertEquals(before, fresh.describe());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.heartbeat());
        old.joinAgain();
        old.joinAgain();
        fresh.heartbeat();
        assertEquals(2, fresh.self.owned().size());
    }

    @Test
    void classicMemberThatDoesNotRejoinInTimeIsRemoved() {
        EmbeddedClient old = alone();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        for (int i = 0; i < 12; i++) {
            assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.heartbeat());
            coordinator.advanceMs(5_000);
            fresh.heartbeat();
        }
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, old.heartbeat());
        fresh.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", fresh.owned());
    }

    @Test
    void classicMemberThatNeverSyncsIsRemoved() {
        ConsumerClient first = new ConsumerClient(coordinator, "new", "t");
        first.heartbeat();
        EmbeddedClient old = new EmbeddedClient(coordinator);
        old.join();
        for (int i = 0; i < 12; i++) {
            old.heartbeat();
            coordinator.advanceMs(5_000);
            first.heartbeat();
        }
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, old.heartbeat());
    }

    @Test
    void classicMemberKeepsItsOwnSessionTimeout() {
        EmbeddedClient old = alone();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        coordinator.advanceMs(ClassicClient.SESSION_MS + 1);
        fresh.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", fresh.owned());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, old.heartbeat());
    }

    @Test
    void parkedJoinIsCompletedByTheConvertedGroup() {
        EmbeddedClient old = alone();
        EmbeddedClient second = new EmbeddedClient(coordinator);
        CapturedResponse<JoinGroupResponse> waiting = second.client.joinFully();
        assertFalse(waiting.isDone());
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        second.client.joined(waiting);
        second.sync();
        assertEquals(3, fresh.describe().members().size());
        for (int round = 0; round < 4; round++) {
            old.poll();
            second.poll();
            fresh.heartbeat();
        }
        assertEquals(
                4, old.owned.size() + second.owned.size() + fresh.self.owned().size());
        assertEquals("Stable", fresh.describe().groupState());
    }

    @Test
    void lastConsumerMemberLeavesAClassicGroupBehind() {
        EmbeddedClient old = alone();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        old.joinAgain();
        old.joinAgain();
        fresh.heartbeat();
        assertEquals(ErrorCode.NONE, fresh.leave(-1));
        assertEquals("classic", type());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.heartbeat());
        old.client.joined(old.client.join());
        old.assignAll(Map.of(old, List.of(0, 1, 2, 3)));
        assertEquals(List.of(0, 1, 2, 3), old.owned);
        assertEquals(ErrorCode.NONE, old.heartbeat());
        coordinator.failOver();
        assertEquals("classic", type());
        assertEquals(ErrorCode.NONE, old.heartbeat());
    }

    /** Apache Kafka forgets here what the classic member owns, and gives it to the new member at once. */
    @Test
    void secondConversionBeforeARebalanceGivesNoPartitionTwoOwners() {
        EmbeddedClient old = alone();
        ConsumerClient first = new ConsumerClient(coordinator, "first", "t");
        first.heartbeat();
        assertEquals(ErrorCode.NONE, first.leave(-1));
        assertEquals("classic", type());

        ConsumerClient second = new ConsumerClient(coordinator, "second", "t");
        second.heartbeat();
        assertEquals(List.of(0, 1, 2, 3), old.owned);
        assertEquals("", second.owned());

        // After this error a consumer gives up all its partitions, and joins again.
        assertEquals(ErrorCode.ILLEGAL_GENERATION, old.heartbeat());
        old.eager = true;
        old.joinAgain();
        second.heartbeat();
        assertEquals(
                List.of(2, 2), List.of(old.owned.size(), second.self.owned().size()));
        assertEquals("Stable", second.describe().groupState());
    }

    /** Otherwise the partitions of the last consumer protocol member would stay unassigned. */
    @Test
    void downgradedGroupRebalancesAfterAFailoverToo() {
        EmbeddedClient old = alone();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        old.joinAgain();
        old.joinAgain();
        fresh.heartbeat();
        assertEquals(ErrorCode.NONE, fresh.leave(-1));
        coordinator.failOver();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.heartbeat());
        old.client.joined(old.client.join());
        old.assignAll(Map.of(old, List.of(0, 1, 2, 3)));
        assertEquals(List.of(0, 1, 2, 3), old.owned);
        coordinator.failOver();
        assertEquals(ErrorCode.NONE, old.heartbeat());
    }

    @Test
    void lastConsumerMembersSessionEndsAndTheGroupIsClassicAgain() {
        EmbeddedClient old = alone();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        for (int i = 0; i < 10 && type().equals("consumer"); i++) {
            old.poll();
            coordinator.advanceMs(5_000);
        }
        assertEquals("classic", type());
        old.join();
        old.assignAll(Map.of(old, List.of(0, 1, 2, 3)));
        assertEquals(ErrorCode.NONE, old.heartbeat());
    }

    @Test
    void staticMemberChangesItsProtocolInPlace() {
        EmbeddedClient old = new EmbeddedClient(coordinator);
        old.client.instanceId = "one";
        old.join();
        old.assignAll(Map.of(old, List.of(0, 1, 2, 3)));
        ConsumerClient fresh = ConsumerClient.staticMember(coordinator, "new", "one");
        fresh.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", fresh.owned());
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, old.heartbeat());

        assertEquals(ErrorCode.NONE, fresh.leave(-2));
        EmbeddedClient back = new EmbeddedClient(coordinator);
        back.client.instanceId = "one";
        back.client.joined(back.client.join());
        assertEquals("classic", type());
        back.assignAll(Map.of(back, List.of(0, 1, 2, 3)));
        assertEquals(ErrorCode.NONE, back.heartbeat());
    }

    @Test
    void policyMayForbidEitherWay() {
        coordinator = coordinator(Migration.DOWNGRADE);
        alone();
        ConsumerClient refused = new ConsumerClient(coordinator, "new", "t");
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, refused.heartbeatError());
        assertEquals("classic", type());

        coordinator = coordinator(Migration.UPGRADE);
        EmbeddedClient old = alone();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        assertEquals(ErrorCode.NONE, fresh.leave(-1));
        assertEquals("consumer", type());
        old.poll();
        old.poll();
        assertEquals(List.of(0, 1, 2, 3), old.owned);
    }

    @Test
    void aGroupIsNotConvertedWhileItsAssignmentHasUserData() {
        EmbeddedClient old = new EmbeddedClient(coordinator);
        old.userData = ClassicClient.bytes("custom");
        old.join();
        old.assignAll(Map.of(old, List.of(0, 1, 2, 3)));
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, fresh.heartbeatError());
        coordinator.failOver();
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, fresh.heartbeatError());
        assertEquals(ErrorCode.NONE, old.heartbeat());
        old.join();
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, fresh.heartbeatError(), "during a rebalance");

        old.userData = ClassicClient.bytes("");
        old.assignAll(Map.of(old, List.of(0, 1, 2, 3)));
        fresh.heartbeat();
        assertEquals("consumer", type());
    }

    @Test
    void aGroupWithAnUnreadableAssignmentIsNotConverted() {
        EmbeddedClient old = new EmbeddedClient(coordinator);
        old.join();
        old.client.sync(Map.of(old.client.memberId, "custom format"));
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, new ConsumerClient(coordinator, "new", "t").heartbeatError());
        assertEquals(ErrorCode.NONE, old.heartbeat());
    }

    @Test
    void membersThatAreNotConsumersAreNotConverted() {
        ClassicClient connect = new ClassicClient(coordinator);
        connect.protocolType = "connect";
        connect.joined(connect.joinFully());
        connect.sync(Map.of());
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, new ConsumerClient(coordinator, "new", "t").heartbeatError());
        connect.leave();
        ConsumerClient later = new ConsumerClient(coordinator, "new", "t");
        later.heartbeat();
        ClassicClient again = new ClassicClient(coordinator);
        again.protocolType = "connect";
        assertEquals(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code(), again.join().get().errorCode());
    }

    @Test
    void emptyGroupTakesTheProtocolOfTheNextMemberAndKeepsItsOffsets() {
        EmbeddedClient old = alone();
        assertEquals(ErrorCode.NONE, commit(old.client.memberId, old.client.generation, 8));
        old.client.leave();
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", fresh.owned());
        assertEquals("consumer", type());
        assertEquals(42, new OffsetClient(coordinator, GROUP).committed(0));
        fresh.leave(-1);
        EmbeddedClient back = new EmbeddedClient(coordinator);
        back.join();
        assertEquals("classic", type());
        back.assignAll(Map.of(back, List.of(0, 1, 2, 3)));
        coordinator.failOver();
        assertEquals("classic", type());
        assertEquals(ErrorCode.NONE, back.heartbeat());
        assertEquals(42, new OffsetClient(coordinator, GROUP).committed(0));
    }

    @Test
    void operatorRemovesAStaticMemberOfEitherProtocol() {
        ConsumerClient fixed = ConsumerClient.staticMember(coordinator, "new", "one");
        fixed.heartbeat();
        ClassicClient operator = new ClassicClient(coordinator);
        var response = operator.leave(
                MemberIdentity.builder().groupInstanceId("one").build(),
                MemberIdentity.builder().groupInstanceId("two").build());
        assertEquals(
                List.of(ErrorCode.NONE.code(), ErrorCode.UNKNOWN_MEMBER_ID.code()),
                response.members().stream().map(m -> m.errorCode()).toList());
        assertEquals("Empty", fixed.describe().groupState());
    }

    @Test
    void commitsAreCheckedByTheProtocolOfTheirMember() {
        ConsumerClient fresh = new ConsumerClient(coordinator, "new", "t");
        fresh.heartbeat();
        EmbeddedClient old = new EmbeddedClient(coordinator);
        old.join();
        int epoch = fresh.self.epoch();
        assertEquals(ErrorCode.NONE, commit("new", epoch, 9));
        assertEquals(ErrorCode.STALE_MEMBER_EPOCH, commit("new", epoch + 1, 9));
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, commit("new", epoch, 8));
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, commit("who", epoch, 9));
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, commit("", -1, 9));
        assertEquals(ErrorCode.NONE, commit(old.client.memberId, old.client.generation, 8));
        assertEquals(ErrorCode.ILLEGAL_GENERATION, commit(old.client.memberId, 77, 8));
        old.client.leave();
        fresh.leave(-1);
        assertEquals(ErrorCode.NONE, commit("", -1, 9));
    }

    private ErrorCode commit(String memberId, int generation, int version) {
        OffsetClient offsets = new OffsetClient(coordinator, GROUP);
        return offsets.commit(
                version,
                offsets.request(OffsetClient.at(0, 42))
                        .memberId(memberId)
                        .generationIdOrMemberEpoch(generation)
                        .build());
    }
}
