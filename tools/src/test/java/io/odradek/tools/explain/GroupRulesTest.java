package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Group;
import io.odradek.tools.explain.facts.Logs;
import io.odradek.tools.explain.facts.Reach;
import io.odradek.tools.explain.facts.Sample;
import io.odradek.tools.explain.facts.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class GroupRulesTest {
    private final Sketch sketch = new Sketch();
    private final TopicPartition partition = sketch.partition("t", 1, List.of(1), 1);

    private Sample sample(long committed, long stable, long end) {
        var member = new Group.Member("m", "worker", "host", Set.of(partition), false);
        return new Sample(
                0,
                Map.of(),
                Map.of(partition, end),
                Map.of(partition, stable),
                Map.of("g", new Group("g", false, List.of(member), Map.of(partition, committed))),
                Map.of());
    }

    /** What is said of the cluster, and of the group. */
    private List<String> alarms(Sample before, Sample after, long firstRecent, Transaction... open) {
        sketch.before = before;
        sketch.after = after;
        sketch.logs = new Logs(Map.of(partition, 5L), Map.of(partition, firstRecent), List.of(open));
        return List.of(
                Sketch.alarms(sketch.answers().cluster()),
                Sketch.alarms(sketch.answers().group("g")));
    }

    @Test
    void aStandstillIsAProblemOnlyBeforeOldRecords() {
        Sample still = sample(10, 50, 50);
        assertEquals(List.of("poison-message!", "poison-message!"), alarms(still, still, 50));
        assertEquals(List.of("", "no-recent-commit"), alarms(still, still, 10));
    }

    @Test
    void aLastTransactionMarkerIsNoPoison() {
        assertEquals(List.of("", "no-recent-commit"), alarms(sample(49, 50, 50), sample(49, 50, 50), 50));
    }

    @Test
    void aTransactionIsBlamedInsteadOfTheConsumer() {
        Sample held = sample(10, 10, 50);
        assertEquals(
                List.of("", "transaction-open"),
                alarms(held, held, 50, new Transaction(partition, 1, 10, "id", 9_000, 60_000)));
        assertEquals(
                List.of("transaction-hanging!", "transaction-hanging!"),
                alarms(held, held, 50, new Transaction(partition, 1, 10, null, 0, 0)));
    }

    @Test
    void aGroupThatCatchesUpIsNotSlow() {
        assertEquals(List.of("", ""), alarms(sample(10, 50, 50), sample(30, 60, 60), 50));
        assertEquals(List.of("group-slow", "group-slow"), alarms(sample(10, 50, 50), sample(12, 60, 60), 50));
    }

    @Test
    void anOffsetMayLieOnEitherSideOfTheLog() {
        assertEquals(
                "offset-out-of-range!",
                alarms(sample(4, 50, 50), sample(4, 50, 50), 50).getLast());
        assertEquals(
                "offset-out-of-range!",
                alarms(sample(51, 50, 50), sample(51, 50, 50), 50).getLast());
    }

    @Test
    void aGroupWithoutACoordinatorIsNotCalledUnknown() {
        sketch.broker(3, true, Reach.REFUSED, Map.of());
        sketch.partition(Facts.OFFSETS_TOPIC, 1, List.of(3));
        assertEquals(
                "no-coordinator! broker-down! no-leader!",
                Sketch.alarms(sketch.answers().group("g")));
    }

    private static Group.Member member(String id, boolean behind, TopicPartition... assigned) {
        return new Group.Member(id, "worker", "host", Set.of(assigned), behind);
    }

    /** The log ends at 50. */
    private Sample of(boolean rebalancing, Map<TopicPartition, Long> committed, Group.Member... members) {
        var ends = Map.of(partition, 50L);
        return new Sample(
                0,
                Map.of(),
                ends,
                ends,
                Map.of("g", new Group("g", rebalancing, List.of(members), committed)),
                Map.of());
    }

    @Test
    void aRebalanceIsStuckOnlyWhileNothingChanges() {
        var read = Map.of(partition, 50L);
        Sample holding = of(true, read, member("a", true, partition), member("b", false));
        assertEquals(List.of("rebalance-stuck!", "rebalance-stuck!"), alarms(holding, holding, 50));
        Sample others = of(true, read, member("a", true, partition), member("c", false));
        assertEquals(List.of("members-changing", "members-changing"), alarms(holding, others, 50));
        Sample givenUp = of(true, read, member("a", false), member("b", false));
        assertEquals(List.of("", ""), alarms(holding, givenUp, 50));
    }

    @Test
    void aBlockedMemberThatHearsOfARebalanceBetweenTheSamplesHoldsItUp() {
        var unread = Map.of(partition, 10L);
        var other = new TopicPartition("other", 0);
        Sample untold = of(true, unread, member("a", true, partition, other), member("b", false));
        Sample told = of(true, unread, member("a", true, partition), member("b", false));
        assertEquals(List.of("rebalance-stuck!", "rebalance-stuck!"), alarms(untold, told, 50));
    }

    @Test
    void aReaderThatHasJustBegunIsNotToldToSkipARecord() {
        assertEquals(
                List.of("members-changing", "members-changing"),
                alarms(of(true, Map.of(partition, 10L), member("m", false)), sample(10, 50, 50), 50));
    }

    @Test
    void aPartitionThatNoMemberHasMattersWhileItHasUnreadRecords() {
        Group.Member elsewhere = member("m", false, new TopicPartition("other", 0));
        Sample behind = of(false, Map.of(partition, 10L), elsewhere);
        assertEquals(List.of("", "partitions-unassigned"), alarms(behind, behind, 50));
        Sample done = of(false, Map.of(partition, 50L), elsewhere);
        assertEquals(List.of("", ""), alarms(done, done, 50));
    }

    @Test
    void aGroupHasNeverCommittedUntilItDoes() {
        Sample silent = of(false, Map.of(), member("m", false, partition));
        assertEquals(List.of("", "never-committed"), alarms(silent, silent, 50));
        assertEquals(List.of("", ""), alarms(silent, sample(10, 50, 50), 50));
    }
}
