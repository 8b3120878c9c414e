package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.image.secret.SecretRecords;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateAclsResponse;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteAclsResponse;
import io.odradek.wire.message.DeleteGroupsRequest;
import io.odradek.wire.message.DeleteGroupsResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that other mirrors have had, and sources that a mirror must not follow. */
@VirtualTime
final class MirrorScenariosTest {
    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";
    private static final byte ACL_TOPIC = 2;
    private static final byte ACL_GROUP = 3;
    private static final byte ACL_CLUSTER = 4;

    private final SplittableRandom random = new SplittableRandom(1);
    private boolean sourceHasOwnApis = true;
    private final FaultFreeWorld world = new FaultFreeWorld(random, _ -> {}, new BugHooks() {
        @Override
        public Response onPeerResponse(int host, Response response) {
            return response instanceof ApiVersionsResponse versions && !sourceHasOwnApis
                    ? asKafka21(versions)
                    : response;
        }
    });
    private final Map<String, String> secured = Map.of(
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found",
            "true");
    private final MirrorSite source = new MirrorSite(world, random.split(), 0, secured);
    private final MirrorSite copy = new MirrorSite(world, random.split(), 1, secured);
    private final MirrorFaults faults = new MirrorFaults(world, random.split(), source, copy);

    private static Response asKafka21(ApiVersionsResponse versions) {
        Map<ApiKey, Integer> highest = Map.of(
                ApiKey.API_VERSIONS,
                2,
                ApiKey.FETCH,
                10,
                ApiKey.METADATA,
                7,
                ApiKey.LIST_OFFSETS,
                4,
                ApiKey.OFFSET_FETCH,
                5,
                ApiKey.LIST_GROUPS,
                2,
                ApiKey.DESCRIBE_CONFIGS,
                2,
                ApiKey.DESCRIBE_ACLS,
                1);
        return versions.withApiKeys(highest.entrySet().stream()
                .map(api -> new ApiVersionsResponse.ApiVersion(
                        api.getKey().id(), (short) 0, api.getValue().shortValue()))
                .toList());
    }

    @BeforeEach
    void createTopicAndMirror() {
        source.awaitInSync();
        copy.awaitInSync();
        source.createTopic(TOPIC, 1, Map.of());
        copy.createMirror(source, Map.of());
    }

    private void write(int batches) {
        for (int i = 0; i < batches; i++) {
            var _ = source.produce(TOPIC, 0, source.batch(10, "key", "value"));
        }
    }

    private void start() {
        copy.alter(MirrorAction.START, ".*", false);
        copy.awaitCopy(source, TOPIC);
    }

    private void stop(boolean force) {
        // These scenarios go on to write at the source.
        copy.stop(".*", options -> options.force(force).fence("NONE"));
        copy.awaitState(".*", MirrorState.STOPPED);
    }

    private void await(long expected, LongSupplier actual) {
        copy.await(() -> actual.getAsLong() == expected
                ? ""
                : "expected %d, but found %d: %s".formatted(expected, actual.getAsLong(), copy.describe()));
    }

    private String failure() {
        copy.awaitState(TOPIC, MirrorState.FAILED);
        return copy.describe(TOPIC).partitions().getFirst().message();
    }

    private static void assertContains(String expected, String actual) {
        assertTrue(actual.contains(expected), actual);
    }

    private void restart(SimHost host, Runnable meanwhile) {
        host.kill();
        copy.run(1_000);
        meanwhile.run();
        host.start();
        copy.awaitInSync();
    }

    @Test
    void onlyItsMirrorChangesAMirrorTopic() {
        write(1);
        start();
        var refused = copy.produce(TOPIC, 0, copy.batch(1, null, "own"), ErrorCode.POLICY_VIOLATION);
        assertContains("read-only, because mirror 'dr'", String.valueOf(refused.errorMessage()));
        assertEquals(ErrorCode.POLICY_VIOLATION, copy.deleteRecords(TOPIC, 0, 5, ErrorCode.POLICY_VIOLATION));
        assertEquals(ErrorCode.POLICY_VIOLATION, copy.growTopic(TOPIC, 2, ErrorCode.POLICY_VIOLATION));
        assertEquals(ErrorCode.POLICY_VIOLATION, copy.deleteTopic(TOPIC, ErrorCode.POLICY_VIOLATION));
        assertContains("stop them first", copy.attempt(MirrorAction.DELETE, "", false));

        stop(false);
        assertEquals(10, copy.produce(TOPIC, 0, copy.batch(1, null, "own")).baseOffset());
        assertContains("With --force", copy.attempt(MirrorAction.START, ".*", false));
        copy.alter(MirrorAction.DELETE, "", false);
        MirrorImage left = copy.image().mirrors();
        assertEquals(new MirrorImage(left.mirrors(), left.secrets(), left.acls(), left.topics()), MirrorImage.EMPTY);
    }

