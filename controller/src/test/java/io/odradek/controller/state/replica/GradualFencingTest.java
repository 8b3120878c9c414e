package io.odradek.controller.state.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.RecentUsage;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.TopicUsage;
import io.odradek.wire.control.UsageReport;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GradualFencingTest {
    private static final int SLICE = 10;

    private final ControllerHarness harness = new ControllerHarness(Map.of(
            "min.insync.replicas",
            "2",
            "leader.imbalance.per.broker.percentage",
            "0",
            "broker.fencing.batch.partitions",
            Integer.toString(SLICE)));

    @BeforeEach
    void createPartitions() {
        IntStream.rangeClosed(1, 3).forEach(id -> harness.join(id, ""));
        create("idle", 80, 1, 2, 3);
        create("busy", 20, 1, 2, 3);
    }

    private void create(String topic, int partitions, int... replicas) {
        List<CreateTopics.Assignment> assignments = IntStream.range(0, partitions)
                .mapToObj(partition -> new CreateTopics.Assignment(partition, ControllerHarness.ints(replicas)))
                .toList();
        harness.run(ControllerState.createTopics(
                new CreateTopics(List.of(new CreateTopics.NewTopic(topic, -1, -1, assignments, Map.of())), false)));
    }

    private void report(String topic, boolean requested, Integer... written) {
        TopicUsage.Builder usage = TopicUsage.newBuilder()
                .setTopicId(Uuids.toProto(harness.topic(topic).id()))
                .setMetadataRequested(requested)
                .addAllWrittenPartitions(List.of(written));
        harness.state.usageReported(UsageReport.newBuilder().addTopics(usage).build(), harness.nowMs);
    }

    private void kill(int id) {
        harness.killStream(id, harness.stream(id));
    }

    /** Returns the number of records. */
    private int step() {
        harness.run(ControllerState.fenceExpiredGradually());
        return harness.last.size();
    }

    private int confirmAndStep() {
        harness.heartbeat(2);
        harness.heartbeat(3);
        return step();
    }

    private void begin() {
        step();
        harness.nowMs += GradualFencing.FIRST_SLICE_DELAY_MS;
    }

    private List<Integer> movedOf(String topic) {
        return harness.topic(topic).partitions().stream()
                .filter(partition -> !partition.isr().contains(1))
                .map(PartitionImage::partition)
                .toList();
    }

    @Test
    void theFirstBatchHasOnlyThePartitionsInUse() {
        create(CoordinatorTopics.GROUPS, 2, 1, 2, 3);
        report("busy", false, 3, 17, -1, Integer.MAX_VALUE);
        kill(1);
        assertEquals(4, step());
        assertEquals(List.of(3, 17), movedOf("busy"));
        assertEquals(List.of(0, 1), movedOf(CoordinatorTopics.GROUPS));
        assertEquals(0, confirmAndStep(), "idle partitions wait");

        report("idle", false, 70);
        assertEquals(1, step(), "a partition that comes into use does not");
    }

    @Test
    void eachSliceWaitsForTheLiveBrokersAndTheLastOneFences() {
        kill(1);
        begin();
        assertEquals(SLICE, step());
        assertEquals(0, step());
        harness.heartbeat(2);
        assertEquals(0, step());
        harness.nowMs += GradualFencing.CONFIRMATION_TIMEOUT_MS;
        assertEquals(SLICE, step());
        for (int i = 0; i < 7; i++) {
            assertEquals(SLICE, confirmAndStep());
            assertFalse(harness.broker(1).fenced());
        }
        assertEquals(SLICE + 1, confirmAndStep());
        assertTrue(harness.broker(1).fenced());
        assertEquals(100, movedOf("idle").size() + movedOf("busy").size());
        assertFalse(harness.state.checkLiveness(harness.nowMs));
    }

    @Test
    void requestedTopicsAreTheFirstSlices() {
        kill(1);
        begin();
        report("busy", true);
        confirmAndStep();
        confirmAndStep();
        assertEquals(20, movedOf("busy").size());
        assertEquals(List.of(), movedOf("idle"));
    }

    @Test
    void oldUsageIsForgotten() {
        report("busy", false, 1);
        for (int partition = 2; partition <= 3; partition++) {
            harness.nowMs += RecentUsage.GENERATION_MS;
            report("busy", false, partition);
        }
        IntStream.rangeClosed(1, 3).forEach(harness::heartbeat);
        kill(1);
        step();
        assertEquals(List.of(2, 3), movedOf("busy"));
    }

    @Test
    void everythingMovesAtOnceWhileABrokerReportsNoUsage() {
        harness.state.usageReported(null, harness.nowMs);
        kill(1);
        assertEquals(101, step());
        assertTrue(harness.broker(1).fenced());
    }

    @Test
    void otherDecisionsTakeADrainingBrokerToBeGone() {
        kill(1);
        begin();
        harness.run(ControllerState.createTopics(
                new CreateTopics(List.of(new CreateTopics.NewTopic("new", 6, 1, List.of(), Map.of())), false)));
        assertEquals(6, movedOf("new").size());
        assertEquals(
                ErrorCode.INELIGIBLE_REPLICA,
                harness.alterIsr("idle", 1, 2).error().code());

        harness.heartbeat(2, false, true);
        assertEquals(3, harness.partition("idle").leader());
        assertEquals(List.of(1, 2), harness.partition("idle").eligibleLeaderReplicas());
    }

    @Test
    void aHeartbeatEndsTheFencingAndLeaderlessPartitionsAreElectedAgain() {
        create("single", 1, 1);
        report("single", false, 0);
        harness.run(ControllerState.electMissingLeaders());
        keepAlive(1_500, 2, 3);
        assertEquals(1, step());
        assertEquals(PartitionImage.NO_LEADER, harness.partition("single").leader());

        harness.brokersReport = false;
        assertFalse(harness.heartbeat(1).fenced());
        assertFalse(harness.state.checkLiveness(harness.nowMs));
        assertTrue(harness.state.electionsDue());
        harness.state.sessions().reported().receive(1, harness.broker(1).epoch(), harness.reportsOf(1), harness.nowMs);
        harness.run(ControllerState.electMissingLeaders());
        assertEquals(1, harness.partition("single").leader());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBrokerThatInterruptsItsFencingRegainsNoLeadershipUntilItIsStable(boolean registers) {
        keepAlive(6_000, 1, 2, 3);
        report("busy", false, 0);
        keepAlive(1_500, 2, 3);
        assertEquals(1, step());

        if (registers) {
            harness.reattach(1);
        }
        harness.heartbeat(1);
        assertEquals(ErrorCode.NONE, harness.alterIsr("busy", 1, 2, 3).error().code());
        assertFalse(harness.state.preferredElectionDue(harness.nowMs));
        keepAlive(6_000, 1, 2, 3);
        assertTrue(harness.state.preferredElectionDue(harness.nowMs));
    }

    private void keepAlive(long durationMs, int... brokers) {
        for (long elapsedMs = 0; elapsedMs < durationMs; elapsedMs += 300) {
            harness.nowMs += 300;
            harness.state.checkLiveness(harness.nowMs);
            IntStream.of(brokers).forEach(harness::heartbeat);
        }
    }

    @Test
    void aNewControllerFinishesTheFencing() {
        kill(1);
        begin();
        step();
        harness.takeover();
        harness.reattach(2);
        harness.reattach(3);
        harness.state.markProcessDead(1, Cause.UNKNOWN);
        begin();
        for (int i = 0; i < 9; i++) {
            confirmAndStep();
        }
        assertTrue(harness.broker(1).fenced());
    }

    @Test
    void partitionsShareTheirListsOfBrokersAndDirectories() {
        harness.die(1);
        PartitionImage first = harness.topic("idle").partitions().getFirst();
        PartitionImage last = harness.topic("idle").partitions().getLast();
        assertSame(first.replicas(), last.replicas());
        assertSame(first.isr(), last.isr());
        assertEquals(3, first.directories().size());
        assertSame(first.directories(), last.directories());
    }
}
