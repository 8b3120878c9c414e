package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.common.history.HistoryEvent;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.event.BatchCauses;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.image.event.MetadataEvents;
import io.odradek.controller.state.AlterConfigs;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.access.AlterQuotas;
import io.odradek.controller.state.access.AlterScram;
import io.odradek.controller.state.access.CreateAcls;
import io.odradek.controller.state.replica.BrokerHeartbeat;
import io.odradek.controller.state.replica.ElectLeaders;
import io.odradek.controller.state.replica.UnregisterBroker;
import io.odradek.controller.state.topic.CreatePartitions;
import io.odradek.controller.state.topic.DeleteTopics;
import io.odradek.log.partition.LogCondition;
import io.odradek.wire.control.Demotion;
import io.odradek.wire.control.HealthReport;
import io.odradek.wire.control.metadata.BatchCause;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The events that every node derives from the controller's batches, and above all the cause of each leader change. */
final class MetadataEventsTest {
    private final ControllerHarness harness = ControllerHarness.ofThree(1);

    /** The events of that kind since the last call. */
    private List<String> take(String... kinds) {
        List<String> found = harness.events.stream()
                .filter(event -> List.of(kinds).contains(event.kind()))
                .map(event -> "%s %s %s>%s %s %s"
                        .formatted(
                                event.kind(),
                                event.subject().name(),
                                event.oldValue(),
                                event.newValue(),
                                event.cause(),
                                event.principal())
                        .strip())
                .toList();
        harness.events.clear();
        return found;
    }

    private void assertLeader(String... expected) {
        assertEquals(
                List.of(expected),
                take("leader-changed").stream().map(line -> line.substring(15)).toList());
    }

    private <R> void asAnna(Command<R> command) {
        harness.run((state, now, next) -> command.decide(state, now, next)
                .requestedBy(CauseCode.ADMIN_REQUEST.because("a request").by("User:anna")));
    }

    private void report(int broker, LogCondition condition, boolean leaderLacksCommitted) {
        PartitionImage partition = harness.partition("t");
        ReplicaReport report = new ReplicaReport(
                harness.topic("t").id(),
                0,
                partition.leaderEpoch(),
                condition,
                10,
                10,
                0,
                Map.of(0, 10L),
                leaderLacksCommitted,
                0);
        sendReports(broker, List.of(report));
        harness.run(ControllerState.recoverReplicas());
    }

    private void sendReports(int broker, List<ReplicaReport> reports) {
        harness.run(ControllerState.heartbeat(new BrokerHeartbeat(
                broker,
                harness.stream(broker),
                harness.broker(broker).epoch(),
                harness.offset,
                false,
                false,
                List.of(),
                0,
                Set.of(),
                reports)));
    }

    @Test
    void brokersThatAreFencedInOneBatchKeepTheirOwnCauses() {
        harness.create("a", 1, 3);
        harness.create("b", 2, 3);
        harness.events.clear();
        harness.nowMs += 9_000;
        harness.heartbeat(3);
        harness.die(1);
        assertEquals(1, harness.batches);
        assertEquals(
                List.of(
                        "broker-fenced 1 active>fenced session-closed",
                        "broker-fenced 2 active>fenced heartbeat-timeout",
                        "leader-changed a 1>3 session-closed",
                        "isr-changed a [1, 3]>[3] session-closed",
                        "leader-changed b 2>3 heartbeat-timeout",
                        "isr-changed b [2, 3]>[3] heartbeat-timeout"),
                take("broker-fenced", "leader-changed", "isr-changed"));
    }

    @Test
    void controlledShutdownReturnAndPreferredElections() {
        harness.create("t", 1, 2);
        harness.heartbeat(1, false, true);
        assertLeader("t 1>2 controlled-shutdown");
        harness.die(1);
        assertEquals(List.of("broker-fenced 1 shutting down>fenced controlled-shutdown"), take("broker-fenced"));
        harness.join(1, "");
        harness.alterIsr("t", 2, 1);
        assertEquals(
                List.of(
                        "broker-unfenced 1 fenced>active broker-returned",
                        "isr-changed t [2]>[2, 1] replica-caught-up"),
                take("broker-unfenced", "isr-changed"));
        asAnna(ControllerState.electLeaders(new ElectLeaders(false, true, List.of())));
        assertLeader("t 2>1 preferred-election User:anna");

        harness.heartbeat(1, true, false);
        assertLeader("t 1>2 fence-requested");
        harness.heartbeat(1);
        harness.alterIsr("t", 2, 1);
        assertTrue(harness.state.preferredElectionDue(harness.nowMs + 6_000));
        harness.run(ControllerState.rebalanceLeaders(10));
        assertLeader("t 2>1 auto-preferred-election");
        harness.alterIsr("t", 1);
        assertEquals(List.of("isr-changed t [2, 1]>[1] replica-lagging"), take("isr-changed"));
    }

