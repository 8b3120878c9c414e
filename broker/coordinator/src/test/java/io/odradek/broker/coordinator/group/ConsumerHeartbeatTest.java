package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageRecords;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** ConsumerGroupHeartbeat: joining, acknowledging, leaving and errors. */
final class ConsumerHeartbeatTest {
    private static final int SESSION_MS =
            GroupSettings.Consumer.DEFAULTS.sessionTimeout().defaultValue();

    private final TestCoordinator coordinator = new TestCoordinator();
    private final ConsumerClient a = new ConsumerClient(coordinator, "A", "t");
    private final ConsumerClient b = new ConsumerClient(coordinator, "B", "t");

    @BeforeEach
    void topics() {
        coordinator.metadata(Topics.image(Map.of("t", 4, "u", 2)));
    }

    private static ErrorCode code(ConsumerGroupHeartbeatResponse response) {
        return ErrorCode.forCode(response.errorCode());
    }

    @Test
    void firstMemberGetsEverythingAtOnce() {
        ConsumerGroupHeartbeatResponse response = a.heartbeat();
        assertEquals("A", response.memberId());
        assertEquals(2, response.memberEpoch());
        assertEquals(5_000, response.heartbeatIntervalMs());
        assertEquals("t-0 t-1 t-2 t-3", a.owned());
        assertEquals("Stable", a.describe().groupState());
    }

    @Test
    void aGroupMayOverrideItsTimeouts() {
        a.heartbeat();
        ConfigResource group = ConfigResource.group(ConsumerClient.GROUP);
        coordinator.metadata(new ImageBuilder(Topics.image(Map.of("t", 4)))
                .replay(ImageRecords.config(group, "consumer.session.timeout.ms", "60000"))
                .replay(ImageRecords.config(group, "consumer.heartbeat.interval.ms", "700"))
                .build(9, 1));
        assertEquals(700, a.heartbeat().heartbeatIntervalMs());
        coordinator.advanceMs(SESSION_MS + 1);
        assertEquals(1, a.describe().members().size());
        coordinator.advanceMs(60_000 - SESSION_MS);
        assertEquals(0, a.describe().members().size());
    }

    @Test
    void unchangedHeartbeatGetsNoAssignmentAndWritesNothing() {
        a.heartbeat();
        a.heartbeat();
        int records = coordinator.log().size();
        ConsumerGroupHeartbeatResponse response = a.heartbeat();
        assertNull(response.assignment());
        assertEquals(records, coordinator.log().size());
    }

    @Test
    void fullHeartbeatGetsTheAssignment() {
        a.heartbeat();
        a.self.onResponseLost();
        assertNotNull(a.heartbeat().assignment());
    }

    @Test
    void newMemberGetsPartitionsOnlyAfterTheirOwnerRevokedThem() {
        a.heartbeat();
        b.heartbeat();
        assertEquals("", b.owned());
        assertEquals(3, b.self.epoch());
        assertEquals("Reconciling", a.describe().groupState());

        ConsumerGroupHeartbeatResponse revocation = a.heartbeat();
        assertEquals(2, revocation.memberEpoch(), "its epoch waits for the revocation");
        assertEquals(2, a.self.owned().size());
        b.heartbeat();
        assertEquals("", b.owned(), "A has not acknowledged yet");

        assertEquals(3, a.heartbeat().memberEpoch());
        b.heartbeat();
        assertEquals(2, b.self.owned().size());
        assertEquals("Stable", a.describe().groupState());
    }

