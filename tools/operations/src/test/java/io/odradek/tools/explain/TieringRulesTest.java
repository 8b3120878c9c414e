package io.odradek.tools.explain;

import static io.odradek.tools.explain.FactsFixture.alarms;
import static io.odradek.tools.explain.FactsFixture.destructive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.BrokerReports;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.tools.explain.facts.ProposedConfigChange;
import io.odradek.tools.explain.facts.TieredReplica;
import io.odradek.tools.explain.facts.TieringFacts;
import io.odradek.tools.explain.facts.TieringProblem;
import io.odradek.tools.explain.facts.TieringProblem.Kind;
import io.odradek.tools.explain.facts.TieringStatus;
import io.odradek.tools.explain.facts.TransactionFacts;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.LogDirView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Broker 1 leads a partition with offsets 0 to 999. Those below 800 are only in the store, and 900 is the next to upload. */
final class TieringRulesTest {
    private static final long MIB = 1 << 20;
    private static final long WINDOW_MS = 7_000;

    private final FactsFixture fixture = new FactsFixture();
    private final TopicPartition partition = fixture.partition("t", 1, List.of(1), 1);
    private final GroupFacts.Member member = new GroupFacts.Member("m", "worker", "host", Set.of(partition), false);
    private final List<TieringProblem> problems = new ArrayList<>();
    private final Map<Integer, String> rejections = new HashMap<>();
    private final Map<String, GroupFacts> groups = new HashMap<>();
    private final Map<ConsumerActivity.Fetcher, ConsumerActivity.Fetches> fetches = new HashMap<>();
    private final Map<NextRecord.Position, NextRecord> probes = new HashMap<>();
    private final List<TransactionFacts> transactions = new ArrayList<>();
    private TieredReplica.Mode mode = TieredReplica.Mode.TIERED;
    private String location = "s3://bucket";
    private long copyRate = Long.MAX_VALUE;
    private long backupAgeMs = 300_000;
    private long usableBytes = 50_000 * MIB;

    TieringRulesTest() {
        fixture.topics.put(
                "t",
                new ConfigView(
                        Map.of(
                                "remote.storage.enable", "true",
                                "cleanup.policy", "delete",
                                "local.retention.bytes", "-2"),
                        Set.of()));
    }

    private TieringStatus status(int broker, long youngerThanMs) {
        return new TieringStatus(
                broker,
                location,
                !rejections.containsKey(broker),
                rejections.getOrDefault(broker, ""),
                16 * MIB,
                copyRate,
                600_000,
                backupAgeMs,
                problems.stream()
                        .filter(one -> one.broker() == broker && one.ageMs() >= youngerThanMs)
                        .toList(),
                broker == 1 ? Map.of("t", new TieringStatus.Led(1, 900 * MIB)) : Map.of());
    }

    private ClusterSample sample(long atMs) {
        long agoMs = WINDOW_MS - atMs;
        var tiering = TieringFacts.of(
                Map.of(1, status(1, agoMs), 2, status(2, agoMs), 3, status(3, agoMs)),
                List.of(new TieredReplica(1, partition, true, mode, 0, 800, 900, 900 * MIB, 100 * MIB, false, 225)));
        var disk = new LogDirView(
                "/data", false, false, usableBytes, usableBytes + 300 * MIB, Map.of(partition, 200 * MIB), Map.of());
        var activity = new ConsumerActivity(Set.of(1, 2, 3), agoMs == 0 ? fetches : Map.of(), Map.of(), Map.of());
        var ends = Map.of(partition, 1000L);
        return new ClusterSample(
                atMs,
                Map.of(1, List.of(disk)),
                ends,
                ends,
                groups,
                Map.of(),
                new BrokerReports(Map.of(), Set.of(), activity, tiering));
    }

    private DiagnosisRules rules() {
        fixture.before = sample(0);
        fixture.after = sample(WINDOW_MS);
        fixture.logs = new LogFacts(
                Map.of(),
                groups.isEmpty() ? Map.of() : Map.of(partition, 1000L),
                transactions,
                Map.of(),
                probes,
                Map.of());
        return fixture.rules();
    }

    private void problem(int broker, Kind kind, @Nullable TopicPartition where, long ageMs) {
        problems.add(new TieringProblem(broker, kind, where, "Summary of " + kind, "the reason", ageMs));
    }

