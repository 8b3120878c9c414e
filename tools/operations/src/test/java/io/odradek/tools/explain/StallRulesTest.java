package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.BrokerReports;
import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.NextRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A group stays at offset 10 of a log that ends at 50 and holds only old records. What else is known decides who is blamed. */
final class StallRulesTest {
    private static final long WINDOW_MS = 7_000;

    private final FactsFixture fixture = new FactsFixture();
    private final TopicPartition partition = fixture.partition("t", 1, List.of(1), 1);
    private final TopicPartition other = fixture.partition("u", 1, List.of(1), 1);
    private final GroupFacts.Member member =
            new GroupFacts.Member("m", "worker", "host", Set.of(partition, other), false);
    private final Map<ConsumerActivity.Fetcher, ConsumerActivity.Fetches> earlierFetches = new HashMap<>();
    private final Map<ConsumerActivity.Fetcher, ConsumerActivity.Fetches> fetches = new HashMap<>();
    private final Map<NextRecord.Position, NextRecord> probes = new HashMap<>();
    private final Map<TopicPartition, Long> due = new HashMap<>();
    private final Map<Integer, BrokerStatus> status = new HashMap<>();
    private final Map<ConsumerActivity.GroupPartition, ConsumerActivity.ShareDelivery> shares = new HashMap<>();
    private GroupFacts.Type type = GroupFacts.Type.CONSUMER;
    private long commitAgeMs = 600_000;
    private long otherOffset = 50;

    private ClusterSample sample(long atMs, Map<ConsumerActivity.Fetcher, ConsumerActivity.Fetches> traced) {
        var ends = Map.of(partition, 50L, other, 50L);
        var group = new GroupFacts(
                "g", type, false, List.of(member), Map.of(partition, 10L, other, otherOffset), false, List.of());
        var activity = new ConsumerActivity(
                Set.of(1, 2, 3),
                traced,
                Map.of(new ConsumerActivity.GroupPartition("g", partition), commitAgeMs),
                shares);
        return new ClusterSample(
                atMs,
                Map.of(),
                ends,
                ends,
                Map.of("g", group),
                Map.of(),
                new BrokerReports(status, Set.of(), activity));
    }

    private DiagnosisRules rules() {
        fixture.before = sample(0, earlierFetches);
        fixture.after = sample(WINDOW_MS, fetches);
        fixture.logs = new LogFacts(Map.of(), Map.of(partition, 50L, other, 50L), List.of(), due, probes, Map.of());
        return fixture.rules();
    }

    private void probe(long offset, NextRecord result) {
        probes.put(new NextRecord.Position(partition, offset), result);
    }

    private void fetches(TopicPartition from, long position, long rereadOffset, long rereads) {
        fetches.put(
                ConsumerActivity.Fetcher.of(member, from),
                new ConsumerActivity.Fetches(position, 100, rereadOffset, rereads));
    }

    /** Checks the cluster-wide question and the group question. */
    private void assertDiagnosis(String clusterAlarms, String groupAlarms, String... destructive) {
        List<Finding> cluster = rules().cluster();
        List<Finding> group = rules().group("g");
        assertEquals(
                List.of(clusterAlarms, groupAlarms), List.of(FactsFixture.alarms(cluster), FactsFixture.alarms(group)));
        assertEquals(List.of(destructive), FactsFixture.destructive(cluster));
        assertEquals(List.of(destructive), FactsFixture.destructive(group));
    }

    private void assertSays(String fragment) {
        String texts = rules().group("g").stream()
                .map(one -> one.cause() + ": " + one.text())
                .collect(Collectors.joining("\n"));
        assertTrue(texts.contains(fragment), texts);
    }

    @Test
    void skippingNeedsBothRetriesAndAnIntactRecord() {
        assertDiagnosis("consumer-stalled!", "consumer-stalled!");
        assertSays("Not checked: whether the next offset holds a readable record");
        fetches(partition, 10, 10, 30);
        assertDiagnosis("poison-message!", "poison-message!");
        probe(10, new NextRecord.Intact(10));
        assertDiagnosis(
                "poison-message!",
                "poison-message!",
                "kafka-consumer-groups.sh --reset-offsets --group g --topic t:0 --to-offset 11 --execute");
        fetches.clear();
        assertDiagnosis("consumer-stalled!", "consumer-stalled!");
        assertSays("Checked: the record at offset 10 of t-0 is due and intact; the consumer sent no fetch");
    }