    @Test
    void memberThatDoesNotRevokeIsFencedAfterItsRebalanceTimeout() {
        a.self.rebalanceTimeoutMs(10_000);
        a.heartbeat();
        b.heartbeat();
        var everything = a.self.next().toBuilder().build();
        a.heartbeat();
        for (int i = 0; i < 4; i++) {
            coordinator.advanceMs(2_400);
            // Heartbeats without reporting the owned partitions.
            assertEquals(
                    ErrorCode.NONE,
                    code(a.send(everything.toBuilder().topicPartitions(null).build())));
            b.heartbeat();
        }
        coordinator.advanceMs(500);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, a.heartbeatError());
        b.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", b.owned());
    }

    @Test
    void memberWithoutHeartbeatsIsFencedWhenItsSessionExpires() {
        a.heartbeat();
        b.heartbeat();
        coordinator.advanceMs(SESSION_MS / 2);
        b.heartbeat();
        coordinator.advanceMs(SESSION_MS / 2 + 1);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, a.heartbeatError());
        b.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", b.owned());
    }

    @Test
    void leavingMemberFreesItsPartitionsAtOnce() {
        a.heartbeat();
        b.heartbeat();
        assertEquals(ErrorCode.NONE, a.leave(-1));
        b.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", b.owned());
        assertEquals(1, b.describe().members().size());
    }

    @Test
    void groupIsEmptyAfterTheLastMemberLeaves() {
        a.heartbeat();
        assertEquals(ErrorCode.NONE, a.leave(-1));
        assertEquals("Empty", a.describe().groupState());
        a.self.reset();
        a.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", a.owned());
    }

    @Test
    void epochFromTheFutureOrThePastIsFenced() {
        a.heartbeat();
        var next = a.self.next().toBuilder();
        assertEquals(
                ErrorCode.FENCED_MEMBER_EPOCH, code(a.send(next.memberEpoch(7).build())));
        b.heartbeat();
        a.heartbeat();
        a.heartbeat();
        b.leave(-1);
        a.heartbeat();
        assertEquals(4, a.self.epoch());
        assertEquals(
                ErrorCode.FENCED_MEMBER_EPOCH, code(a.send(next.memberEpoch(2).build())));
    }

    @Test
    void previousEpochIsAcceptedWhenTheResponseWasLost() {
        a.heartbeat();
        b.heartbeat();
        a.heartbeat();
        ConsumerGroupHeartbeatRequest acknowledged = a.self.next();
        assertEquals(3, a.send(acknowledged).memberEpoch());
        ConsumerGroupHeartbeatResponse again = a.send(acknowledged);
        assertEquals(ErrorCode.NONE, code(again));
        assertEquals(3, again.memberEpoch());
        assertNotNull(again.assignment());
    }

    @Test
    void previousEpochWithMorePartitionsThanItHasIsFenced() {
        a.heartbeat();
        b.heartbeat();
        var everything = a.self.next();
        var claimsAll = List.of(claim("t", 0, 1, 2, 3));
        a.heartbeat();
        a.heartbeat();
        assertEquals(
                ErrorCode.FENCED_MEMBER_EPOCH,
                code(a.send(everything.toBuilder()
                        .memberEpoch(2)
                        .topicPartitions(claimsAll)
                        .build())));
    }

    private static ConsumerGroupHeartbeatRequest.TopicPartitions claim(String topic, Integer... partitions) {
        return new ConsumerGroupHeartbeatRequest.TopicPartitions(Topics.id(topic), List.of(partitions));
    }

    @Test
    void claimsOfNonexistentPartitionsAreIgnored() {
        a.heartbeat();
        b.heartbeat();
        a.heartbeat();
        var wild = List.of(claim("t", 0, Integer.MAX_VALUE, -5), claim("nowhere", 1));
        assertEquals(
                ErrorCode.NONE,
                code(a.send(a.self.next().toBuilder().topicPartitions(wild).build())));
    }

    @Test
    void memberThatRejoinsWithItsIdKeepsItsPartitions() {
        a.heartbeat();
        a.heartbeat();
        a.self.reset();
        a.heartbeat();
        assertEquals("t-0 t-1 t-2 t-3", a.owned());
        assertEquals(1, a.describe().members().size());
    }

    @Test
    void newSubscriptionBumpsTheEpoch() {
        a.heartbeat();
        a.self.subscribe(List.of("u"));
        assertEquals(2, a.heartbeat().memberEpoch());
        assertEquals("", a.owned());
        assertEquals(3, a.heartbeat().memberEpoch());
        assertEquals("u-0 u-1", a.owned());
    }

    @Test
    void mostVotesChooseTheAssignorAndUnknownOnesAreRefused() {
        assertEquals("uniform", describedAfter(a));
        b.self.assignor("range");
        assertEquals("range", describedAfter(b));
        ConsumerClient c = new ConsumerClient(coordinator, "C", "t");
        c.self.assignor("sticky");
        ConsumerGroupHeartbeatResponse refused = c.send(c.self.next());
        assertEquals(ErrorCode.UNSUPPORTED_ASSIGNOR, code(refused));
        assertTrue(String.valueOf(refused.errorMessage()).contains("uniform, range"));
    }

    private static String describedAfter(ConsumerClient client) {
        client.heartbeat();
        return client.describe().assignorName();
    }

    @Test
    void fullGroupRejectsNewMembers() {
        GroupSettings.Consumer d = GroupSettings.Consumer.DEFAULTS;
        var small = new GroupSettings.Consumer(
                d.sessionTimeout(),
                d.heartbeatInterval(),
                1,
                d.assignors(),
                d.migration(),
                d.regexRefreshIntervalMs(),
                d.assignmentInterval());
        TestCoordinator one = new TestCoordinator(
                new GroupSettings(GroupSettings.Classic.DEFAULTS, small, GroupSettings.Offsets.DEFAULTS));
        new ConsumerClient(one, "A", "t").heartbeat();
        ConsumerClient other = new ConsumerClient(one, "B", "t");
        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED, other.heartbeatError());
        assertEquals(1, other.describe().members().size());
        assertEquals(ErrorCode.NONE, code(other.send(joining("A").build())));
    }

    private static ConsumerGroupHeartbeatRequest.Builder joining(String memberId) {
        return ConsumerGroupHeartbeatRequest.builder()
                .groupId(ConsumerClient.GROUP)
                .memberId(memberId)
                .memberEpoch(0)
                .rebalanceTimeoutMs(1_000)
                .subscribedTopicNames(List.of("t"))
                .topicPartitions(List.of());
    }

    @Test
    void malformedRequestsAreInvalid() {
        invalid(joining("A").groupId(""));
        invalid(joining(""));
        invalid(joining("A").instanceId(""));
        invalid(joining("A").rackId(""));
        invalid(joining("A").rebalanceTimeoutMs(-1));
        invalid(joining("A").topicPartitions(null));
        invalid(joining("A").topicPartitions(List.of(claim("t", 0))));
        invalid(joining("A").subscribedTopicNames(null));
        invalid(joining("A").memberEpoch(-3));
        invalid(joining("A").memberEpoch(-2));
        invalid(joining("").memberEpoch(-1));
        assertEquals(
                ErrorCode.GROUP_ID_NOT_FOUND,
                ErrorCode.forCode(a.describe().errorCode()),
                "none of them created the group");
    }

    private void invalid(ConsumerGroupHeartbeatRequest.Builder request) {
        assertEquals(ErrorCode.INVALID_REQUEST, code(a.send(request.build())));
    }

    @Test
    void coordinatorGeneratesTheMemberIdInVersionZero() {
        var response = ConsumerClient.send(coordinator, 0, joining("").build()).get();
        assertEquals(ErrorCode.NONE, code(response));
        assertFalse(String.valueOf(response.memberId()).isEmpty());
    }

    @Test
    void membersOfNoGroupAreUnknown() {
        assertEquals(
                ErrorCode.UNKNOWN_MEMBER_ID,
                code(a.send(joining("A").memberEpoch(3).build())));
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, a.leave(-1));
        a.heartbeat();
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, b.leave(-1));
    }

    @Test
    void staticMemberThatLeftTemporarilyKeepsItsPartitions() {
        ConsumerClient first = ConsumerClient.staticMember(coordinator, "S1", "one");
        first.heartbeat();
        b.heartbeat();
        first.heartbeat();
        first.heartbeat();
        b.heartbeat();
        String owned = first.owned();
        int epoch = first.describe().groupEpoch();
        assertEquals(ErrorCode.NONE, first.leave(-2));
        b.heartbeat();
        assertEquals(2, b.self.owned().size());

        ConsumerClient second = ConsumerClient.staticMember(coordinator, "S2", "one");
        second.heartbeat();
        assertEquals(owned, second.owned());
        assertEquals(epoch, second.self.epoch());
        assertEquals(epoch, second.describe().groupEpoch(), "no rebalance happened");
        assertEquals(ErrorCode.FENCED_INSTANCE_ID, first.leave(-2));
    }

    @Test
    void staticMemberThatDoesNotReturnIsRemovedWhenItsSessionExpires() {
        ConsumerClient first = ConsumerClient.staticMember(coordinator, "S1", "one");
        first.heartbeat();
        assertEquals(ErrorCode.NONE, first.leave(-2));
        coordinator.advanceMs(SESSION_MS - 1);
        assertEquals(-2, first.describe().members().getFirst().memberEpoch());
        coordinator.advanceMs(2);
        assertEquals("Empty", first.describe().groupState());
    }

    @Test
    void instanceThatIsInUseIsNotReleased() {
        ConsumerClient first = ConsumerClient.staticMember(coordinator, "S1", "one");
        first.heartbeat();
        ConsumerClient second = ConsumerClient.staticMember(coordinator, "S2", "one");
        assertEquals(ErrorCode.UNRELEASED_INSTANCE_ID, second.heartbeatError());
        first.heartbeat();
    }

    @Test
    void failoverFencesNoMemberAndLosesNoState() {
        a.heartbeat();
        b.heartbeat();
        a.heartbeat();
        coordinator.advanceMs(SESSION_MS - 1_000);
        var before = a.describe();
        coordinator.failOver();
        assertEquals(before, a.describe());
        coordinator.advanceMs(SESSION_MS - 1_000);
        a.heartbeat();
        b.heartbeat();
        assertEquals(2, b.self.owned().size());
    }

    @Test
    void revocationTimeoutAppliesAfterAFailover() {
        a.self.rebalanceTimeoutMs(10_000);
        a.heartbeat();
        b.heartbeat();
        a.heartbeat();
        coordinator.failOver();
        coordinator.advanceMs(10_001);
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, a.heartbeatError());
    }

    @Test
    void responseWaitsUntilItsRecordsAreCommitted() {
        coordinator.holdCommits();
        var response = ConsumerClient.send(coordinator, 1, a.self.next());
        assertFalse(response.isDone());
        coordinator.releaseCommits();
        assertEquals(ErrorCode.NONE, a.self.onResponse(response.get()));
        assertEquals("t-0 t-1 t-2 t-3", a.owned());
    }
}