    private void groupAt(long offset) {
        groups.put(
                "g",
                new GroupFacts(
                        "g",
                        GroupFacts.Type.CONSUMER,
                        false,
                        List.of(member),
                        Map.of(partition, offset),
                        false,
                        List.of()));
    }

    private static void assertMentions(List<Finding> findings, String text) {
        assertTrue(findings.stream().anyMatch(one -> one.text().contains(text)), findings::toString);
    }

    private List<Finding> set(Map<String, String> values) {
        var keys = values.keySet().stream()
                .collect(Collectors.toMap(key -> key, _ -> new ProposedConfigChange.KeyInfo("", false, false, "")));
        return rules().config(new ProposedConfigChange(
                new ConfigResource(ConfigResource.Type.TOPIC, "t"), values, keys, true, null));
    }

    @Test
    void aFailedRequestIsNoAlarmUntilItLasts() {
        problem(1, Kind.UPLOAD_FAILED, partition, 500);
        problem(1, Kind.STORE_UNAVAILABLE, null, 100);
        assertEquals("", alarms(rules().cluster()));
        assertMentions(rules().topic("topic t"), "its local part at 800; the next offset to upload is 900");
    }

    @Test
    void anOutageIsOneFindingForAllItsEffects() {
        backupAgeMs = 7_200_000;
        for (int broker = 1; broker <= 3; broker++) {
            problem(broker, Kind.STORE_UNAVAILABLE, null, 60_000);
            problem(broker, Kind.BACKUP_FAILED, null, 60_000);
            for (int i = 0; i < 50; i++) {
                problem(broker, Kind.UPLOAD_FAILED, new TopicPartition("t", i), 60_000);
                problem(broker, Kind.READ_FAILED, new TopicPartition("t", i), 60_000);
            }
        }
        assertEquals("store-unreachable!", alarms(rules().cluster()));
        assertMentions(rules().cluster(), "brokers 1, 2, 3");
    }

    @Test
    void whatAnAuditHasFoundIsNamedOnceAndAHeldBackupIsAWarning() {
        problem(1, Kind.BACKUP_HELD, null, 60_000);
        assertEquals("backup-held", alarms(rules().cluster()));
        problems.clear();
        problem(1, Kind.RECORDS_LOST, partition, 0);
        assertEquals("remote-records-lost!", alarms(rules().cluster()));
        problem(1, Kind.OBJECT_MISSING, partition, 0);
        assertEquals("object-missing!", alarms(rules().cluster()));
    }

    @Test
    void compactedTopicsThatTheBackupsLackAreNamed() {
        for (String name : List.of("connect-offsets", "_schemas", "__consumer_offsets")) {
            fixture.topics.put(name, new ConfigView(Map.of("cleanup.policy", "compact"), Set.of()));
        }
        fixture.topics.put(
                "table",
                new ConfigView(Map.of("cleanup.policy", "compact", "remote.storage.enable", "true"), Set.of()));
        assertEquals("backup-lacks-state", alarms(rules().cluster()));
        assertMentions(rules().cluster(), "topics connect-offsets, because");
    }

    @Test
    void aMissingMarkerIsAWrongBucketOrAnUnsharedDirectory() {
        rejections.put(2, "it lacks the marker");
        problem(1, Kind.REPLICA_UNVERIFIED, partition, 60_000);
        assertEquals("store-misconfigured!", alarms(rules().cluster()));
        location = "/data/.tiered-storage";
        assertEquals("store-not-shared!", alarms(rules().cluster()));
    }

    @Test
    void aConsumerIsNotBlamedForRemoteRecordsThatCannotBeRead() {
        groupAt(10);
        fetches.put(ConsumerActivity.Fetcher.of(member, partition), new ConsumerActivity.Fetches(10, 100, 10, 9));
        probes.put(new NextRecord.Position(partition, 10), new NextRecord.Intact(10));
        assertEquals("poison-message!", alarms(rules().group("g")));

        problem(1, Kind.OBJECT_CORRUPT, partition, 0);
        assertEquals("object-corrupt!", alarms(rules().group("g")));
        assertMentions(rules().cluster(), "through no fault of their consumers: g.");
        assertEquals(List.of(), destructive(rules().cluster()));

        problems.clear();
        probes.put(new NextRecord.Position(partition, 10), new NextRecord.Unreadable(10, "KAFKA_STORAGE_ERROR"));
        assertEquals("remote-read-failed!", alarms(rules().group("g")));
        problem(1, Kind.READ_FAILED, partition, 0);
        assertEquals("remote-read-failed!", alarms(rules().group("g")));
    }