    @Test
    void aLeaderThatMissedTheStopSendsClientsElsewhere() {
        start();
        SimHost deposed = copy.leaderHost(TOPIC);
        faults.isolate(copy, deposed);
        copy.run(5_000);
        stop(true);
        var refused = copy.produce(deposed::id, TOPIC, 0, copy.batch(1, null, "own"), ErrorCode.values());
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(), refused.errorCode());
        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER, copy.deleteRecords(deposed::id, TOPIC, 0, 0, ErrorCode.values()));
    }

    @Test
    void newTopicsPartitionsAndConfigsFollowUntilTheStop() {
        start();
        source.createTopic(
                "later",
                2,
                Map.of(
                        "retention.ms",
                        "5000",
                        "min.insync.replicas",
                        "1",
                        "min.insync.racks.fallback",
                        "true",
                        "leaders.preference",
                        "none"));
        var _ = source.growTopic(TOPIC, 3);
        source.configure(TOPIC, "max.message.bytes", "5000");
        var _ = source.produce(TOPIC, 2, source.batch(3, null, "value"));
        copy.awaitCopy(source, TOPIC);
        copy.awaitCopy(source, "later");
        copy.run(1_500);
        assertEquals(Map.of("retention.ms", "5000"), copy.image().configsOf(ConfigResource.topic("later")));
        assertEquals(Map.of("max.message.bytes", "5000"), copy.image().configsOf(ConfigResource.topic(TOPIC)));

        source.configure(TOPIC, "max.message.bytes", null);
        stop(false);
        source.createTopic("last", 1, Map.of());
        copy.run(3_000);
        assertEquals(Map.of(), copy.image().configsOf(ConfigResource.topic(TOPIC)));
        assertEquals(0, copy.partitions("last"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void theLogStartFollowsIntoABatchOfAnIdlePartitionAndNoFurther(String cuts) {
        source.configure(TOPIC, "retention.ms", "-1");
        copy.configureMirror(MirrorAction.ALTER, Map.of("topic.configs.exclude", "retention.ms", "cuts.enable", cuts));
        write(3);
        start();
        copy.configure(TOPIC, "retention.ms", "1");
        var _ = source.deleteRecords(TOPIC, 0, 15);
        await(15, () -> copy.offset(TOPIC, 0, -2));
        restart(copy.leaderHost(TOPIC), () -> {});
        copy.run(35_000);
        assertEquals(15, copy.offset(TOPIC, 0, -2));
    }

    @ParameterizedTest
    @ValueSource(longs = {25, 30})
    void aCopyBeginsAtTheSourcesLogStartEvenIfThatIsItsEnd(long start) {
        write(3);
        var _ = source.deleteRecords(TOPIC, 0, start);
        start();
        await(start, () -> copy.offset(TOPIC, 0, -2));
        write(1);
        copy.awaitCopy(source, TOPIC);
        assertEquals(
                source.read(TOPIC, 0).stream().map(MirrorSite.Batch::identity).toList(),
                copy.read(TOPIC, 0).stream().map(MirrorSite.Batch::identity).toList());
    }

    @Test
    void aGapFailsThePartitionUntilItIsAccepted() {
        write(1);
        start();
        faults.separate(true);
        copy.run(11_000);
        write(2);
        var _ = source.deleteRecords(TOPIC, 0, 20);
        faults.separate(false);
        assertContains("deleted the offsets 10 to 19", failure());
        assertEquals(0, copy.offset(TOPIC, 0, -2));

        copy.alter(MirrorAction.RECOVER, ".*", false);
        copy.awaitCopy(source, TOPIC);
        await(20, () -> copy.offset(TOPIC, 0, -2));
    }

    /** Kafka 2.1 has no topic ids. */
    @ParameterizedTest
    @CsvSource({
        "true, 3, created again at the source",
        "false, 3, another record at offset 19",
        "false, 1, ends at offset 10"
    })
    void aSourceTopicThatWasCreatedAgainFailsThePartition(boolean topicIds, int batches, String message) {
        sourceHasOwnApis = topicIds;
        copy.configureMirror(MirrorAction.ALTER, Map.of("client.id", "reconnected"));
        write(2);
        start();
        copy.alter(MirrorAction.PAUSE, ".*", false);
        var _ = source.deleteTopic(TOPIC);
        source.createTopic(TOPIC, 1, Map.of());
        write(batches);
        copy.alter(MirrorAction.RESUME, ".*", false);
        assertContains(message, failure());
        assertEquals(20, copy.offset(TOPIC, 0, -1));
    }

    @Test
    void missedTombstonesFailThePartition() {
        Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "100",
                        "delete.retention.ms",
                        "1000",
                        "min.cleanable.dirty.ratio",
                        "0.01")
                .forEach((key, value) -> source.configure(TOPIC, key, value));
        start();
        write(1);
        copy.awaitCopy(source, TOPIC);
        copy.alter(MirrorAction.PAUSE, ".*", false);
        var _ = source.produce(TOPIC, 0, source.batch(1, "key", null));
        source.await(() -> {
            source.run(700);
            var _ = source.produce(TOPIC, 0, source.batch(1, "other", "value"));
            return source.read(TOPIC, 0).stream()
                            .flatMap(batch -> batch.records().stream())
                            .anyMatch(record -> record.value() == null)
                    ? "the tombstone stays"
                    : "";
        });
        copy.alter(MirrorAction.RESUME, ".*", false);
        assertContains("delete.retention.ms", failure());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void groupOffsetsFollowButNeverReplaceAGroupsOwn(boolean odradek) {
        sourceHasOwnApis = odradek;
        copy.configureMirror(MirrorAction.ALTER, Map.of("client.id", "reconnected"));
        write(3);
        start();
        source.commit(GROUP, TOPIC, 0, 20);
        source.commit("moved", TOPIC, 0, 20);
        await(20, () -> copy.committed("moved", TOPIC, 0));
        copy.commit("moved", TOPIC, 0, 22);
        // A reset at the source follows too.
        source.commit(GROUP, TOPIC, 0, 5);
        source.commit("moved", TOPIC, 0, 30);
        await(5, () -> copy.committed(GROUP, TOPIC, 0));
        assertEquals(odradek, copy.describe().hasCut());

        source.commit(GROUP, TOPIC, 0, 12);
        copy.stop(".*", options -> options.fence("NONE").accept(List.of("GROUPS")));
        copy.awaitState(".*", MirrorState.STOPPED);
        assertEquals(12, copy.committed(GROUP, TOPIC, 0));
        assertEquals(22, copy.committed("moved", TOPIC, 0));
        assertContains("'moved'", copy.describe(TOPIC).skippedGroups().toString());
        source.commit(GROUP, TOPIC, 0, 30);
        copy.run(3_000);
        assertEquals(12, copy.committed(GROUP, TOPIC, 0));
    }

    @Test
    void aFailoverLeavesNoMirroredOffsetThatItsCutLacks() {
        write(1);
        start();
        List.of(GROUP, "gone").forEach(group -> source.commit(group, TOPIC, 0, 5));
        await(5, () -> copy.committed("gone", TOPIC, 0));
        var _ = source.call(
                () -> source.coordinator("gone"),
                new DeleteGroupsRequest(List.of("gone")),
                2,
                DeleteGroupsResponse.class,
                response -> MirrorSite.unless(response.results().getFirst().errorCode()));
        copy.run(2_000);
        stop(true);
        assertEquals(-1, copy.committed("gone", TOPIC, 0));
        assertEquals(5, copy.committed(GROUP, TOPIC, 0));
    }

    @Test
    void anEmptiedReplicaThatMissedTheFailbackCopiesTheRecordsBelowItsOldStart() {
        write(1);
        start();
        stop(true);
        var _ = copy.produce(TOPIC, 0, copy.batch(30, null, "own"));
        write(1);
        var _ = source.deleteRecords(TOPIC, 0, 20);
        SimHost emptied = source.leaderHost(TOPIC);
        source.run(2_000);
        emptied.stop();
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ".*", true);
        source.awaitCopy(copy, TOPIC);
        emptied.start();
        source.awaitInSync();
        source.leaderHost(TOPIC).kill();
        assertEquals(10, source.offset(TOPIC, 0, -2));
        assertEquals(emptied, source.leaderHost(TOPIC));
    }

    @Test
    void aFailbackLowersTheOffsetsThatPointIntoDiscardedRecords() {
        write(1);
        start();
        stop(true);
        write(2);
        source.commit(GROUP, TOPIC, 0, 30);
        source.createMirror(copy, Map.of());
        assertContains("20 offsets", source.attempt(MirrorAction.START, ".*", false));
        source.alter(MirrorAction.START, ".*", true);
        source.await(() -> source.committed(GROUP, TOPIC, 0) == 10 ? "" : "the offset is not lowered");
        assertEquals(30, source.describe(TOPIC).partitions().getFirst().discardedTo());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEmptyTopicStops(boolean force) {
        start();
        faults.separate(force);
        stop(force);
        assertEquals(0, copy.produce(TOPIC, 0, copy.batch(1, null, "own")).baseOffset());
    }

    /** A replica that starts again at the leader's log start has no leader epoch that dates its log. */
    @Test
    void anEmptiedReplicaLeadsAStoppedTopicWithoutGoingBack() {
        write(1);
        start();
        stop(false);
        SimHost emptied = copy.leaderHost(TOPIC);
        restart(emptied, () -> {
            var _ = copy.produce(TOPIC, 0, copy.batch(5, null, "own"));
            var _ = copy.deleteRecords(TOPIC, 0, 15);
        });
        restart(copy.leaderHost(TOPIC), () -> {});
        assertEquals(emptied, copy.leaderHost(TOPIC));
        assertEquals(15, copy.produce(TOPIC, 0, copy.batch(1, null, "own")).baseOffset());
    }

    /** The throttle keeps the partition from noticing first. */
    @Test
    void aPlannedSwitchDoesNotFinishFromASourceThatHasLostRecords() {
        sourceHasOwnApis = false;
        copy.configureMirror(MirrorAction.ALTER, Map.of("throttle.bytes.per.second", "10"));
        write(2);
        start();
        var _ = source.deleteTopic(TOPIC);
        source.createTopic(TOPIC, 1, Map.of());
        copy.alter(MirrorAction.STOP, ".*", false);
        copy.run(5_000);
        assertContains(
                "has more records than the source", copy.describe().problems().toString());
    }

    @Test
    void aPlannedSwitchWaitsForTheSourceAndSaysWhy() {
        start();
        copy.alter(MirrorAction.STOP, ".*", false);
        for (int i = 0; i < 20; i++) {
            write(1);
            source.run(100);
        }
        assertContains("still receives records", copy.describe().problems().toString());
        copy.awaitState(TOPIC, MirrorState.STOPPED);
        assertEquals(200, copy.describe(TOPIC).partitions().getFirst().offset());
    }

    @Test
    void aPlannedSwitchOfAThousandPartitionsTakesSeconds() {
        source.createTopic("wide", 999, Map.of());
        for (int partition = 0; partition < 999; partition += 10) {
            var _ = source.produce("wide", partition, source.batch(1, null, "value"));
        }
        start();
        long began = world.scheduler().nowNanos();
        stop(false);
        long ms = (world.scheduler().nowNanos() - began) / 1_000_000;
        System.out.println("The switch took " + ms + " ms of simulated time.");
        assertTrue(ms < 5_000, ms + " ms");
        assertEquals(1, copy.offset("wide", 990, -1));
    }

    @Test
    void aCircleAnUnrelatedTopicAndTheOwnClusterAreRefused() {
        write(1);
        start();
        source.createMirror(copy, Map.of());
        assertContains("circle", source.attempt(MirrorAction.START, TOPIC, true));

        List.of(source, copy).forEach(site -> site.createTopic("both", 1, Map.of()));
        var _ = source.produce("both", 0, source.batch(1, null, "own"));
        assertContains("records of its own", source.attempt(MirrorAction.START, "both", true));

        copy.configureMirror(MirrorAction.ALTER, Map.of("bootstrap.servers", copy.servers()));
        assertContains("correct its bootstrap.servers", failure());
    }

    @Test
    void schemasArriveBeforeAnyRecord() {
        source.createTopic(SchemasTopic.NAME, 1, Map.of("cleanup.policy", "compact"));
        for (int i = 0; i < 5; i++) {
            var _ = source.produce(SchemasTopic.NAME, 0, source.batch(1, "schema" + i, "x".repeat(4_000)));
        }
        write(1);
        copy.configureMirror(MirrorAction.ALTER, Map.of("throttle.bytes.per.second", "4000"));
        long began = world.scheduler().nowNanos();
        copy.alter(MirrorAction.START, TOPIC, false);
        assertEquals(5, copy.offset(SchemasTopic.NAME, 0, -1));
        assertTrue(world.scheduler().nowNanos() - began > 3_000_000_000L, "the throttle had no effect");
        copy.awaitCopy(source, TOPIC);
    }

    @Test
    void schemasStartAndStopWithTheOtherTopics() {
        source.createTopic(SchemasTopic.NAME, 1, Map.of("cleanup.policy", "compact"));
        List.of(source, copy).forEach(site -> site.createTopic("both", 1, Map.of()));
        var _ = copy.produce("both", 0, copy.batch(1, null, "own"));
        assertContains("records of its own", copy.attempt(MirrorAction.START, "both", false));
        copy.run(3_000);
        assertEquals(List.of(), copy.describe().topics());

        source.createTopic("second", 1, Map.of());
        List.of(TOPIC, "second").forEach(topic -> copy.alter(MirrorAction.START, topic, false));
        copy.alter(MirrorAction.STOP, TOPIC, false);
        copy.awaitState(TOPIC, MirrorState.STOPPED);
        assertEquals("MIRRORING", copy.describe(SchemasTopic.NAME).state());
        copy.alter(MirrorAction.STOP, "second", false);
        copy.awaitState(".*", MirrorState.STOPPED);
    }

    @Test
    void aGroupThatTheMirrorMayNotDescribeIsReported() {
        copy.configureMirror(MirrorAction.ALTER, Map.of("cuts.enable", "false"));
        source.commit(GROUP, TOPIC, 0, 0);
        allow(source, ACL_GROUP, GROUP, "User:other");
        start();
        copy.run(1_000);
        assertContains(
                "'billing': the mirror's user may not describe it",
                copy.describe().problems().toString());
    }

    @Test
    void aclsFollowUntilTheStopButNoneOfTheCluster() {
        start();
        allow(source, ACL_TOPIC, TOPIC, "User:*");
        allow(source, ACL_TOPIC, TOPIC, "User:revoked");
        allow(source, ACL_CLUSTER, "kafka-cluster", "User:*");
        allow(source, ACL_TOPIC, "unmirrored", "User:*");
        await(2, () -> copy.image().access().acls().size());
        allow(copy, ACL_TOPIC, TOPIC, "User:own");

        var revoked = new DeleteAclsRequest.DeleteAclsFilter(
                (byte) 1, null, (byte) 1, "User:revoked", null, (byte) 1, (byte) 1);
        var _ = source.call(new DeleteAclsRequest(List.of(revoked)), 3, DeleteAclsResponse.class, _ -> "");
        stop(false);
        allow(source, ACL_TOPIC, TOPIC, "User:late");
        copy.run(3_000);
        assertEquals(
                Set.of("User:*", "User:own"),
                copy.image().access().acls().values().stream()
                        .map(AccessImage.Acl::principal)
                        .collect(Collectors.toSet()));
    }

    private static void allow(MirrorSite site, byte type, String name, String principal) {
        var acl = new CreateAclsRequest.AclCreation(type, name, (byte) 3, principal, "*", (byte) 2, (byte) 3);
        var _ = site.call(
                new CreateAclsRequest(List.of(acl)),
                3,
                CreateAclsResponse.class,
                response -> MirrorSite.unless(response.results().getFirst().errorCode()));
    }

    @Test
    void secretsAreNeitherDescribedNorCopiedWithTheMetadata() {
        copy.configureMirror(
                MirrorAction.ALTER,
                Map.of(
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"u\" password=\"hunter2\";"));
        assertFalse(copy.describe().toString().contains("hunter2"));
        List<MetadataRecord> open = ImageRecords.snapshot(copy.image()).stream()
                .filter(record -> SecretRecords.describe(record).isEmpty())
                .toList();
        Map<String, String> copied =
                ClusterImage.EMPTY.apply(0, 0, open).mirrors().configsOf(MirrorSite.MIRROR);
        assertEquals("PLAIN", copied.get("sasl.mechanism"));
        assertFalse(copied.containsKey("sasl.jaas.config"));
    }
}
