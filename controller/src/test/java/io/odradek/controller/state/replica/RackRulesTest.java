package io.odradek.controller.state.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.state.AlterConfigs;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.EffectiveConfigs;
import io.odradek.controller.state.topic.CreatePartitions;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.controller.state.topic.DeleteTopics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.HealthReport;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Brokers 1 and 2 are in rack a, 3 and 4 in rack b, and 5 and 6 in rack c. */
final class RackRulesTest {
    private static final String MIN_RACKS = "min.insync.racks";
    private static final String FALLBACK = "min.insync.racks.fallback";
    private static final String LEADERS = "leaders.preference";

    private final ControllerHarness harness = new ControllerHarness(Map.of("min.insync.replicas", "2"));
    private long streams = 1_000;

    RackRulesTest() {
        for (int id = 1; id <= 6; id++) {
            join(id);
        }
    }

    private void join(int id) {
        assertEquals(ApiError.NONE, register(id));
        assertFalse(harness.heartbeatOn(id, streams).fenced());
    }

    private ApiError register(int id) {
        return harness.registerWith(
                id, "abcc".substring((id - 1) / 2, (id + 1) / 2), ReleaseLevels.OF_BROKER, ++streams);
    }

    private void kill(int... brokers) {
        for (int id : brokers) {
            harness.state.sessions().markLost(id, Cause.UNKNOWN);
        }
        harness.run(ControllerState.fenceExpired());
    }

    private void review() {
        for (int round = 0; harness.state.rackReviewDue(harness.nowMs); round++) {
            assertTrue(round < 10, "the review ends");
            harness.run(ControllerState.reviewRackRules());
        }
    }

    private ApiError set(ConfigResource resource, String key, String value) {
        return harness.alterConfig(resource, key, AlterConfigs.Kind.SET, value);
    }

    private PartitionImage partition() {
        return harness.partition("t");
    }

    @Test
    void theLastReplicaOfASecondRackStaysEligible() {
        harness.createWith("t", Map.of(MIN_RACKS, "2"), 1, 2, 3, 4);
        harness.alterIsr("t", 1, 2, 3);
        assertEquals(List.of(), partition().eligibleLeaderReplicas());
        harness.alterIsr("t", 1, 2);
        assertEquals(List.of(3), partition().eligibleLeaderReplicas());

        set(ConfigResource.topic("t"), MIN_RACKS, "1");
        assertEquals(List.of(), partition().eligibleLeaderReplicas());
    }

    @Test
    void aRackIsExcusedOnlyFromWhenItIsOutUntilItIsInSync() {
        harness.createWith("t", Map.of(MIN_RACKS, "2", "min.insync.racks.fallback", "true"), 1, 2, 3);
        kill(3);
        review();
        assertEquals(List.of(), partition().excusedRacks(), "broker 4 is up");
        kill(4);
        review();
        assertEquals(List.of("b"), partition().excusedRacks());
        assertEquals(List.of(), partition().eligibleLeaderReplicas());
        assertEquals(
                partition(),
                ClusterImage.EMPTY
                        .apply(1, 1, ImageRecords.snapshot(harness.image()))
                        .topic("t")
                        .orElseThrow()
                        .partitions()
                        .getFirst());

        join(3);
        review();
        assertEquals(List.of("b"), partition().excusedRacks(), "broker 3 has not caught up");
        harness.alterIsr("t", 1, 2, 3);
        harness.alterIsr("t", 1, 2);
        review();
        assertEquals(List.of(), partition().excusedRacks());
        assertEquals(List.of(3), partition().eligibleLeaderReplicas());
    }

    @Test
    void theFallbackOutlastsTheBrokersOfALostRackUntilAnotherRackIsInSync() {
        harness.createWith("t", Map.of(MIN_RACKS, "2", "min.insync.racks.fallback", "true"), 1, 2, 3);
        kill(3, 4);
        review();
        assertEquals(ApiError.NONE, harness.run(ControllerState.unregisterBroker(new UnregisterBroker(3))));
        assertEquals(ApiError.NONE, harness.run(ControllerState.unregisterBroker(new UnregisterBroker(4))));
        review();
        assertEquals(List.of("b"), partition().excusedRacks());

        assertEquals(ErrorCode.NONE, harness.reassign("t", 1, 2, 5));
        review();
        assertEquals(List.of("b"), partition().excusedRacks(), "broker 5 has not caught up");
        harness.alterIsr("t", 1, 2, 5);
        assertEquals(List.of(), partition().excusedRacks());
    }

