package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.CommittingMember;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.Soak;
import io.odradek.it.ToolCall;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import io.odradek.tools.roll.RollingRestartCommand;
import io.odradek.tools.storage.FeaturesCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Upgrades a cluster of the previous release, with that release's data, by {@code kafka-rolling-restart.sh} while clients write. Old and new
 * nodes replicate from each other, and no record is rejected, lost or duplicated. One node returns to the previous release for a while, and all
 * do after a crash. Then the upgrade is finalized. With {@code -Dupgrade.back=true} it also rolls back and forward, and again after raising
 * one of Kafka's features.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class UpgradeIT {
    private static final String TOPIC = "load";
    private static final int PARTITIONS = 6;
    private static final int ROUNDS_PER_SECOND = 50;
    private static final int KILLED = 2;

    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void nodesAreUpgradedOneByOneWhileClientsWriteAndRead() throws Exception {
        StoredData release = StoredData.previous();
        Distribution old = Releases.distribution(release.toString());
        try (var cluster = release.unpacked("upgrade-" + release, old)) {
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitWhole();
            cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            Map<String, Object> client = cluster.client(Map.of());
            try (var producer = new SteadyProducer(client, TOPIC, PARTITIONS, ROUNDS_PER_SECOND, 200);
                    var classic = new CommittingMember(client, "classic", "classic", TOPIC);
                    var consumer = new CommittingMember(client, "consumer", "consumer", TOPIC)) {
                awaitMore(producer);
                failuresStopTheRoll(cluster);
                theDryRunFindsInvalidValues(cluster);
                roll(cluster, Distribution.underTest(), producer);
                if (!Boolean.getBoolean("upgrade.back")) {
                    NodeProcess node = cluster.node(KILLED);
                    node.kill();
                    node.install(old);
                    node.start();
                    cluster.awaitWhole();
                    cluster.awaitInSync(TOPIC, 3, SOON);
                    awaitMore(producer);
                    node.stop(SOON);
                    node.install(Distribution.underTest());
                    node.start();
                    cluster.awaitWhole();
                }
                if (Boolean.getBoolean("upgrade.back")) {
                    roll(cluster, old, producer);
                    roll(cluster, Distribution.underTest(), producer);
                    new ToolCall(new FeaturesCommand(), cluster, "upgrade", "--feature", "transaction.version=2")
                            .result()
                            .ok();
                    roll(cluster, old, producer);
                    roll(cluster, Distribution.underTest(), producer);
                    String features = new ToolCall(new FeaturesCommand(), cluster, "describe")
                            .result()
                            .ok();
                    assertTrue(
                            features.lines()
                                    .anyMatch(l -> l.matches(".*transaction.version.*FinalizedVersionLevel: 2.*")),
                            features);
                }
                var answers = producer.finish();
                var read = TopicReader.readAll(client, TOPIC, PARTITIONS);
                Verdict verdict = Verdict.of(answers, read);
                System.out.println("UpgradeIT: " + verdict);
                assertTrue(verdict.clean() && verdict.refused() + verdict.unknown() == 0, verdict::toString);
                for (CommittingMember member : List.of(classic, consumer)) {
                    Await.until("all is read", SOON, () -> committed(member) == verdict.read());
                    assertNull(member.failure());
                }
            }
            var missing = new ArrayList<>(release.contents());
            List<String> upgraded = Inventory.of(cluster);
            missing.removeAll(upgraded);
            assertEquals(List.of(), missing, "what the release had stored");
            Repeat.isNoticed(cluster);
            rollBackAfterACrash(cluster, old, upgraded);
            finalizeUpgrade(cluster, old);
        }
    }

    private static void finalizeUpgrade(ProcessCluster cluster, Distribution old) throws Exception {
        List<String> expected = Inventory.of(cluster);
        cluster.stopAll(SOON);
        cluster.nodes().forEach(node -> node.install(Distribution.underTest()));
        StoredDataIT.startAll(cluster);
        finalizeUnderLoad(cluster);

        NodeProcess node = cluster.node(KILLED);
        node.stop(SOON);
        node.install(old);
        node.start();
        node.awaitLog("odradek.version=1");
        Await.until("the previous release exits", SOON, () -> !node.alive());
        node.install(Distribution.underTest());
        node.start();
        cluster.awaitWhole();
        Inventory.assertSame(expected, Inventory.of(cluster));
    }

    private static void finalizeUnderLoad(ProcessCluster cluster) throws Exception {
        String topic = "finalizing";
        cluster.createTopic(topic, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        Map<String, Object> client = cluster.client(Map.of());
        try (var producer = new SteadyProducer(client, topic, PARTITIONS, ROUNDS_PER_SECOND, 200)) {
            awaitMore(producer);
            new ToolCall(new FeaturesCommand(), cluster, "upgrade", "--feature", "odradek.version=1")
                    .result()
                    .ok();
            awaitMore(producer);
            var answers = producer.finish();
            Verdict verdict = Verdict.of(answers, TopicReader.readAll(client, topic, PARTITIONS));
            assertTrue(verdict.clean() && verdict.refused() + verdict.unknown() == 0, verdict::toString);
        }
        cluster.admin().deleteTopics(List.of(topic)).all().get();
    }

    /** CI builds only the previous release. */
    @Soak
    @Test
    void aBrokerDoesNotJoinAnOlderRelease() throws Exception {
        try (var cluster = ProcessCluster.formatted(
                ClusterSpec.combined("upgrade-refused", 3), Releases.distribution("3551c4f"))) {
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitWhole();
            assertTrue(restart(cluster, "--dry-run").result().out().contains("runs 0.4.0 or earlier"));
            NodeProcess node = cluster.node(1);
            node.stop(SOON);
            node.install(Distribution.underTest());
            node.start();
            node.awaitLog("This broker cannot join");
        }
    }

    /** All nodes return at once, so that none can copy from another what the release fails to read on its own disks. */
    private static void rollBackAfterACrash(ProcessCluster cluster, Distribution old, List<String> inventory)
            throws Exception {
        cluster.awaitInSync(JournaledRecords.TOPIC, 3, SOON);
        cluster.node(3).stop(SOON);
        var expected = new ArrayList<>(inventory);
        expected.addAll(JournaledRecords.writeAndKill(cluster));
        cluster.nodes().forEach(node -> node.install(old));
        StoredDataIT.startAll(cluster);
        Inventory.assertSame(expected, Inventory.of(cluster));
        Repeat.isNoticed(cluster);
    }

    private static void failuresStopTheRoll(ProcessCluster cluster) throws Exception {
        String plan =
                restart(cluster, "--dry-run", "--command", "exit 1").result().ok();
        assertTrue(plan.lines().toList().get(3).contains("(active)"), plan);
        assertFalse(plan.contains("This cluster"), plan);
        restart(cluster, "--nodes", "2", "--command", "exit 7").fails("status 7", "go on with --nodes 2");
        restart(cluster, "--command", "true", "--timeout-seconds", "1").fails("gave up");
    }

    private static void theDryRunFindsInvalidValues(ProcessCluster cluster) throws Exception {
        Path file = cluster.node(2).config().file();
        String valid = Files.readString(file);
        Files.writeString(file, "log.retention.hours=17520 # two years\n" + valid);
        Path copy = Files.writeString(file.resolveSibling("copy.properties"), "\ndelete.topic.enable=no\n");
        var result = restart(cluster, "--dry-run", "--config", copy.toString()).result();
        Files.writeString(file, valid);
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.out().contains(file + ", line 1: log.retention.hours is"), result::toString);
        assertTrue(result.out().contains(copy + ", line 2: delete.topic.enable is"), result::toString);
        assertFalse(result.out().contains("not checked"), result::toString);
    }

    private static ToolCall restart(ProcessCluster cluster, String... args) {
        return new ToolCall(new RollingRestartCommand(), cluster, args);
    }

    /** Stops each node, one of them with kill -9, and starts another version on its data. */
    private static void roll(ProcessCluster cluster, Distribution to, SteadyProducer producer) throws Exception {
        List<Integer> order = Roll.through(cluster, node -> {
            useCluster(cluster);
            if (node.id() == KILLED) {
                node.kill();
            } else {
                node.stop(SOON);
            }
            node.install(to);
            node.start();
        });
        assertEquals(List.of(1, 2, 3), order.stream().sorted().toList());
        useCluster(cluster);
        awaitMore(producer);
    }

    /** Fails if the rolling restart did not wait for the previous node. */
    private static void useCluster(ProcessCluster cluster) throws Exception {
        String name = "made-" + System.nanoTime();
        assertEquals(3, cluster.admin().describeCluster().nodes().get().size());
        cluster.createTopic(name, 1, 3, Map.of());
        configureGroup(cluster, name);
    }

    /** Sets a group config, which the previous release stores in another form. */
    private static void configureGroup(ProcessCluster cluster, String group) throws Exception {
        var set = new ConfigEntry("consumer.session.timeout.ms", "50000");
        var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        var change = List.of(new AlterConfigOp(set, AlterConfigOp.OpType.SET));
        cluster.admin().incrementalAlterConfigs(Map.of(resource, change)).all().get();
    }

    private static long committed(CommittingMember member) {
        return member.acknowledged().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private static void awaitMore(SteadyProducer producer) {
        long before = producer.acknowledged();
        Await.until("records", SOON, () -> producer.acknowledged() > before + 500);
    }
}
