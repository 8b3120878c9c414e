package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeConfig;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.oracle.SteadyMetadataWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RemoveRaftVoterOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ControllerIdNotRegisteredException;
import org.apache.kafka.common.errors.InconsistentClusterIdException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the dynamic controller quorum (KIP-853) as an operator uses it. It grows and shrinks under load, with our
 * command and with Apache Kafka's; loses its leader repeatedly; readmits a controller that lost its disk; and waits
 * until its members' host names resolve.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class QuorumIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int KILLS = 3;

    /** After a reset connection, followers wait for at most a twentieth of this. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);

    /** With a cache of failed lookups or a growing backoff, a node would make far fewer within {@link #TIMEOUT}. */
    private static final int FAILED_LOOKUPS = 20;

    @Test
    void aQuorumOfOneGrowsToThreeAndShrinksToOneWhileTopicsAreCreated() throws Exception {
        var spec = LongTimeouts.of(ClusterSpec.combined("quorum-grows", 3)).with(ClusterSpec.Quorum.STANDALONE);
        try (var cluster = ProcessCluster.start(spec);
                Admin admin = Admin.create(cluster.client(LongTimeouts.CLIENT))) {
            assertEquals(Set.of(1), voters(admin).keySet());
            awaitObservers(admin, Set.of(2, 3));
            try (var creator = creator(admin)) {
                Await.until("the first topic", TIMEOUT, () -> creator.count() > 0);
                NodeProcess second = cluster.node(2);
                NodeProcess third = cluster.node(3);
                assertEquals(
                        "Added controller 2 with directory id %s and endpoints: CONTROLLER://127.0.0.1:%d\n"
                                .formatted(second.directoryId(), second.config().controllerPort()),
                        runOurTool(cluster, configOf(second), "add-controller").ok());
                assertEquals(
                        "Added controller 3 with directory id %s and endpoints: CONTROLLER://127.0.0.1:%d\n"
                                .formatted(third.directoryId(), third.config().controllerPort()),
                        runApacheTool(cluster, configOf(third), "add-controller")
                                .ok());
                assertEquals(Set.of(1, 2, 3), voters(admin).keySet());
                var again = runOurTool(cluster, configOf(third), "add-controller");
                assertEquals(1, again.status());
                assertTrue(again.err().contains("is already part of the set of voters"), again::err);
                assertEquals(
                        stableLines(runApacheTool(cluster, List.of(), "describe", "--status")
                                .ok()),
                        stableLines(runOurTool(cluster, List.of(), "describe", "--status")
                                .ok()));

                int first = leader(admin);
                assertEquals(
                        "Removed KRaft controller %d with directory id %s\n"
                                .formatted(first, cluster.node(first).directoryId()),
                        runOurTool(cluster, List.of(), remove(cluster.node(first)))
                                .ok());
                Await.until("another leader", TIMEOUT, () -> leader(admin) != first);
                int next = leader(admin);
                int last = 6 - first - next;
                assertEquals(Set.of(next, last), voters(admin).keySet());
                runApacheTool(cluster, List.of(), remove(cluster.node(next))).ok();
                Await.until("the last voter leads", TIMEOUT, () -> leader(admin) == last);
                assertEquals(Set.of(last), voters(admin).keySet());
                awaitObservers(admin, Set.of(first, next));
                int created = creator.count();
                Await.until("two more topics", TIMEOUT, () -> creator.count() > created + 2);

                var lastOne = runOurTool(cluster, List.of(), remove(cluster.node(last)));
                assertEquals(1, lastOne.status(), lastOne::toString);

                creator.finish();
                assertEquals(List.of(), creator.failures());
                assertEquals(
                        IntStream.range(0, creator.count())
                                .mapToObj(i -> "t-" + i)
                                .collect(Collectors.toSet()),
                        admin.listTopics().names().get());
            }
            // Stop the only bootstrap controller. The other nodes have discovered the remaining ones.
            NodeProcess former = cluster.node(1);
            former.stop(TIMEOUT);
            cluster.createTopic("without-the-first", 1, 2, Map.of());
            // A removed voter stays out of the quorum, and finds the quorum through its log.
            former.start();
            cluster.awaitBrokers(3);
            assertFalse(voters(admin).containsKey(1));
            var levels = admin.describeFeatures().featureMetadata().get().finalizedFeatures();
            assertEquals(
                    Optional.of((short) 1),
                    Optional.ofNullable(levels.get("kraft.version")).map(FinalizedVersionRange::maxVersionLevel));
            assertRejected(
                    InconsistentClusterIdException.class,
                    admin.removeRaftVoter(
                                    1,
                                    Uuid.randomUuid(),
                                    new RemoveRaftVoterOptions().setClusterId(Optional.of("another")))
                            .all());
        }
    }

    private static void assertRejected(Class<? extends Exception> expected, KafkaFuture<?> future) {
        var failure = assertThrows(ExecutionException.class, future::get);
        assertInstanceOf(expected, failure.getCause());
    }

    /** {@code ClientPauseTest} bounds the pause, with the default election timeout. */
    @Test
    void metadataIsWrittenAgainAfterALeadersDeathWithoutAnElectionTimeout() throws Exception {
        var spec = LongTimeouts.of(ClusterSpec.separate("quorum-kills", 1, 3))
                .with("controller.quorum.election.timeout.ms", Long.toString(ELECTION_TIMEOUT.toMillis()))
                .with(ClusterSpec.Quorum.INITIAL);
        try (var cluster = ProcessCluster.start(spec);
                Admin admin = Admin.create(cluster.client(LongTimeouts.CLIENT))) {
            cluster.createTopic("written", 1, 1, Map.of());
            try (var writer = writer(admin, "written")) {
                for (int i = 0; i < KILLS; i++) {
                    awaitCaughtUp(admin, 3);
                    NodeProcess leader = cluster.node(leader(admin));
                    int before = writer.count();
                    Await.until("writes", TIMEOUT, () -> writer.count() > before + 20);
                    leader.kill();
                    int after = writer.count();
                    Await.until(
                            "writes succeed before the election timeout",
                            ELECTION_TIMEOUT.dividedBy(2),
                            () -> writer.count() > after + 1);
                    leader.start();
                }
                assertEquals(List.of(), writer.failures());
            }
            controllerThatLostItsDiskRejoinsWithANewDirectoryId(cluster);
        }
    }

    private static void controllerThatLostItsDiskRejoinsWithANewDirectoryId(ProcessCluster cluster) throws Exception {
        Admin admin = cluster.admin();
        awaitCaughtUp(admin, 3);
        int leader = leader(admin);
        List<NodeProcess> followers = cluster.nodes().stream()
                .filter(n -> n.config().isController() && n.id() != leader)
                .toList();
        NodeProcess wiped = followers.getFirst();
        String oldDirectory = wiped.directoryId();
        String[] removal = remove(wiped);
        wiped.kill();
        ProcessCluster.wipe(wiped);
        wiped.format(cluster.clusterId(), "--no-initial-controllers");
        assertNotEquals(oldDirectory, wiped.directoryId());
        wiped.start();
        Await.until(
                "the controller with the new disk is an observer",
                TIMEOUT,
                () -> quorum(admin).observers().stream()
                        .anyMatch(o -> o.replicaDirectoryId().toString().equals(wiped.directoryId())));
        runOurTool(cluster, List.of(), removal).ok();
        runOurTool(cluster, configOf(wiped), "add-controller").ok();
        assertEquals(wiped.directoryId(), voters(admin).get(wiped.id()));
        assertEquals(3, voters(admin).size());
        // The new voter counts: with the other follower down, it forms a majority with the leader.
        followers.getLast().kill();
        cluster.createTopic("after-the-disk", 1, 1, Map.of());
        followers.getLast().start();
    }

    @Test
    void quorumFormsAsSoonAsItsHostNamesResolve(@TempDir Path directory) throws Exception {
        var dns = new FileDns(directory);
        dns.set(0, Map.of("*", ""));
        var spec = dns.installIn(ClusterSpec.separate("quorum-names", 1, 3).with(ClusterSpec.Quorum.NAMED));
        try (var cluster = ProcessCluster.formatted(spec, Distribution.underTest())) {
            cluster.nodes().forEach(NodeProcess::start);
            cluster.nodes().forEach(QuorumIT::awaitListening);
            for (NodeProcess node : cluster.nodes()) {
                String peer = NodeConfig.controllerName(node.id() == 101 ? 102 : 101);
                Await.until(
                        "node " + node.id() + " keeps looking up " + peer,
                        TIMEOUT,
                        () -> FileDns.lookups(node, peer) >= FAILED_LOOKUPS);
            }
            assertTrue(cluster.nodes().stream().allMatch(NodeProcess::alive));
            dns.set(0, Map.of("*", "127.0.0.1"));
            try (Admin admin = Admin.create(cluster.client(Map.of()))) {
                Await.until("an active controller", TIMEOUT, () -> leader(admin) > 100);
                cluster.awaitWhole();
                cluster.createTopic("named", 1, 1, Map.of());
                assertRejected(
                        UnsupportedVersionException.class,
                        admin.removeRaftVoter(101, Uuid.randomUuid()).all());
                assertRejected(
                        InvalidRequestException.class,
                        admin.unregisterController(101).all());
                assertRejected(
                        ControllerIdNotRegisteredException.class,
                        admin.unregisterController(77).all());
            }
        }
    }

    private static void awaitListening(NodeProcess node) {
        var config = node.config();
        int port = config.isController() ? config.controllerPort() : config.kafkaPort();
        Await.until("node " + node.id() + " listens", ProcessCluster.START_DEADLINE, () -> {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            }
        });
    }

    /** Creates a topic a second. */
    private static SteadyMetadataWriter creator(Admin admin) {
        return new SteadyMetadataWriter(
                1_000,
                i -> admin.createTopics(List.of(new NewTopic("t-" + i, 1, (short) 3)))
                        .all()
                        .get());
    }

    /** Changes a config of {@code topic} every few milliseconds. */
    private static SteadyMetadataWriter writer(Admin admin, String topic) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return new SteadyMetadataWriter(
                5,
                i -> admin.incrementalAlterConfigs(Map.of(
                                resource,
                                List.of(new AlterConfigOp(
                                        new ConfigEntry("retention.ms", String.valueOf(1_000_000 + i)),
                                        AlterConfigOp.OpType.SET))))
                        .all()
                        .get());
    }

    private static QuorumInfo quorum(Admin admin) throws Exception {
        return admin.describeMetadataQuorum().quorumInfo().get();
    }

    private static int leader(Admin admin) throws Exception {
        return quorum(admin).leaderId();
    }

    /** The voters' directory ids by node id. */
    private static Map<Integer, String> voters(Admin admin) throws Exception {
        return quorum(admin).voters().stream()
                .collect(Collectors.toMap(
                        QuorumInfo.ReplicaState::replicaId,
                        v -> v.replicaDirectoryId().toString()));
    }

    private static void awaitObservers(Admin admin, Set<Integer> expected) {
        Await.until(
                "observers " + expected,
                TIMEOUT,
                () -> quorum(admin).observers().stream()
                        .filter(o -> o.lastCaughtUpTimestamp().orElse(-1) > 0)
                        .map(QuorumInfo.ReplicaState::replicaId)
                        .collect(Collectors.toSet())
                        .equals(expected));
    }

    private static void awaitCaughtUp(Admin admin, int voters) {
        Await.until(voters + " voters are caught up", TIMEOUT, () -> {
            QuorumInfo info = quorum(admin);
            return info.voters().stream()
                            .filter(v -> v.replicaId() == info.leaderId()
                                    || v.lastCaughtUpTimestamp().orElse(-1) > 0)
                            .count()
                    == voters;
        });
    }

    private static List<String> configOf(NodeProcess node) {
        return List.of("--command-config", node.config().file().toString());
    }

    private static String[] remove(NodeProcess node) {
        return new String[] {
            "remove-controller",
            "--controller-id",
            String.valueOf(node.id()),
            "--controller-directory-id",
            node.directoryId()
        };
    }

    private static Command.Result runOurTool(ProcessCluster cluster, List<String> options, String... verb) {
        return Tools.of(cluster).quorum(line(options, verb));
    }

    private static Command.Result runApacheTool(ProcessCluster cluster, List<String> options, String... verb) {
        var args = new ArrayList<>(List.of("--bootstrap-server", cluster.bootstrap()));
        args.addAll(List.of(line(options, verb)));
        return Command.apacheTool("MetadataQuorumCommand", args.toArray(String[]::new))
                .run();
    }

    private static String[] line(List<String> options, String... verb) {
        var line = new ArrayList<>(options);
        line.addAll(List.of(verb));
        return line.toArray(String[]::new);
    }

    /** The lines whose values do not change between two calls. */
    private static List<String> stableLines(String status) {
        return status.lines()
                .filter(l -> !l.matches("(HighWatermark|MaxFollowerLag|MaxFollowerLagTimeMs):.*"))
                .toList();
    }
}