    @Test
    void aConsumerOfLocalRecordsIsStillDiagnosedDuringAnOutage() {
        groupAt(850);
        problem(1, Kind.STORE_UNAVAILABLE, null, 60_000);
        assertEquals("store-unreachable! consumer-stalled!", alarms(rules().group("g")));
    }

    @Test
    void aFullDiskNamesWhatHoldsBackUploadsAndNeverSuggestsDeleting() {
        usableBytes = 0;
        assertEquals(List.of(), destructive(rules().cluster()));
        copyRate = MIB;
        assertEquals("upload-throttled disk-full!", alarms(rules().cluster()));
        assertMentions(rules().cluster(), "cannot free: remote.log.manager.copy.max.bytes.per.second");
        transactions.add(new TransactionFacts(partition, 7, 900, "billing", 120_000, 900_000));
        assertEquals("upload-blocked disk-full! transaction-open", alarms(rules().cluster()));
        assertMentions(rules().cluster(), "cannot free: an open transaction");
        assertEquals(List.of(), destructive(rules().cluster()));
    }

    @Test
    void aStaleBackupAndARecallAreWarnings() {
        backupAgeMs = 1_300_000;
        mode = TieredReplica.Mode.RECALLING;
        assertEquals("backup-stale recall-running", alarms(rules().cluster()));
        assertMentions(rules().cluster(), "about 225.0 MiB of 900.0 MiB");
    }

    @Test
    void retentionCoversBothTiersAndLocalRetentionLosesNothing() {
        List<Finding> whole = set(Map.of("retention.bytes", "" + 300 * MIB));
        assertMentions(whole, "Up to 700.0 MiB");
        assertEquals(1, destructive(whole).size());
        List<Finding> local = set(Map.of("local.retention.bytes", "" + 50 * MIB));
        assertMentions(local, "Up to 150.0 MiB");
        assertEquals("", alarms(local));
        assertEquals(List.of(), destructive(local));
    }

    @Test
    void switchingOffIsDestructiveOnlyWithDeleteOnDisable() {
        var off = Map.of("remote.storage.enable", "false");
        assertEquals("would-recall", alarms(set(off)));
        assertEquals(List.of(), destructive(set(off)));
        usableBytes = 900 * MIB;
        assertEquals("would-fill-disk!", alarms(set(off)));

        groupAt(10);
        List<Finding> deleting = set(Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "TRUE"));
        assertTrue(alarms(deleting).contains("would-delete-remote!"), deleting::toString);
        assertMentions(deleting, "Up to 800 records (about 800.0 MiB)");
        groups.clear();
        var arm = Map.of("remote.log.delete.on.disable", "true");
        assertEquals("may-delete-remote", alarms(set(arm)));
        assertEquals(1, destructive(set(arm)).size());

        fixture.topics.put("t", new ConfigView(off, Set.of()));
        mode = TieredReplica.Mode.RECALLING;
        assertEquals("would-delete-remote", alarms(set(arm)));
        assertEquals(1, destructive(set(arm)).size());
    }

    /** The leader is idle, and has not noticed the outage. */
    @Test
    void aLowerLocalRetentionIsNotAdvisedWhileTheStoreIsDown() {
        usableBytes = 0;
        Map<String, String> whole = Map.of("retention.bytes", "" + 300 * MIB);
        assertTrue(rules().cluster().toString().contains("A lower local.retention"));
        assertMentions(set(whole), "lower local.retention");

        problem(2, Kind.STORE_UNAVAILABLE, null, 60_000);
        assertFalse(rules().cluster().toString().contains("local.retention"));
        assertFalse(set(whole).toString().contains("local.retention"));
        assertTrue(alarms(set(Map.of("local.retention.bytes", "" + 50 * MIB))).contains("would-depend-on-store"));
    }

    @Test
    void theBackupIsNamedBeforeAnUncleanElection() {
        fixture.partition("lost", 1, List.of(9, 1));
        Supplier<String> steps = () -> rules().cluster().stream()
                .filter(one -> one.cause().equals("no-leader"))
                .findFirst()
                .orElseThrow()
                .next()
                .getFirst();
        assertTrue(steps.get().contains("a backup in s3://bucket that is 5 min old"), steps);
        backupAgeMs = -1;
        assertFalse(steps.get().contains("backup"), steps);
    }
}
