package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.explain.facts.TransactionFacts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class GroupRulesTest {
    private final FactsFixture fixture = new FactsFixture();
    private final TopicPartition partition = fixture.partition("t", 1, List.of(1), 1);

    private ClusterSample sample(long committed, long stable, long end) {
        var member = new GroupFacts.Member("m", "worker", "host", Set.of(partition), false);
        return new ClusterSample(
                0,
                Map.of(),
                Map.of(partition, end),
                Map.of(partition, stable),
                Map.of("g", new GroupFacts("g", false, List.of(member), Map.of(partition, committed))),
                Map.of());
    }

    /** The findings for the cluster-wide question and for the group question. */
    private List<String> alarms(ClusterSample before, ClusterSample after, long firstRecent, TransactionFacts... open) {
        fixture.before = before;
        fixture.after = after;
        fixture.logs = new LogFacts(Map.of(partition, 5L), Map.of(partition, firstRecent), List.of(open));
        return List.of(
                FactsFixture.alarms(fixture.rules().cluster()),
                FactsFixture.alarms(fixture.rules().group("g")));
    }

    @Test
    void stallIsAProblemOnlyWithOldUnreadRecords() {
        ClusterSample unchanged = sample(10, 50, 50);
        assertEquals(List.of("consumer-stalled!", "consumer-stalled!"), alarms(unchanged, unchanged, 50));
        assertEquals(List.of("", "no-recent-commit"), alarms(unchanged, unchanged, 10));
    }

    @Test
    void trailingTransactionMarkerIsNotAPoisonMessage() {
        assertEquals(List.of("", "no-recent-commit"), alarms(sample(49, 50, 50), sample(49, 50, 50), 50));
    }

    @Test
    void aTransactionIsBlamedInsteadOfTheConsumer() {
        ClusterSample held = sample(10, 10, 50);
        assertEquals(
                List.of("", "transaction-open"),
                alarms(held, held, 50, new TransactionFacts(partition, 1, 10, "id", 9_000, 60_000)));
        assertEquals(
                List.of("transaction-hanging!", "transaction-hanging!"),
                alarms(held, held, 50, new TransactionFacts(partition, 1, 10, null, 0, 0)));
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
                alarms(sample(3, 50, 50), sample(3, 50, 50), 50).getLast());
        assertEquals(
                "offset-out-of-range!",
                alarms(sample(51, 50, 50), sample(51, 50, 50), 50).getLast());
    }

    @Test
    void aGroupWithoutACoordinatorIsNotCalledUnknown() {
        fixture.broker(3, true, Reachability.REFUSED, Map.of());
        fixture.partition(ReservedTopics.GROUPS, 1, List.of(3));
        assertEquals(
                "no-coordinator! broker-down! no-leader!",
                FactsFixture.alarms(fixture.rules().group("g")));
    }

    private static GroupFacts.Member member(String id, boolean behind, TopicPartition... assigned) {
        return new GroupFacts.Member(id, "worker", "host", Set.of(assigned), behind);
    }

    /** The log ends at 50. */
    private ClusterSample of(boolean rebalancing, Map<TopicPartition, Long> committed, GroupFacts.Member... members) {
        var ends = Map.of(partition, 50L);
        return new ClusterSample(
                0,
                Map.of(),
                ends,
                ends,
                Map.of("g", new GroupFacts("g", rebalancing, List.of(members), committed)),
                Map.of());
    }

    @Test
    void aRebalanceIsStuckOnlyWhileNothingChanges() {
        var read = Map.of(partition, 50L);
        ClusterSample holding = of(true, read, member("a", true, partition), member("b", false));
        assertEquals(List.of("rebalance-stuck!", "rebalance-stuck!"), alarms(holding, holding, 50));
        ClusterSample others = of(true, read, member("a", true, partition), member("c", false));
        assertEquals(List.of("members-changing", "members-changing"), alarms(holding, others, 50));
        ClusterSample revoked = of(true, read, member("a", false), member("b", false));
        assertEquals(List.of("", ""), alarms(holding, revoked, 50));
    }

    @Test
    void blockedMemberNotifiedBetweenTheSamplesStillBlocksTheRebalance() {
        var unread = Map.of(partition, 10L);
        var other = new TopicPartition("other", 0);
        ClusterSample beforeNotice = of(true, unread, member("a", true, partition, other), member("b", false));
        ClusterSample afterNotice = of(true, unread, member("a", true, partition), member("b", false));
        assertEquals(List.of("rebalance-stuck!", "rebalance-stuck!"), alarms(beforeNotice, afterNotice, 50));
    }

    @Test
    void newlyAssignedConsumerIsNotAdvisedToSkipARecord() {
        assertEquals(
                List.of("members-changing", "members-changing"),
                alarms(of(true, Map.of(partition, 10L), member("m", false)), sample(10, 50, 50), 50));
    }

    @Test
    void aPartitionThatNoMemberHasMattersWhileItHasUnreadRecords() {
        GroupFacts.Member elsewhere = member("m", false, new TopicPartition("other", 0));
        ClusterSample behind = of(false, Map.of(partition, 10L), elsewhere);
        assertEquals(List.of("", "partitions-unassigned"), alarms(behind, behind, 50));
        ClusterSample done = of(false, Map.of(partition, 50L), elsewhere);
        assertEquals(List.of("", ""), alarms(done, done, 50));
    }

    @Test
    void aGroupHasNeverCommittedUntilItDoes() {
        ClusterSample silent = of(false, Map.of(), member("m", false, partition));
        assertEquals(List.of("", "never-committed"), alarms(silent, silent, 50));
        assertEquals(List.of("", ""), alarms(silent, sample(10, 50, 50), 50));
    }
}
