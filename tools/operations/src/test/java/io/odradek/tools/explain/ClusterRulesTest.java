package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.ExplainCommand.ExplanationFormatter;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.MetricSeries;
import io.odradek.tools.explain.facts.MissingFact;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.LogDirView;
import io.odradek.tools.state.QuorumView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class ClusterRulesTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final FactsFixture fixture = new FactsFixture();

    private String alarms() {
        return FactsFixture.alarms(fixture.rules().cluster());
    }

    @Test
    void partitionsThatDependOnOneRackAreReported() {
        ALL.forEach(
                id -> fixture.broker(id, false, Reachability.ANSWERS, Map.of("broker.rack", id < 3 ? "east" : "west")));
        fixture.partition("spread", 1, List.of(1, 3), 1, 3);
        assertEquals("", alarms());
        fixture.partition("crowded", 2, ALL, 1, 2, 3);
        fixture.partition("local", 1, List.of(1, 2), 1, 2);
        assertEquals("single-rack rack-loss-blocks-writes", alarms());
        assertEquals(
                "All replicas of local-0 are in rack east, so its loss would lose their records.",
                fixture.rules().topic("topic local").getFirst().text());
    }

    @Test
    void anInternalTopicWithOneReplicaIsReportedWithTheCommandThatAddsMore() {
        fixture.partition("scratch", 1, List.of(1), 1);
        fixture.partition("__transaction_state", 1, ALL, 1, 2, 3);
        assertEquals("", alarms());

        fixture.partition("__consumer_offsets", 1, List.of(1), 1);
        assertEquals("internal-topic-unreplicated", alarms());
        String command = fixture.rules().cluster().getFirst().next().getLast();
        assertTrue(
                command.contains("kafka-reassign-partitions.sh") && command.contains("\"replicas\":[1,2,3]"), command);
    }

    @Test
    void anIsrInTooFewRacksIsReported() {
        ALL.forEach(id -> fixture.broker(
                id,
                false,
                Reachability.ANSWERS,
                Map.of("broker.rack", id < 3 ? "east" : "west", "min.insync.racks", "2")));
        fixture.partition("t", 1, ALL, 1, 2, 3);
        assertEquals("", alarms());
        fixture.partition("u", 1, ALL, 1, 2);
        assertTrue(alarms().contains("under-min-racks!"), this::alarms);
    }

    @Test
    void tenThousandBrokenPartitionsFitOnAScreen() {
        fixture.broker(3, true, Reachability.REFUSED, Map.of());
        for (int i = 0; i < 5_000; i++) {
            fixture.partition("single" + i, 1, List.of(3));
            fixture.partition("pair" + i, 2, List.of(1, 3), 1);
        }
        assertEquals("broker-down! no-leader! under-min-isr!", alarms());
        List<String> lines =
                ExplanationFormatter.lines(Explanation.of("?", fixture.rules().cluster()));
        assertTrue(lines.size() <= 24 && lines.toString().contains("10,000"), lines::toString);
    }

    @Test
    void refusedConnectionMeansAWrongAddressOnlyWhileTheQuorumIsUp() {
        fixture.broker(3, false, Reachability.REFUSED, Map.of());
        assertEquals("address-wrong!", alarms());
        fixture.quorum = new QuorumFacts.Unresponsive();
        assertEquals("quorum-lost! broker-down!", alarms());
    }

    @Test
    void aSilentBrokerThatHasLeftItsIsrsHasNoWrongAddress() {
        fixture.broker(3, false, Reachability.CONNECTS, Map.of());
        fixture.partition("a", 1, ALL, 1, 2, 3);
        assertEquals("address-silent!", alarms());
        fixture.partition("b", 1, ALL, 1, 2);
        fixture.partition("c", 1, ALL, 1, 2);
        assertEquals("broker-unresponsive! follower-slow", alarms());
    }

    @Test
    void aFollowerIsCalledSlowOnlyWhereNothingElseExplainsIt() {
        TopicPartition id = fixture.partition("t", 1, ALL, 1);
        assertEquals("all-followers-slow", alarms());
        fixture.after = new ClusterSample(
                0,
                Map.of(3, List.of(new LogDirView("/d", false, false, 60L << 20, 1L << 40, Map.of(id, 5L), Map.of()))),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of());
        assertEquals("disk-full! follower-slow", alarms());
        fixture.broker(2, false, Reachability.ANSWERS, Map.of("follower.replication.throttled.rate", "0"));
        fixture.topics.put(
                "t", new ConfigView(Map.of("follower.replication.throttled.replicas", "10:2,0:21"), Set.of()));
        assertEquals("disk-full! follower-slow", alarms());
        fixture.topics.put(
                "t", new ConfigView(Map.of("follower.replication.throttled.replicas", "1:2, 0:2"), Set.of()));
        assertEquals("disk-full! replication-throttled", alarms());
    }

    @Test
    void topicIsReportedUnknownOnlyIfTheClusterResponded() {
        assertEquals("unknown-topic!", FactsFixture.alarms(fixture.rules().topic("topic t")));
        fixture.gaps.add(new MissingFact("partitions", "no answer", false));
        assertEquals("not-learned", FactsFixture.alarms(fixture.rules().topic("topic t")));
        assertEquals(
                3, ExplainCommand.status(Explanation.of("?", fixture.rules().cluster())));
    }

    @Test
    void aQuotaCountsWhileItsCounterRises() {
        fixture.partition("t", 1, ALL, 1, 2, 3);
        MetricSeries series = new MetricSeries(
                MetricSeries.Kind.THROTTLE_SECONDS, Map.of("quota", "producer_byte_rate", "user", "ann"));
        fixture.after = new ClusterSample(0, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(1, Map.of(series, 4.0)));
        assertEquals("quota-reached", alarms());
        fixture.before = fixture.after;
        assertEquals(List.of(), fixture.rules().cluster());
    }

    @Test
    void aListenerForAnotherNetworkIsSuspectOnlyWhereBrokersDiffer() {
        Map<NodeAddress, Reachability> probed = new HashMap<>();
        for (int id : ALL) {
            fixture.broker(id, false, Reachability.ANSWERS, Map.of("advertised.listeners", "inside://pod" + id + ":1"));
            probed.put(new NodeAddress("pod" + id, 1), Reachability.UNKNOWN_HOST);
        }
        assertEquals("", FactsFixture.alarms(fixture.rules().addresses(probed)));
        fixture.broker(3, false, Reachability.ANSWERS, Map.of("advertised.listeners", "INSIDE://[::1]:1"));
        assertEquals("listener-wrong", FactsFixture.alarms(fixture.rules().addresses(probed)));
    }

    @Test
    void aReplicaThatAReassignmentAddsIsNoSlowFollower() {
        TopicPartition id = fixture.partition("t", 1, ALL, 1, 2);
        assertEquals("follower-slow", alarms());
        fixture.quorum = new QuorumFacts.Available(new QuorumView(1, Map.of(1, 0L)), Map.of(id, List.of(3)));
        assertEquals("reassignment-running", alarms());
        fixture.broker(3, true, Reachability.REFUSED, Map.of());
        assertEquals("broker-down! reassignment-blocked", alarms());
    }
}
