package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.broker.coordinator.runtime.CoordinatorEvent;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The events of all four group types, and of offsets. */
final class GroupEventsTest {
    private static final String JOINED = "member-joined member-joined User:anna";
    private static final String STARTED_BY_JOIN = "rebalance-started member-joined User:anna";
    private static final String COMPLETED = "rebalance-completed";
    private static final String LEFT = "member-left member-left User:anna";
    private static final String TIMED_OUT = "member-left session-timeout";

    private final TestCoordinator coordinator = new TestCoordinator(ClassicJoinTest.settings(0, Integer.MAX_VALUE));
    private final OffsetClient offsets = new OffsetClient(coordinator, ClassicClient.GROUP);

    @BeforeEach
    void topics() {
        coordinator.metadata(StreamsClient.topics(2, "streams.initial.rebalance.delay.ms", "0"));
    }

    /** Asserts the events since the last call, and returns them. */
    private List<CoordinatorEvent> assertEvents(String... expected) {
        List<CoordinatorEvent> events = List.copyOf(coordinator.events);
        coordinator.events.clear();
        assertEquals(
                List.of(expected),
                events.stream()
                        .map(event -> (event.kind().code() + " " + event.cause().code() + " "
                                        + event.cause().principal())
                                .strip())
                        .toList());
        return events;
    }

    @Test
    void classicGroup() {
        ClassicClient first = new ClassicClient(coordinator);
        first.joined(first.joinFully());
        first.sync(Map.of());
        assertEvents(JOINED, STARTED_BY_JOIN, COMPLETED);
        first.heartbeat();
        coordinator.failOver();
        assertEvents();

        first.joined(first.join());
        first.sync(Map.of());
        CoordinatorEvent started = assertEvents("rebalance-started member-rejoined User:anna", COMPLETED)
                .getFirst();
        assertEquals("generation 1 > generation 2", started.oldValue() + " > " + started.newValue());

        ClassicClient second = new ClassicClient(coordinator);
        var joining = second.joinFully();
        first.joined(first.join());
        second.joined(joining);
        first.sync(Map.of());
        second.sync(Map.of());
        assertEvents(JOINED, STARTED_BY_JOIN, COMPLETED);
        second.leave();
        started = assertEvents(LEFT, "rebalance-started member-left User:anna").getLast();
        assertTrue(started.cause().detail().contains(second.memberId), started::toString);
        coordinator.advanceMs(120_000);
        assertEvents(TIMED_OUT);
    }

    @Test
    void consumerGroup() {
        ConsumerClient a = new ConsumerClient(coordinator, "A", "t");
        ConsumerClient b = new ConsumerClient(coordinator, "B", "t");
        a.heartbeat();
        assertEvents(JOINED, STARTED_BY_JOIN, COMPLETED);
        b.heartbeat();
        assertEvents(JOINED, STARTED_BY_JOIN);
        for (int round = 0; round < 4; round++) {
            coordinator.advanceMs(1_000);
            a.heartbeat();
            b.heartbeat();
        }
        coordinator.failOver();
        assertEvents(COMPLETED);

        coordinator.metadata(Topics.image(Map.of("t", 5)));
        coordinator.advanceMs(1_000);
        a.heartbeat();
        assertEvents("rebalance-started assignment-outdated");
        b.leave(-1);
        assertEvents(LEFT, "rebalance-started member-left User:anna");
        coordinator.advanceMs(60_000);
        assertEvents(TIMED_OUT);
    }

    @Test
    void staticMember() {
        ConsumerClient before = ConsumerClient.staticMember(coordinator, "A", "instance");
        before.heartbeat();
        coordinator.events.clear();
        before.leave(-2);
        ConsumerClient.staticMember(coordinator, "B", "instance").heartbeat();
        assertEvents("member-suspended member-left User:anna", "member-replaced member-rejoined User:anna", COMPLETED);
    }

    @Test
    void streamsGroup() {
        StreamsClient a = new StreamsClient(coordinator, "a1");
        StreamsClient b = new StreamsClient(coordinator, "b1");
        a.heartbeat();
        a.heartbeat();
        assertEvents(JOINED, STARTED_BY_JOIN, COMPLETED);
        b.heartbeat();
        b.leave(-1);
        assertEvents(JOINED, STARTED_BY_JOIN, LEFT, "rebalance-started member-left User:anna");
        coordinator.advanceMs(60_000);
        assertEvents(TIMED_OUT);
    }

    @Test
    void shareGroup() {
        shareHeartbeat("A", 0);
        assertEvents(JOINED, STARTED_BY_JOIN, COMPLETED);
        coordinator.advanceMs(5_000);
        shareHeartbeat("B", 0);
        shareHeartbeat("B", -1);
        assertEvents(JOINED, STARTED_BY_JOIN, COMPLETED, LEFT, "rebalance-started member-left User:anna");
        coordinator.advanceMs(60_000);
        assertEvents(TIMED_OUT);
    }

    private void shareHeartbeat(String memberId, int epoch) {
        ShareGroupHeartbeatRequest request = ShareGroupHeartbeatRequest.builder()
                .groupId("share")
                .memberId(memberId)
                .memberEpoch(epoch)
                .subscribedTopicNames(List.of("t"))
                .build();
        coordinator.shareHeartbeat(request);
    }

    private void commit(long offset) {
        assertEquals(
                ErrorCode.NONE,
                offsets.commit(8, offsets.request(OffsetClient.at(0, offset)).build()));
    }

    @Test
    void aStandaloneConsumersProgressIsNoResetButItsRewindIs() {
        commit(5);
        commit(9);
        assertEvents();
        commit(2);
        CoordinatorEvent reset =
                assertEvents("offsets-reset admin-request User:anna").getFirst();
        assertEquals("t {0=9} > t {0=2}", reset.oldValue() + " > " + reset.newValue());
    }

    @Test
    void offsetsOfAGroupThatHadMembersAreResetAndDeleted() {
        ConsumerClient member = new ConsumerClient(coordinator, "A", "t");
        member.heartbeat();
        member.leave(-1);
        coordinator.events.clear();
        commit(5);
        offsets.delete("t", 0);
        commit(7);
        coordinator.<ErrorCode>submit(
                2, (to, from, reply, now, out) -> to.deleteGroup(from, ClassicClient.GROUP, reply, now, out));
        List<CoordinatorEvent> events = assertEvents(
                "offsets-reset admin-request User:anna",
                "offsets-deleted admin-request User:anna",
                "offsets-reset admin-request User:anna",
                "offsets-deleted admin-request User:anna",
                "group-deleted admin-request User:anna");
        assertEquals("t {0=7}", events.get(3).oldValue());
    }

    @Test
    void offsetsAndTheirGroupExpire() {
        commit(5);
        GroupSettings.Offsets settings = GroupSettings.Offsets.DEFAULTS;
        coordinator.advanceMs(settings.retentionMs() + settings.checkIntervalMs());
        assertEvents("offsets-deleted expired", "group-deleted expired");
    }
}