    @Test
    void theSkippedRecordIsTheFirstAfterACompactionGap() {
        fetches(partition, 14, 14, 30);
        probe(10, new NextRecord.Intact(10));
        probe(14, new NextRecord.Intact(20));
        assertDiagnosis(
                "poison-message!",
                "poison-message!",
                "kafka-consumer-groups.sh --reset-offsets --group g --topic t:0 --to-offset 21 --execute");
        assertSays("offset 14 of t-0");
    }

    @Test
    void retriesThatEndedBeforeTheFirstSampleAreNoEvidence() {
        probe(10, new NextRecord.Intact(10));
        fetches(partition, 40, 10, 30);
        earlierFetches.putAll(fetches);
        assertDiagnosis("", "");
    }

    @Test
    void retriesOnEveryPartitionPointAtADependency() {
        otherOffset = 20;
        probe(10, new NextRecord.Intact(10));
        fetches(partition, 10, 10, 30);
        fetches(other, 20, 20, 30);
        assertDiagnosis("consumer-stalled!", "consumer-stalled!");
    }

    @Test
    void recordsThatAreNotDueAreNoLag() {
        due.put(partition, 10L);
        assertDiagnosis("", "");
        assertSays("Not due yet because of delivery.delay.ms: 40 records");
    }

    @Test
    void markersAndAbortedRecordsAreNoLag() {
        probe(10, new NextRecord.None());
        assertDiagnosis("", "");
    }

    @Test
    void consumerThatFetchesAndCommitsRarelyIsHealthy() {
        fetches(partition, 50, -1, 0);
        assertDiagnosis("", "");
        assertSays("consumer-reading");
    }

    @Test
    void pausedConsumerThatStillCommitsIsHealthy() {
        commitAgeMs = 2_000;
        assertDiagnosis("", "");
        assertSays("consumer-paused");
    }

    @Test
    void consumerWithinItsPollIntervalRaisesNoClusterAlarm() {
        commitAgeMs = 100_000;
        assertDiagnosis("", "consumer-stalled!");
    }

    @Test
    void corruptBatchIsBlamedInsteadOfTheConsumerThatRetriesIt() {
        fetches(partition, 10, 10, 30);
        probe(10, new NextRecord.Unreadable(10, "its leader returns KAFKA_STORAGE_ERROR"));
        assertDiagnosis("corrupt-batch!", "corrupt-batch!");
        probes.clear();
        status.put(
                1,
                FactsFixture.damaged(new DamagedReplica(1, partition, DamagedReplica.State.UNREPAIRED, 8, "a file")));
        assertDiagnosis("corrupt-batch!", "corrupt-batch!");
        assertSays("through no fault of their consumers: g.");
    }

    @Test
    void shareGroupIsJudgedByItsLeadersReports() {
        type = GroupFacts.Type.SHARE;
        var key = new ConsumerActivity.GroupPartition("g", partition);
        shares.put(key, new ConsumerActivity.ShareDelivery(1, 5, 0, 100, 40, false, 0, "", ""));
        assertDiagnosis("", "");
        shares.put(key, new ConsumerActivity.ShareDelivery(1, 5, 100, 100, 0, false, 0, "", ""));
        assertDiagnosis("", "share-locks-exhausted");
        shares.put(key, new ConsumerActivity.ShareDelivery(1, 5, 0, 100, 9, true, 0, "", ""));
        assertDiagnosis("delayed-records-limit", "delayed-records-limit");
        shares.put(
                key, new ConsumerActivity.ShareDelivery(1, 5, 0, 100, 0, false, 100, "dlq.a;b", "it does not exist"));
        assertDiagnosis("dead-letter-blocked!", "dead-letter-blocked!");
        assertTrue(rules().cluster().getFirst().next().getLast().contains("--create --topic 'dlq.a;b'"));
    }
}
