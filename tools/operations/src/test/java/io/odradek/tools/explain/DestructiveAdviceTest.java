package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.BrokerReports;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.MissingFact;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.explain.facts.TransactionFacts;
import io.odradek.tools.state.LogDirView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class DestructiveAdviceTest {
    private static final long GIB = 1L << 30;

    private final FactsFixture fixture = new FactsFixture();

    private List<String> advice() {
        return FactsFixture.destructive(fixture.rules().cluster());
    }

    private void directories(Map<Integer, List<LogDirView>> directories) {
        fixture.after = new ClusterSample(0, directories, Map.of(), Map.of(), Map.of(), Map.of());
        fixture.before = fixture.after;
    }

    private static List<LogDirView> disk(boolean failed, long usableBytes, Map<TopicPartition, Long> sizes) {
        return List.of(new LogDirView("/d", failed, false, usableBytes, 100 * GIB, sizes, Map.of()));
    }

    @Test
    void aRuleCannotBuildADestructiveCommandByItself() {
        for (List<String> call : List.of(
                List.of("consumer-groups", "--reset-offsets --to-latest --group ?", "g"),
                List.of("consumer-groups", "--delete --group ?", "g"),
                List.of("leader-election", "--election-type unclean --topic ?", "t"),
                List.of("transactions", "abort --topic ?", "t"),
                List.of("transactions", "forceTerminateTransaction --transactional-id ?", "id"),
                List.of("delete-records", "--offset-json-file ?", "f"),
                List.of("cluster", "unregister --id ?", "1"),
                List.of("storage", "format -c ?", "f"),
                List.of("configs", "--alter --add-config ?", "min.insync.replicas=1"),
                List.of("explain", "--set ?", "retention.ms=1"))) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> FactsFixture.COMMANDS.of(call.get(0), call.get(1), call.get(2)),
                    call::toString);
        }
        assertTrue(FactsFixture.COMMANDS
                .explain("--group ?", "--delete unclean retention.ms")
                .endsWith("'--group=--delete unclean retention.ms'"));
    }

    @Test
    void uncleanElectionNeedsProofThatTheCompleteReplicaIsGone() {
        TopicPartition id = fixture.partition("t", 1, List.of(2, 3));
        List<String> election = List.of("kafka-leader-election.sh --election-type unclean --topic t --partition 0");
        List<LogDirView> holding = disk(false, 50 * GIB, Map.of(id, 5L));
        fixture.broker(2, true, Reachability.REFUSED, Map.of());
        directories(Map.of(3, holding));
        assertEquals(List.of(), advice(), "the broker is only down");
        fixture.broker(2, false, Reachability.ANSWERS, Map.of());
        directories(Map.of(2, disk(true, -1, Map.of()), 3, holding));
        assertEquals(List.of(), advice(), "its directory is only offline");
        directories(Map.of(2, holding, 3, holding));
        assertEquals(List.of(), advice(), "it has the log");
        fixture.after = fixture.after.with(new BrokerReports(
                Map.of(2, FactsFixture.damaged(new DamagedReplica(2, id, DamagedReplica.State.DAMAGED, -1, ""))),
                Set.of(),
                ConsumerActivity.NONE));
        assertEquals(election, advice(), "its log is damaged");
        directories(Map.of(2, disk(false, 50 * GIB, Map.of()), 3, holding));
        assertEquals(election, advice(), "its disk is blank");
        fixture.brokers.remove(2);
        directories(Map.of(3, disk(false, 50 * GIB, Map.of(id, 0L))));
        assertEquals(election, advice(), "it is unregistered, and the other replica is empty");
        fixture.gaps.add(new MissingFact("log directories", "no response", false));
        assertEquals(List.of(), advice(), "the diagnosis is incomplete");
    }

    @Test
    void minIsrIsLoweredOnlyForAnUnregisteredBroker() {
        fixture.partition("t", 2, List.of(1, 3), 1);
        fixture.broker(3, true, Reachability.REFUSED, Map.of());
        assertEquals(List.of(), advice());
        fixture.brokers.remove(3);
        assertEquals(List.of("kafka-explain.sh --topic t --set min.insync.replicas=1"), advice());
    }

    @Test
    void retentionIsLoweredOnlyIfThatTopicFillsTheDisk() {
        TopicPartition id = fixture.partition("t", 1, List.of(1), 1);
        directories(Map.of(1, disk(false, 0, Map.of(id, GIB))));
        assertEquals(List.of(), advice(), "other files fill it");
        directories(Map.of(1, disk(false, GIB, Map.of(id, 80 * GIB))));
        assertEquals(List.of(), advice(), "it is only nearly full");
        directories(Map.of(1, disk(false, 0, Map.of(id, 80 * GIB))));
        assertEquals(List.of("kafka-explain.sh --topic t --set retention.bytes=" + 40 * GIB), advice());
    }

    @Test
    void aTransactionIsAbortedOnlyIfNoCoordinatorHasIt() {
        TopicPartition id = fixture.partition("t", 1, List.of(1), 1);
        fixture.logs = new LogFacts(
                Map.of(),
                Map.of(),
                List.of(
                        new TransactionFacts(id, 1, 10, "slow", 600_000, 900_000),
                        new TransactionFacts(id, 2, 10, null, 0, 0, false, Set.of())));
        assertEquals(List.of(), advice());
        fixture.logs =
                new LogFacts(Map.of(), Map.of(), List.of(new TransactionFacts(id, 2, 10, null, 0, 0, true, Set.of())));
        assertEquals(List.of("kafka-transactions.sh abort --topic t --partition 0 --start-offset 10"), advice());
        String json = Explanation.of("?", fixture.rules().cluster()).json();
        assertTrue(
                json.contains("\"next\":[\"DESTRUCTIVE. Evidence: no transaction coordinator")
                        && json.contains("\"loss\":\"that transaction's records"),
                json);
    }
}