    @Test
    void aRackWithoutAReplicaIsExcusedOnlyIfThePartitionIsInTooFewRacks() {
        kill(3, 4);
        Map<String, String> rules = Map.of(MIN_RACKS, "2", "min.insync.racks.fallback", "true");
        harness.createWith("t", rules, 1, 2);
        harness.createWith("lagging", rules, 1, 2, 5);
        harness.alterIsr("lagging", 1, 2);
        review();
        assertEquals(List.of("b"), partition().excusedRacks());
        assertEquals(List.of(), harness.partition("lagging").excusedRacks());
    }

    @Test
    void withoutTheFallbackNoRackIsExcused() {
        harness.createWith("t", Map.of(MIN_RACKS, "2"), 1, 2, 3);
        kill(3, 4);
        review();
        assertEquals(List.of(), partition().excusedRacks());
        assertEquals(List.of(3), partition().eligibleLeaderReplicas());
    }

    @Test
    void aReassignmentMustNotLeaveTooFewRacks() {
        harness.createWith("t", Map.of(MIN_RACKS, "2"), 1, 3);
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, harness.reassign("t", 1, 2));
        assertEquals(ErrorCode.NONE, harness.reassign("t", 1, 5));
    }

    private ApiError create(String name, int factor, Map<String, String> configs, Integer... brokers) {
        var topic = brokers.length == 0
                ? new CreateTopics.NewTopic(name, 4, factor, List.of(), new HashMap<>(configs))
                : new CreateTopics.NewTopic(
                        name,
                        -1,
                        -1,
                        List.of(new CreateTopics.Assignment(0, List.of(brokers))),
                        new HashMap<>(configs));
        return harness.run(ControllerState.createTopics(new CreateTopics(List.of(topic), false)))
                .getFirst()
                .error();
    }

    private ErrorCode addPartition(Integer... brokers) {
        var item = new CreatePartitions.Item("t", 2, brokers.length == 0 ? List.of() : List.of(List.of(brokers)));
        return harness.run(ControllerState.createPartitions(new CreatePartitions(List.of(item), false)))
                .getFirst()
                .error()
                .code();
    }

    private void unregister(int... brokers) {
        kill(brokers);
        for (int id : brokers) {
            assertEquals(ApiError.NONE, harness.run(ControllerState.unregisterBroker(new UnregisterBroker(id))));
        }
    }

    @Test
    void newPartitionsAreNotAssignedToOneRack() {
        ApiError error = create("t", -1, Map.of(MIN_RACKS, "2"), 1, 2);
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, error.code());
        assertTrue(error.message().contains("broker 1 in rack a, broker 2 in rack a"), error::message);

        set(ConfigResource.brokerDefault(), MIN_RACKS, "2");
        assertEquals(
                ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                create("t", -1, Map.of(), 1, 2).code());
        assertEquals(
                ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                create("t", -1, Map.of(FALLBACK, "true"), 1, 2).code());
        assertEquals(ApiError.NONE, create("local", -1, Map.of(MIN_RACKS, "1"), 1, 2));
        assertEquals(ApiError.NONE, create("t", -1, Map.of(), 1, 3));
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, addPartition(3, 4));
        assertEquals(ErrorCode.NONE, addPartition(3, 5));
    }

    @Test
    void placementIsRefusedIfOnlyOneRackIsLeft() {
        set(ConfigResource.brokerDefault(), MIN_RACKS, "2");
        harness.create("t", 1, 3);
        unregister(3, 4, 5, 6);
        assertEquals(
                ErrorCode.INVALID_REPLICATION_FACTOR, create("u", 2, Map.of()).code());
        assertEquals(ErrorCode.INVALID_REPLICATION_FACTOR, addPartition());
    }

    @Test
    void aTopicThatIsCreatedWhileOnlyOneRackIsUpAcceptsWritesOnceAnotherReturns() {
        kill(3, 4, 5, 6);
        assertEquals(ApiError.NONE, create("t", 2, Map.of(MIN_RACKS, "2")));
        for (PartitionImage partition : harness.topic("t").partitions()) {
            assertEquals(
                    2,
                    partition.replicas().stream()
                            .map(harness.image()::rackOf)
                            .distinct()
                            .count());
        }
    }

    @Test
    void theMinimumIsNotRaisedAboveTheRacksOfAPartition() {
        harness.createWith("t", Map.of(MIN_RACKS, "1"), 1, 2);
        harness.create("u", 3, 4);
        assertTrue(set(ConfigResource.topic("t"), MIN_RACKS, "2").message().contains("t-0"));
        assertTrue(set(ConfigResource.brokerDefault(), MIN_RACKS, "2").message().contains("u-0"));

        harness.reassign("u", 3, 5);
        assertEquals(
                ErrorCode.INVALID_CONFIG,
                set(ConfigResource.brokerDefault(), MIN_RACKS, "2").code());
        harness.alterIsr("u", 3, 4, 5);
        assertEquals(ApiError.NONE, set(ConfigResource.brokerDefault(), MIN_RACKS, "2"));
        assertEquals(
                ErrorCode.INVALID_CONFIG,
                harness.alterConfig(ConfigResource.topic("t"), MIN_RACKS, AlterConfigs.Kind.DELETE, null)
                        .code());
    }

    @Test
    void aPartitionThatOnlyTheFallbackKeepsWritableKeepsItUntilItIsSpread() {
        kill(3, 4, 5, 6);
        harness.createWith("t", Map.of(MIN_RACKS, "2", FALLBACK, "true"), 1, 2);
        review();
        assertEquals(
                ErrorCode.INVALID_CONFIG,
                set(ConfigResource.topic("t"), FALLBACK, "false").code());
        assertEquals(ErrorCode.NONE, harness.reassign("t", 2, 1));
        join(3);
        assertEquals(ErrorCode.NONE, harness.reassign("t", 1, 3));
        harness.alterIsr("t", 1, 2, 3);
        assertEquals(ApiError.NONE, set(ConfigResource.topic("t"), FALLBACK, "false"));
    }

    @Test
    void aPartitionInOneRackIsNotMovedToOneOtherRack() {
        harness.createWith("t", Map.of(MIN_RACKS, "2"), 1, 3);
        kill(3);
        harness.registerWith(3, "a", ReleaseLevels.OF_BROKER, ++streams);
        assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, harness.reassign("t", 5, 6));
        assertEquals(ErrorCode.NONE, harness.reassign("t", 1, 5));
    }

    @Test
    void aRuleInAFileThatWouldBlockAPartitionKeepsItsBrokerFromStarting() {
        harness.create("t", 1, 2);
        kill(2);
        assertTrue(startWithRule(2, "a").message().contains("t-0"));
        assertEquals(ApiError.NONE, startWithRule(2, "b"));
    }

    @Test
    void aBrokerDoesNotStartInARackThatBlocksAPartition() {
        set(ConfigResource.brokerDefault(), MIN_RACKS, "2");
        harness.create("t", 1, 3);
        kill(3);
        assertTrue(startWithRule(3, "a").message().contains("t-0"));
        assertTrue(startWithRule(3, "").message().contains("t-0"));
        assertEquals(ApiError.NONE, startWithRule(3, "c"));
    }

    @Test
    void anUnregisteredBrokerDoesNotReturnInARackThatBlocksAPartition() {
        set(ConfigResource.brokerDefault(), MIN_RACKS, "2");
        harness.create("t", 1, 3);
        kill(3);
        assertEquals(ApiError.NONE, harness.run(ControllerState.unregisterBroker(new UnregisterBroker(3))));
        assertTrue(startWithRule(3, "a").message().contains("t-0"));
        assertEquals(ApiError.NONE, startWithRule(3, "c"));
    }

    @Test
    void aTopicIsNotRestoredIntoTooFewRacks() {
        set(ConfigResource.brokerDefault(), "deleted.topic.retention.ms", "60000");
        harness.create("t", 1, 2);
        var address = new DeletedTopicAddress("t", harness.topic("t").id());
        harness.run(ControllerState.deleteTopics(
                new DeleteTopics(List.of(new DeleteTopics.Target("t", Uuids.ZERO)), 1_000)));
        set(ConfigResource.brokerDefault(), MIN_RACKS, "2");
        String from = UndeleteProtocol.RESTORE_FROM;
        assertEquals(
                ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                restore(Map.of(from, address.toString())).code());
        assertEquals(ApiError.NONE, restore(Map.of(from, address.toString(), MIN_RACKS, "1")));
    }

    private ApiError restore(Map<String, String> configs) {
        var topic = new CreateTopics.NewTopic("t", -1, -1, List.of(), new HashMap<>(configs));
        return harness.run(ControllerState.createTopics(new CreateTopics(List.of(topic), false)))
                .getFirst()
                .error();
    }

    private ApiError startWithRule(int id, String rack) {
        var registration = harness.registration(id, rack, new UUID(id, ++streams), -1);
        return harness.run(ControllerState.register(registration, List.of(), false, Map.of(MIN_RACKS, "2")))
                .error();
    }

    @Test
    void aRuleInAControllersFileWaitsUntilItBlocksNoPartition() {
        harness.create("t", 1, 2);
        var restarted = new ControllerHarness(Map.of(MIN_RACKS, "2"));
        restarted.state = new ControllerState(harness.image(), restarted.settings, restarted.random, harness.nowMs);
        restarted.offset = harness.offset;
        assertFalse(restarted.state.rackReviewDue(restarted.nowMs));
        assertTrue(restarted
                .state
                .obstacleToRackRules(restarted.nowMs)
                .orElseThrow()
                .contains("t-0"));

        restarted.reassign("t", 1);
        assertTrue(restarted.state.rackReviewDue(restarted.nowMs));
    }

    @Test
    void theLeaderFollowsTheBestRackThatIsInSync() {
        harness.create("t", 1, 3, 5);
        harness.nowMs += 5_000;
        assertEquals(ApiError.NONE, set(ConfigResource.brokerDefault(), LEADERS, "ordered_racks:c,b"));
        review();
        assertEquals(List.of(5, 3, 1), partition().replicas());
        assertEquals(5, partition().leader());

        kill(5, 3);
        assertEquals(1, partition().leader());
        join(3);
        harness.alterIsr("t", 1, 3);
        review();
        assertEquals(1, partition().leader(), "broker 3 has only just returned");
        harness.nowMs += 5_000;
        review();
        assertEquals(3, partition().leader());
    }

    /** The preferred election would move it back each time. */
    @Test
    void theFirstTargetOfAReassignmentKeepsItsLeadershipUntilThatEnds() {
        harness.createWith("t", Map.of(LEADERS, "racks:b"), 1, 3);
        assertEquals(ErrorCode.NONE, harness.reassign("t", 1, 3, 5));
        harness.nowMs += 5_000;
        review();
        assertEquals(
                List.of(1, 1),
                List.of(partition().replicas().getFirst(), partition().leader()));

        harness.alterIsr("t", 1, 3, 5);
        review();
        assertEquals(
                List.of(3, 3),
                List.of(partition().replicas().getFirst(), partition().leader()));
    }

    @Test
    void aSplitKeepsTheSiteThatLeadsWhenThePreferredOneReturnsBeforeItsLink() {
        harness.create("t", 1, 2, 3, 4);
        set(ConfigResource.brokerDefault(), LEADERS, "racks:a");
        kill(1, 2);
        join(1);
        join(2);
        split(1, 2, 3, 4, 5, 6);
        assertEquals(Set.of(1, 2), harness.state.sessions().health().demoted());
    }

    @Test
    void newPartitionsAreLedByAllBrokersOfThePreferredRacks() {
        harness.run(ControllerState.createTopics(new CreateTopics(
                List.of(new CreateTopics.NewTopic("t", 12, 1, List.of(), Map.of(LEADERS, "racks:b,c"))), false)));
        assertEquals(
                Map.of(3, 3L, 4, 3L, 5, 3L, 6, 3L),
                harness.topic("t").partitions().stream()
                        .collect(Collectors.groupingBy(PartitionImage::leader, Collectors.counting())));
    }

    @Test
    void aChangedPreferenceSpreadsTheLeadersOfExistingTopics() {
        harness.run(ControllerState.createTopics(
                new CreateTopics(List.of(new CreateTopics.NewTopic("t", 12, 6, List.of(), Map.of())), false)));
        for (int i = 0; i < 12; i++) {
            harness.create("small" + i, 1, 2, 3, 4, 5, 6);
        }
        harness.nowMs += 5_000;
        Map<String, Map<Integer, Long>> expected = new LinkedHashMap<>();
        expected.put("ordered_racks:a,b", Map.of(1, 6L, 2, 6L));
        expected.put("racks:a,b", Map.of(1, 3L, 2, 3L, 3, 3L, 4, 3L));
        expected.put("none", Map.of(1, 2L, 2, 2L, 3, 2L, 4, 2L, 5, 2L, 6, 2L));
        expected.forEach((preference, leaders) -> {
            assertEquals(ApiError.NONE, set(ConfigResource.brokerDefault(), LEADERS, preference));
            review();
            assertEquals(leaders, leadersOf("t"), preference);
            assertEquals(leaders, leadersOf("small"), preference);
        });
    }

    @Test
    void anOperatorsReplicaOrderOutlastsOtherChanges() {
        harness.create("t", 1, 3, 5);
        harness.create("u", 1, 3, 5);
        harness.nowMs += 5_000;
        set(ConfigResource.brokerDefault(), MIN_RACKS, "2");
        review();
        assertEquals(Map.of(1, 2L), leadersOf(""));
    }

    private Map<Integer, Long> leadersOf(String topicPrefix) {
        return harness.image().topics().values().stream()
                .filter(topic -> topic.name().startsWith(topicPrefix))
                .flatMap(topic -> topic.partitions().stream())
                .collect(Collectors.groupingBy(PartitionImage::leader, Collectors.counting()));
    }

    /** Reports for 10 s that racks a and b cannot reach each other. */
    private void split(int... reporters) {
        for (int i = 0; i < 40; i++) {
            for (int id : reporters) {
                var report = HealthReport.newBuilder()
                        .addAllUnreachableBrokers(id <= 2 ? List.of(3, 4) : id <= 4 ? List.of(1, 2) : List.of());
                harness.state.sessions().health().receive(id, report.build());
            }
            harness.nowMs += 250;
            harness.state.reviewHealth(harness.nowMs);
        }
    }

    @Test
    void aSplitKeepsThePreferredRackUnlessItHasLostABrokerThatWritesNeed() {
        harness.create("t", 1, 2, 3, 4);
        set(ConfigResource.brokerDefault(), LEADERS, "ordered_racks:a,b");
        kill(2);
        split(1, 3, 4, 5, 6);
        assertEquals(Set.of(1), harness.state.sessions().health().demoted());
    }

    @Test
    void aTopicThatIsCreatedDuringASplitCanBeWrittenOnTheSideThatWasKept() {
        kill(5, 6);
        split(1, 2, 3, 4);
        assertEquals(Set.of(3, 4), harness.state.sessions().health().demoted());
        harness.run(ControllerState.createTopics(
                new CreateTopics(List.of(new CreateTopics.NewTopic("t", 6, 3, List.of(), Map.of())), false)));
        for (PartitionImage partition : harness.topic("t").partitions()) {
            assertTrue(partition.replicas().containsAll(List.of(1, 2)) && partition.leader() <= 2, partition::toString);
        }
    }

    @Test
    void aPreferredRackThatIsDownGetsNoReplicaThatWritesWouldWaitFor() {
        kill(5, 6);
        Map<String, String> configs = Map.of(LEADERS, "ordered_racks:c,a", MIN_RACKS, "2", "min.insync.replicas", "1");
        harness.run(ControllerState.createTopics(
                new CreateTopics(List.of(new CreateTopics.NewTopic("t", 4, 2, List.of(), configs)), false)));
        for (PartitionImage partition : harness.topic("t").partitions()) {
            assertEquals(
                    List.of("a", "b"),
                    partition.isr().stream().map(harness.image()::rackOf).toList());
        }
    }

    @Test
    void rulesThatCannotHoldAreRefused() {
        harness.create("t", 1, 3);
        assertTrue(set(ConfigResource.topic("t"), MIN_RACKS, "4").message().endsWith("are [a, b, c]."));
        assertTrue(set(ConfigResource.topic("t"), LEADERS, "racks:A").message().contains("a rack without brokers"));
        assertTrue(set(ConfigResource.broker(1), MIN_RACKS, "2").message().contains("--entity-default"));
    }

    @Test
    void rulesInABrokersFileBecomeTheDefaults() {
        harness.state.rackRulesReported(2, Map.of(MIN_RACKS, " 2", LEADERS, "nonsense"));
        harness.state.rackRulesReported(3, Map.of(MIN_RACKS, "3"));
        review();
        assertEquals("2", defaults(harness).get(MIN_RACKS));
        assertFalse(defaults(harness).containsKey(LEADERS));

        assertEquals(ApiError.NONE, set(ConfigResource.brokerDefault(), MIN_RACKS, "1"));
        review();
        assertEquals("1", defaults(harness).get(MIN_RACKS));
    }

    /** A controller that is stricter than the leaders would elect a replica that lacks records. */
    @Test
    void aControllerAppliesTheRulesInItsFileOnlyAsDefaults() {
        var restarted = new ControllerHarness(Map.of(MIN_RACKS, "2"));
        restarted.state = new ControllerState(harness.image(), restarted.settings, restarted.random, harness.nowMs);
        restarted.offset = harness.offset;
        assertEquals(
                1,
                new EffectiveConfigs(harness.image(), restarted.settings)
                        .replicationRules("t")
                        .isr()
                        .minRacks());

        assertTrue(restarted.state.rackReviewDue(restarted.nowMs));
        restarted.run(ControllerState.reviewRackRules());
        assertEquals("2", defaults(restarted).get(MIN_RACKS));
    }

    private static Map<String, String> defaults(ControllerHarness of) {
        return of.image().configsOf(ConfigResource.brokerDefault());
    }
}
