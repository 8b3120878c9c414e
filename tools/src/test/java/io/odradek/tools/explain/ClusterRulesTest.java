package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Directory;
import io.odradek.tools.explain.facts.Gap;
import io.odradek.tools.explain.facts.Quorum;
import io.odradek.tools.explain.facts.Reach;
import io.odradek.tools.explain.facts.Sample;
import io.odradek.tools.explain.facts.Series;
import io.odradek.tools.explain.facts.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class ClusterRulesTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final Sketch sketch = new Sketch();

    private String alarms() {
        return Sketch.alarms(sketch.answers().cluster());
    }

    @Test
    void tenThousandBrokenPartitionsFitOnAScreen() {
        sketch.broker(3, true, Reach.REFUSED, Map.of());
        for (int i = 0; i < 5_000; i++) {
            sketch.partition("single" + i, 1, List.of(3));
            sketch.partition("pair" + i, 2, List.of(1, 3), 1);
        }
        assertEquals("broker-down! no-leader! under-min-isr!", alarms());
        List<String> lines =
                ExplanationText.lines(Explanation.of("?", sketch.answers().cluster()));
        assertTrue(lines.size() <= 24 && lines.toString().contains("10,000"), lines::toString);
    }

    @Test
    void aRefusingBrokerHasAWrongAddressOnlyWhileControllersVouchForIt() {
        sketch.broker(3, false, Reach.REFUSED, Map.of());
        assertEquals("address-wrong!", alarms());
        sketch.quorum = new Quorum.Silent();
        assertEquals("quorum-lost! broker-down!", alarms());
    }

    @Test
    void aFollowerIsCalledSlowOnlyWhereNothingElseExplainsIt() {
        TopicPartition id = sketch.partition("t", 1, ALL, 1);
        assertEquals("all-followers-slow", alarms());
        sketch.after = new Sample(
                0,
                Map.of(3, List.of(new Directory("/d", false, 60L << 20, 1L << 40, Map.of(id, 5L)))),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of());
        assertEquals("disk-full! follower-slow", alarms());
        sketch.broker(2, false, Reach.ANSWERS, Map.of("follower.replication.throttled.rate", "0"));
        sketch.topics.put("t", new Settings(Map.of("follower.replication.throttled.replicas", "10:2,0:21"), Set.of()));
        assertEquals("disk-full! follower-slow", alarms());
        sketch.topics.put("t", new Settings(Map.of("follower.replication.throttled.replicas", "1:2, 0:2"), Set.of()));
        assertEquals("disk-full! replication-throttled", alarms());
    }

    @Test
    void aTopicIsCalledUnknownOnlyIfTheClusterSaidSo() {
        assertEquals("unknown-topic!", Sketch.alarms(sketch.answers().topic("topic t")));
        sketch.gaps.add(new Gap("partitions", "no answer", false));
        assertEquals("not-learned", Sketch.alarms(sketch.answers().topic("topic t")));
        assertEquals(
                3, ExplainCommand.status(Explanation.of("?", sketch.answers().cluster())));
    }

    @Test
    void aQuotaCountsWhileItsCounterRises() {
        sketch.partition("t", 1, ALL, 1, 2, 3);
        Series series = new Series(Series.Kind.THROTTLE_SECONDS, Map.of("quota", "producer_byte_rate", "user", "ann"));
        sketch.after = new Sample(0, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(1, Map.of(series, 4.0)));
        assertEquals("quota-reached", alarms());
        sketch.before = sketch.after;
        assertEquals(List.of(), sketch.answers().cluster());
    }

    @Test
    void aListenerForAnotherNetworkIsSuspectOnlyWhereBrokersDiffer() {
        Map<Address, Reach> probed = new HashMap<>();
        for (int id : ALL) {
            sketch.broker(id, false, Reach.ANSWERS, Map.of("advertised.listeners", "inside://pod" + id + ":1"));
            probed.put(new Address("pod" + id, 1), Reach.UNKNOWN_HOST);
        }
        assertEquals("", Sketch.alarms(sketch.answers().addresses(probed)));
        sketch.broker(3, false, Reach.ANSWERS, Map.of("advertised.listeners", "INSIDE://[::1]:1"));
        assertEquals("listener-wrong", Sketch.alarms(sketch.answers().addresses(probed)));
    }

    @Test
    void aReplicaThatAReassignmentAddsIsNoSlowFollower() {
        TopicPartition id = sketch.partition("t", 1, ALL, 1, 2);
        assertEquals("follower-slow", alarms());
        sketch.quorum = new Quorum.Led(1, List.of(new Quorum.Voter(1, 0)), Map.of(id, List.of(3)));
        assertEquals("reassignment-running", alarms());
        sketch.broker(3, true, Reach.REFUSED, Map.of());
        assertEquals("broker-down! reassignment-blocked", alarms());
    }
}
