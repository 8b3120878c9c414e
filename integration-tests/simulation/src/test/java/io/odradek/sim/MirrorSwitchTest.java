package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ConfigResource;
import io.odradek.sim.node.BugHooks;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateAclsResponse;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteAclsResponse;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.TxnOffsetCommitRequest;
import io.odradek.wire.message.TxnOffsetCommitResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an application finds after its topics have moved, while other applications stay at the source. */
@VirtualTime
final class MirrorSwitchTest {
    private static final String ORDERS = "shop-orders";
    private static final String STOCK = "shop-stock";
    private static final byte TOPIC = 2;
    private static final byte GROUP = 3;
    private static final byte TRANSACTIONAL_ID = 5;
    private static final byte DENY = 2;
    private static final byte ALLOW = 3;

    private final SplittableRandom random = new SplittableRandom(1);
    private final FaultFreeWorld world = new FaultFreeWorld(random, _ -> {}, BugHooks.NONE);
    private final MirrorSite source = site(0, "min.insync.replicas", "2", "compression.type", "zstd");
    private final MirrorSite copy = site(1, "min.insync.replicas", "1", "log.index.interval.bytes", "8192");

    private MirrorSite site(int number, String key1, String value1, String key2, String value2) {
        return new MirrorSite(
                world,
                random.split(),
                number,
                Map.of(
                        key1,
                        value1,
                        key2,
                        value2,
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users",
                        "User:sim-1000;User:sim-2000;User:odradek-mirror"));
    }

    @BeforeEach
    void createTopicsAndMirror() {
        source.awaitInSync();
        copy.awaitInSync();
        List.of(ORDERS, STOCK).forEach(topic -> source.createTopic(topic, 1, Map.of()));
        copy.createMirror(source, Map.of());
    }

    private void write(String topic) {
        var _ = source.produce(topic, 0, source.batch(10, "key", "value"));
    }

    private void start(String topics) {
        copy.alter(MirrorAction.START, topics, false);
    }

    private void switchOver(String topics) {
        copy.alter(MirrorAction.STOP, topics, false);
        copy.awaitState(topics, MirrorState.STOPPED);
    }

    /** Keeps a switch of the topic waiting. */
    private void keepWriting(String topic, int ms) {
        for (int elapsed = 0; elapsed < ms; elapsed += 100) {
            write(topic);
            source.run(100);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"billing,shipping", "billing , ship.{1,4},", "billing|shipping", "[,b]illing,(x,|shipping)"})
    void patternsMayBeLists(String groups) {
        copy.configureMirror(MirrorAction.ALTER, Map.of("groups.include", groups));
        write(ORDERS);
        List<String> all = List.of("billing", "shipping", "other");
        all.forEach(group -> source.commit(group, ORDERS, 0, 7));
        start(ORDERS + ", " + STOCK);
        assertEquals(2, copy.describe().topics().size());
        switchOver(ORDERS);
        assertEquals(
                List.of(7L, 7L, -1L),
                all.stream().map(group -> copy.committed(group, ORDERS, 0)).toList());
    }