    @Test
    void aBrokerThatRestartsDuringAControllerFailover() {
        harness.create("t", 1, 2);
        harness.takeover();
        harness.reattach(2);
        harness.reattach(3);
        harness.join(1, "");
        assertLeader("t 1>2 broker-restarted");
    }

    @Test
    void aReassignmentIsTheCauseAlthoughAnIsrRequestCompletesIt() {
        harness.create("t", 1);
        harness.reassign("t", 3);
        harness.reassign("t");
        harness.reassign("t", 2);
        harness.alterIsr("t", 1, 2);
        assertEquals(
                List.of(
                        "reassignment-started t [1]>[3] reassignment",
                        "reassignment-cancelled t [3]>[1] reassignment",
                        "reassignment-started t [1]>[2] reassignment",
                        "reassignment-completed t [1]>[2] reassignment",
                        "leader-changed t 1>2 reassignment"),
                take("reassignment-started", "reassignment-cancelled", "reassignment-completed", "leader-changed"));
    }

    @Test
    void cleanAndUncleanElectionsOfALeaderlessPartition() {
        harness.create("t", 1, 2);
        harness.alterIsr("t", 1);
        harness.die(1);
        harness.join(1, "");
        assertLeader("t 1>none session-closed", "t none>1 log-comparison");
        harness.die(1);
        asAnna(ControllerState.electLeaders(new ElectLeaders(true, true, List.of())));
        assertLeader("t 1>none session-closed", "t none>2 unclean-election User:anna");

        harness.createWith("u", Map.of("unclean.leader.election.enable", "true"), 3, 2);
        harness.alterIsr("u", 3);
        harness.die(3);
        assertLeader("u 3>none session-closed", "u none>2 unclean-election");
    }

    @Test
    void replicaReports() {
        harness.create("t", 1, 2, 3);
        report(1, LogCondition.CORRUPT, false);
        assertLeader("t 1>2 corrupt-replica");
        sendReports(1, List.of());
        report(3, LogCondition.COMPLETE, true);
        assertLeader("t 2>3 leader-lacks-records");
        harness.heartbeat(3, true, false);
        sendReports(3, List.of());
        harness.events.clear();
        report(3, LogCondition.COMPLETE, false);
        assertLeader("t none>3 log-comparison");
    }

    @Test
    void aFailedLogDirectoryAndAnUnregisteredBroker() {
        harness.die(1);
        harness.join(1, List.of(new UUID(1, 1), new UUID(1, 2)));
        harness.create("t", 1, 2, 3);
        harness.heartbeat(1, List.of(harness.partition("t").directory(1)));
        asAnna(ControllerState.unregisterBroker(new UnregisterBroker(2)));
        assertLeader("t 1>2 log-dir-failure", "t 2>3 broker-unregistered User:anna");
    }

    @Test
    void aDemotionIsTheCauseWhicheverCommandMovesTheLeader() {
        harness.create("a", 1, 2, 3);
        harness.create("b", 2, 3);
        HealthReport inherited = HealthReport.newBuilder()
                .putDemoted(1, Demotion.SLOW_DISK)
                .putDemoted(2, Demotion.UNREACHABLE)
                .build();
        harness.state.sessions().health().receive(3, inherited);
        harness.alterIsr("a", 1, 3);
        assertLeader("a 1>3 demoted-slow-disk");
        harness.run(ControllerState.moveOffDemotedBrokers());
        assertLeader("b 2>3 demoted-unreachable");
    }

