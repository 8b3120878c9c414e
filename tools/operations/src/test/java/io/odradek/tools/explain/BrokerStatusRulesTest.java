package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.BrokerReports;
import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.BrokerStatus.Demotion;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.facts.FutureTimestamp;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.state.ConfigView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The findings that come from the brokers' own reports, and from timestamps. */
final class BrokerStatusRulesTest {
    private static final BrokerStatus HEALTHY = FactsFixture.damaged();

    private final FactsFixture fixture = new FactsFixture();
    private final TopicPartition partition = fixture.partition("t", 1, List.of(1, 2), 1, 2);

    private String alarms(BrokerStatus before, BrokerStatus after) {
        fixture.before = ClusterSample.NONE.with(
                new BrokerReports(Map.of(1, HEALTHY, 2, before), Set.of(), ConsumerActivity.NONE));
        fixture.after = ClusterSample.NONE.with(
                new BrokerReports(Map.of(1, HEALTHY, 2, after), Set.of(), ConsumerActivity.NONE));
        assertEquals(List.of(), FactsFixture.destructive(fixture.rules().cluster()));
        return FactsFixture.alarms(fixture.rules().cluster());
    }

    @Test
    void aSymptomCountsOnlyIfBothSamplesShowIt() {
        Map.of(
                        "broker-isolated!", FactsFixture.status(false, Demotion.NOT_DEMOTED, 1, Set.of()),
                        "disk-slow", FactsFixture.status(true, Demotion.NOT_DEMOTED, 900, Set.of()),
                        "disk-slow!", FactsFixture.status(true, Demotion.NOT_DEMOTED, 20_000, Set.of()),
                        "link-broken", FactsFixture.status(true, Demotion.NOT_DEMOTED, 1, Set.of(1)),
                        "coordinator-failed!",
                                new BrokerStatus(
                                        true,
                                        Demotion.NOT_DEMOTED,
                                        1,
                                        Set.of(),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        List.of("__consumer_offsets"),
                                        null,
                                        Map.of(),
                                        List.of()),
                        "schema-registry-loading", registry(false, "", 0, 0, 0),
                        "schema-registry-unavailable!", registry(true, "_schemas has 3 partitions", 0, 0, 0))
                .forEach((expected, status) -> {
                    assertEquals("", alarms(HEALTHY, status));
                    assertEquals(expected, alarms(status, status));
                });
    }

    @Test
    void theContentsOfASchemaRegistryAreChecked() {
        assertEquals("", alarms(HEALTHY, registry(true, "", 0, 0, 800)));
        assertEquals("schema-records-skipped", alarms(HEALTHY, registry(true, "", 2, 0, 0)));
        assertEquals("schema-ids-ambiguous", alarms(HEALTHY, registry(true, "", 0, 1, 0)));
        assertEquals("limit-reached", alarms(HEALTHY, registry(true, "", 0, 0, 950)));
    }

    private static BrokerStatus registry(boolean loaded, String problem, long skipped, long ambiguous, long used) {
        var registry = new BrokerStatus.SchemaRegistry(loaded, problem, skipped, ambiguous, used, 1000);
        return new BrokerStatus(
                true,
                Demotion.NOT_DEMOTED,
                1,
                Set.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                registry,
                Map.of(),
                List.of());
    }

    @Test
    void consumersThatReadMuchAndMostlyFromOtherRacksAreReported() {
        for (int id = 1; id <= 3; id++) {
            fixture.broker(id, false, Reachability.ANSWERS, Map.of("broker.rack", "r" + id));
        }
        // The samples are 1 ms apart.
        BrokerStatus before = fetched(Map.of("r1", 1_000_000L));
        assertEquals("", alarms(before, fetched(Map.of("r1", 1_001_000L, "unknown", 9_000L))));
        assertEquals("", alarms(before, fetched(Map.of("r1", 1_002_000L, "r2", 2_000L))));
        assertEquals("cross-rack-reads", alarms(before, fetched(Map.of("r1", 1_002_000L, "r2", 1_000L, "r3", 1_000L))));
        assertTrue(fixture.rules().cluster().getFirst().text().matches("Consumers in racks r1.* r3 read .* 75 %.*"));
    }

    private static BrokerStatus fetched(Map<String, Long> bytes) {
        return new BrokerStatus(
                true,
                Demotion.NOT_DEMOTED,
                1,
                Set.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                bytes,
                List.of());
    }

    @Test
    void withoutAQuorumNoBrokerIsCalledIsolated() {
        fixture.quorum = new QuorumFacts.Unresponsive();
        BrokerStatus alone = FactsFixture.status(false, Demotion.NOT_DEMOTED, 1, Set.of());
        assertEquals("quorum-lost!", alarms(alone, alone));
    }

    @Test
    void damageIsAProblemEvenWhileEveryReplicaIsInSync() {
        Map.of(
                        DamagedReplica.State.REPAIRING, "corrupt-batch!",
                        DamagedReplica.State.UNREPAIRED, "corrupt-batch!",
                        DamagedReplica.State.DAMAGED, "replica-damaged!",
                        DamagedReplica.State.DIVERGED, "replica-diverged!")
                .forEach((state, expected) -> assertEquals(
                        expected,
                        alarms(HEALTHY, FactsFixture.damaged(new DamagedReplica(2, partition, state, 5, "")))));
    }

    @Test
    void aLossIsReportedForAnHour() {
        assertEquals("records-lost", alarms(HEALTHY, lost(3_000_000)));
        assertEquals("", alarms(HEALTHY, lost(4_000_000)));
    }

    @Test
    void aPossibleLossIsReportedToo() {
        assertEquals("records-lost", alarms(HEALTHY, incident(BrokerStatus.Incident.Kind.POSSIBLY_LOST, 0)));
    }

    private BrokerStatus lost(long ageMs) {
        return incident(BrokerStatus.Incident.Kind.LOST, ageMs);
    }

    private BrokerStatus incident(BrokerStatus.Incident.Kind kind, long ageMs) {
        var incident = new BrokerStatus.Incident(2, partition, kind, ageMs, "offsets 5 to 9 are missing");
        return new BrokerStatus(
                true,
                Demotion.NOT_DEMOTED,
                1,
                Set.of(),
                List.of(),
                List.of(incident),
                List.of(),
                List.of(),
                null,
                Map.of(),
                List.of());
    }

    @Test
    void aFutureTimestampMattersOnlyWhereItProlongsRetention() {
        fixture.logs = new LogFacts(
                Map.of(),
                Map.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(partition, new FutureTimestamp(7, 3_000_000)));
        assertEquals("future-timestamp", withRetention("delete", 60_000));
        assertTrue(fixture.rules().cluster().getFirst().text().contains("offset 7, and reach 50 min ahead"));
        assertEquals("", withRetention("delete", 604_800_000));
        assertEquals("", withRetention("delete", -1));
        assertEquals("", withRetention("compact", 60_000));
    }

    private String withRetention(String policy, long ms) {
        fixture.topics.put("t", new ConfigView(Map.of("cleanup.policy", policy, "retention.ms", "" + ms), Set.of()));
        return alarms(HEALTHY, HEALTHY);
    }
}