    @Test
    void aGroupMayHaveACommaInItsName() {
        copy.configureMirror(MirrorAction.ALTER, Map.of("groups.include", "sales,east"));
        source.commit("sales,east", ORDERS, 0, 0);
        start(ORDERS);
        switchOver(ORDERS);
        assertEquals(0, copy.committed("sales,east", ORDERS, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop-.*", ".*"})
    void aCancelledSwitchKeepsThePattern(String stopped) {
        start("shop-.*");
        copy.alter(MirrorAction.STOP, stopped, false);
        keepWriting(ORDERS, 1_000);
        copy.alter(MirrorAction.RESUME, ORDERS + "|" + STOCK, false);
        source.createTopic("shop-returns", 1, Map.of());
        copy.awaitState("shop-returns", MirrorState.MIRRORING);
    }

    @Test
    void aTopicThatIsCreatedWhileASwitchWaitsMovesWithIt() {
        copy.configureMirror(MirrorAction.ALTER, Map.of("refresh.interval.ms", "600000"));
        start(".*");
        copy.alter(MirrorAction.STOP, "shop-.*", false);
        keepWriting(ORDERS, 1_000);
        List.of("shop-returns", "audit").forEach(topic -> source.createTopic(topic, 1, Map.of()));
        write("shop-returns");
        copy.awaitState(ORDERS, MirrorState.STOPPED);
        assertEquals(1, copy.partitions("shop-returns"));
        copy.awaitState("shop-.*", MirrorState.STOPPED);
        assertEquals(10, copy.describe("shop-returns").partitions().getFirst().offset());
        assertEquals("MIRRORING", copy.describe("audit").state());

        source.createTopic("shop-late", 1, Map.of());
        copy.configureMirror(MirrorAction.ALTER, Map.of("refresh.interval.ms", "500"));
        copy.run(2_000);
        assertEquals(0, copy.partitions("shop-late"));
    }

    @Test
    void aTransactionHoldsUpOnlyTheSwitchOfTheTopicsThatItReads() {
        source.commit("inventory", STOCK, 0, 0);
        commitInOpenTransaction("inventory", STOCK);
        start(".*");
        switchOver(ORDERS);
        copy.alter(MirrorAction.STOP, STOCK, false);
        copy.run(5_000);
        assertEquals("STOPPING", copy.describe(STOCK).state());
    }

    private void commitInOpenTransaction(String group, String topic) {
        int coordinator = source.call(
                        FindCoordinatorRequest.builder()
                                .key(group)
                                .keyType((byte) 1)
                                .build(),
                        3,
                        FindCoordinatorResponse.class,
                        response -> MirrorSite.unless(response.errorCode()))
                .nodeId();
        var producer = source.call(
                () -> coordinator,
                InitProducerIdRequest.builder()
                        .transactionalId(group)
                        .transactionTimeoutMs(600_000)
                        .build(),
                4,
                InitProducerIdResponse.class,
                response -> MirrorSite.unless(response.errorCode()));
        var partition =
                TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition.builder().build();
        var request = TxnOffsetCommitRequest.builder()
                .transactionalId(group)
                .groupId(group)
                .producerId(producer.producerId())
                .producerEpoch(producer.producerEpoch())
                .topics(List.of(TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic.builder()
                        .name(topic)
                        .partitions(List.of(partition))
                        .build()))
                .build();
        var _ = source.call(
                () -> source.coordinator(group),
                request,
                5,
                TxnOffsetCommitResponse.class,
                response -> MirrorSite.unless(
                        response.topics().getFirst().partitions().getFirst().errorCode()));
    }

    @Test
    void revokingAMovedApplicationAtTheSourceLeavesItsPermissionsHere() {
        grant(TOPIC, "shop-", "User:checkout", ALLOW);
        grant(GROUP, "checkout", "User:checkout", ALLOW);
        grant(TRANSACTIONAL_ID, "checkout", "User:checkout", ALLOW);
        grant(TOPIC, STOCK, "User:depot", ALLOW);
        grant(TRANSACTIONAL_ID, "depot", "User:depot", ALLOW);
        start(".*");
        switchOver(ORDERS);

        List.of("User:checkout", "User:depot").forEach(this::revoke);
        grant(TOPIC, "shop-", "User:*", DENY);
        grant(TRANSACTIONAL_ID, "checkout", "User:checkout", DENY);
        grant(GROUP, "report", "User:report", ALLOW);
        // It would be in effect without the denial.
        grant(TOPIC, STOCK, "User:report", ALLOW);
        copy.run(3_000);
        assertEquals(
                Set.of("2 shop- 3", "3 checkout 3", "5 checkout 3", "3 report 3"),
                copy.image().access().acls().values().stream()
                        .map(acl -> acl.resourceType() + " " + acl.resourceName() + " " + acl.permission())
                        .collect(Collectors.toSet()));
        String problems = copy.describe().problems().toString();
        assertTrue(problems.contains("User:* on 'shop-'"), problems);
    }

    /** A prefixed ACL for all operations. */
    private void grant(byte type, String prefix, String principal, byte permission) {
        var acl = new CreateAclsRequest.AclCreation(type, prefix, (byte) 4, principal, "*", (byte) 2, permission);
        var _ = source.call(
                new CreateAclsRequest(List.of(acl)),
                3,
                CreateAclsResponse.class,
                response -> MirrorSite.unless(response.results().getFirst().errorCode()));
    }

    private void revoke(String principal) {
        var all = new DeleteAclsRequest.DeleteAclsFilter((byte) 1, null, (byte) 1, principal, null, (byte) 1, (byte) 1);
        var _ = source.call(new DeleteAclsRequest(List.of(all)), 3, DeleteAclsResponse.class, _ -> "");
    }

    @Test
    void aTopicKeepsTheDurabilityAndTheBrokerDefaultsOfItsSource() {
        copy.configureMirror(MirrorAction.ALTER, Map.of("replication.factor", "1"));
        start(ORDERS);
        copy.configureMirror(MirrorAction.ALTER, Map.of("replication.factor", "3"));
        start(STOCK);
        copy.configure(STOCK, "min.insync.replicas", "3");
        switchOver(".*");
        assertEquals(
                Map.of("min.insync.replicas", "2", "compression.type", "zstd"),
                copy.image().configsOf(ConfigResource.topic(ORDERS)));
        assertEquals("3", copy.image().configsOf(ConfigResource.topic(STOCK)).get("min.insync.replicas"));
    }

    @Test
    void retentionGoesByTheRecordsOfALogThatDidNotStartAtZero() {
        source.configure(ORDERS, "segment.ms", "1000");
        for (int i = 0; i < 4; i++) {
            write(ORDERS);
            source.run(2_000);
        }
        var _ = source.deleteRecords(ORDERS, 0, 10);
        source.run(30_000);
        start(ORDERS);
        switchOver(ORDERS);
        copy.configure(ORDERS, "retention.ms", "30000");
        copy.run(3_000);
        assertTrue(copy.offset(ORDERS, 0, -2) >= 30, "it starts at " + copy.offset(ORDERS, 0, -2));
    }

    @Test
    void aFirstCopyThatOutlastsTheTombstonesFailsUntilThatIsAccepted() {
        Map<String, String> compaction = Map.of(
                "cleanup.policy", "compact",
                "compression.type", "producer",
                "segment.ms", "100",
                "delete.retention.ms", "5000",
                "min.cleanable.dirty.ratio", "0",
                "min.compaction.lag.ms", "600000");
        source.createTopic("users", 1, compaction);
        var _ = source.produce("users", 0, source.batch(1, "deleted", "value"));
        for (int i = 0; i < 20; i++) {
            var _ = source.produce("users", 0, source.batch(1, "key" + i, "x".repeat(500_000)));
        }
        var _ = source.produce("users", 0, source.batch(1, "deleted", null));
        copy.configureMirror(MirrorAction.ALTER, Map.of("throttle.bytes.per.second", "500000"));
        start("users");
        copy.await(() -> copy.offset("users", 0, -1) > 0 ? "" : "nothing has arrived");
        copy.alter(MirrorAction.PAUSE, ".*", false);

        source.configure("users", "min.compaction.lag.ms", "0");
        // Different keys, so that the cleaner leaves no hole above the offset at which the source ended at first.
        for (int i = 0; i < 8; i++) {
            source.run(1_500);
            var _ = source.produce("users", 0, source.batch(1, "later" + i, "value"));
        }
        assertTrue(source.read("users", 0).stream()
                .noneMatch(batch -> batch.baseOffset() == 21 && !batch.records().isEmpty()));
        copy.alter(MirrorAction.RESUME, ".*", false);
        copy.awaitState("users", MirrorState.FAILED);
        String message = copy.describe("users").partitions().getFirst().message();
        assertTrue(message.contains("delete.retention.ms"), message);
        copy.alter(MirrorAction.RECOVER, ".*", false);
        copy.awaitCopy(source, "users");
    }
}