    @Test
    void everyBatchOfALargeChangeHasItsCauseAndPrincipal() {
        ControllerHarness small = new ControllerHarness(Map.of(), new SplittableRandom(1), 100);
        List.of(1, 2).forEach(id -> small.join(id, ""));
        for (int i = 0; i < 30; i++) {
            small.create("t" + i, 1, 2);
        }
        small.run((state, now, next) -> ControllerState.unregisterBroker(new UnregisterBroker(1))
                .decide(state, now, next)
                .requestedBy(CauseCode.ADMIN_REQUEST.because("a request").by("User:anna")));
        assertTrue(small.batches > 5);
        assertEquals(
                Map.of("broker-unregistered User:anna", 30L),
                small.events.stream()
                        .filter(event -> event.kind().equals(HistoryEvent.LEADER_CHANGED))
                        .collect(Collectors.groupingBy(
                                event -> event.cause() + " " + event.principal(), Collectors.counting())));
    }

    @Test
    void topicsQuotasAclsAndCredentials() {
        harness.createWith("t", Map.of("retention.ms", "5"), 1);
        harness.events.clear();
        harness.alterConfig(ConfigResource.topic("t"), "retention.ms", AlterConfigs.Kind.DELETE, null);
        asAnna(ControllerState.createPartitions(
                new CreatePartitions(List.of(new CreatePartitions.Item("t", 3, List.of())), false)));
        asAnna(ControllerState.alterQuotas(new AlterQuotas(
                List.of(new AlterQuotas.Item(
                        List.of(new AlterQuotas.Part("user", null)),
                        List.of(new AlterQuotas.Operation("producer_byte_rate", 1e7)))),
                false)));
        asAnna(ControllerState.createAcls(
                new CreateAcls(List.of(new AccessImage.Acl(2, "t", 4, "User:bob", "*", 3, 3)))));
        ByteString secret = ByteString.copyFromUtf8("s".repeat(32));
        asAnna(ControllerState.alterScram(new AlterScram(
                List.of(),
                List.of(new AlterScram.Upsertion(new AccessImage.ScramUser("bob", 1), 4096, secret, secret)))));
        assertEquals(
                List.of(
                        "config-changed t retention.ms=5>retention.ms=(default) unknown",
                        "partitions-added t 1>3 admin-request User:anna",
                        "quota-changed  producer_byte_rate=(none) for user <default>>producer_byte_rate=10000000 for user <default> admin-request User:anna",
                        "acl-created  >ALLOW READ for User:bob from * on TOPIC:PREFIXED:t admin-request User:anna",
                        "scram-credential-set  >user bob (SCRAM-SHA-256, 4096 iterations) admin-request User:anna"),
                take("config-changed", "partitions-added", "quota-changed", "acl-created", "scram-credential-set"));
        asAnna(ControllerState.deleteTopics(new DeleteTopics(List.of(new DeleteTopics.Target("t", Uuids.ZERO)), 0)));
        assertTrue(take("topic-deleted").getFirst().contains("3 partitions, replication factor 1>"));
    }

    @Test
    void passwordsAndUnknownKeysAreHiddenAlsoInABatchWithoutACause() {
        List<MetadataRecord> records = List.of(
                ImageRecords.config(ConfigResource.broker(1), "listener.name.client.ssl.keystore.password", "s3cret"),
                ImageRecords.config(ConfigResource.broker(1), "listener.name.client.ssl.keystore.key", "s3cret"),
                ImageRecords.config(ConfigResource.broker(1), "listener.name.client.plain.sasl.jaas.config", "s3cret"),
                ImageRecords.config(ConfigResource.brokerDefault(), "a.plugin.key", "s3cret"),
                ImageRecords.config(ConfigResource.topic("t"), "a.plugin.key", "s3cret"));
        ClusterImage after = ClusterImage.EMPTY.apply(1, 1, records);
        List<HistoryEvent> events = MetadataEvents.of(
                ClusterImage.EMPTY, after, records, BatchCauses.fromProto(BatchCause.getDefaultInstance()), 0);
        assertEquals(records.size(), events.size());
        assertTrue(events.stream()
                .allMatch(e -> e.newValue().endsWith("=[hidden]") && e.cause().equals("unknown")));
        assertFalse(events.toString().contains("s3cret"));
    }
}
