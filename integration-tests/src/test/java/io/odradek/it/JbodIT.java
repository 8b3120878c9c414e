package io.odradek.it;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.disk.FailingDisk;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.LogDirNotFoundException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests brokers with two log directories each, under load. When a directory fails, only its replicas go offline, until
 * the broker restarts with a working disk. No acknowledged record is lost, and writes continue although
 * {@link LongTimeouts no timeout expires}.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@SideBySide
final class JbodIT {
    private static final String TOPIC = "spread";
    private static final int PARTITIONS = 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ProcessCluster cluster = ProcessCluster.start(LongTimeouts.of(ClusterSpec.combined("jbod", 3))
            .with("log.dirs", "{dir}/data,{dir}/more")
            .withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dodradek.disk=" + FailingDisk.class.getName())
            .withEnvironment("CLASSPATH", classes()));

    private final Tools tools = Tools.of(cluster);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path files;

    private static String classes() {
        return Path.of(FailingDisk.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath())
                .toString();
    }

    @BeforeEach
    void createTopic() throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        cluster.awaitInSync(TOPIC, 3, TIMEOUT);
    }

    @AfterEach
    void deleteTopic() throws Exception {
        cluster.admin().deleteTopics(List.of(TOPIC)).all().get();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void onlyReplicasInAFailedDirectoryGoOfflineUntilItIsRepaired() throws Exception {
        List<ProduceResults> results;
        try (var producer = new SteadyProducer(cluster.client(LongTimeouts.CLIENT), TOPIC, PARTITIONS, 100, 200)) {
            Await.until("1000 records are acknowledged", TIMEOUT, () -> producer.acknowledged() > 1_000);
            NodeProcess victim = victim();
            Path more = secondLogDir(victim);
            Set<Integer> affected = partitionsIn(victim, more);
            assertEquals(PARTITIONS / 2, affected.size(), "new partitions go to the directory with the fewest");

            Files.createFile(FailingDisk.markerFile(more));
            Await.until(
                    "other brokers lead the partitions of the failed directory",
                    TIMEOUT,
                    () -> isOutOfIsr(victim, affected));
            producer.awaitProgress(50, TIMEOUT);
            assertTrue(victim.alive(), "the process keeps running");
            assertTrue(
                    cluster.partitions(TOPIC).stream().anyMatch(p -> leader(p) == victim.id() && hasFullIsr(p)),
                    "the broker keeps leading the partitions in its other directory");
            LogDirDescription offline = describe(victim, more);
            assertInstanceOf(KafkaStorageException.class, offline.error());
            assertNull(describe(victim, victim.config().dataDir()).error());

            restart(victim);
            Await.until("the unaffected partitions are back in sync", TIMEOUT, () -> othersHaveFullIsr(affected));
            assertTrue(isOutOfIsr(victim, affected), "offline replicas are not re-created in another directory");
            assertTrue(copiesOf(affected, victim.config().dataDir()).isEmpty());
            assertInstanceOf(KafkaStorageException.class, describe(victim, more).error());

            Files.delete(FailingDisk.markerFile(more));
            restart(victim);
            cluster.awaitInSync(TOPIC, 3, TIMEOUT);
            assertEquals(affected, partitionsIn(victim, more));
            producer.awaitProgress(50, TIMEOUT);
            results = producer.finish();
        }
        Verdict verdict = Verdict.of(results, TopicReader.readAll(cluster.client(Map.of()), TOPIC, PARTITIONS));
        assertTrue(verdict.clean(), verdict::toString);
    }

    @Test
    @Order(2)
    void replicasUnderLoadMoveToAnotherDirectoryAndSurviveAKill() throws Exception {
        List<ProduceResults> results;
        NodeProcess node = cluster.node(1);
        Path data = node.config().dataDir();
        try (var producer = new SteadyProducer(cluster.client(LongTimeouts.CLIENT), TOPIC, PARTITIONS, 100, 200)) {
            Await.until("1000 records are acknowledged", TIMEOUT, () -> producer.acknowledged() > 1_000);
            Set<Integer> all = partitionsIn(node, data);
            Set<Integer> moved = partitionsIn(node, secondLogDir(node));
            all.addAll(moved);
            assertInstanceOf(LogDirNotFoundException.class, move(node, moved, Path.of("/none")));
            assertNull(move(node, moved, data));
            Await.until(
                    "the replicas are in the other directory",
                    TIMEOUT,
                    () -> partitionsIn(node, data).equals(all)
                            && partitionsIn(node, secondLogDir(node)).isEmpty());
            assertTrue(copiesOf(moved, secondLogDir(node)).isEmpty());
            Map<TopicPartition, Long> ends = endOffsets();
            Await.until("every partition receives new records", TIMEOUT, () -> haveGrown(ends));
            cluster.awaitInSync(TOPIC, 3, TIMEOUT);
            node.kill();
            Await.until(
                    "the killed broker has left every ISR",
                    TIMEOUT,
                    () -> cluster.partitions(TOPIC).stream().noneMatch(JbodIT::hasFullIsr));
            node.start();
            cluster.awaitWhole();
            cluster.awaitInSync(TOPIC, 3, TIMEOUT);
            assertEquals(all, partitionsIn(node, data));
            moveByCommand(node, moved, secondLogDir(node));
            assertEquals(moved, partitionsIn(node, secondLogDir(node)));
            producer.awaitProgress(50, TIMEOUT);
            results = producer.finish();
        }
        Verdict verdict = Verdict.of(results, TopicReader.readAll(cluster.client(Map.of()), TOPIC, PARTITIONS));
        System.out.println("JbodIT: replicas moved; " + verdict);
        assertTrue(verdict.clean(), verdict::toString);
    }

    /** Runs last, because it leaves the directories cordoned. */
    @Test
    @Order(3)
    void newReplicasAvoidCordonedDirectories() throws Exception {
        NodeProcess node = cluster.node(1);
        Command.Result typo = cordon(secondLogDir(node) + "x");
        assertTrue(typo.toString().contains("this broker's log directories"), typo::toString);
        String unchecked = "cordoned.log.dirs=" + secondLogDir(node) + "x";
        Command.Result everywhere = tools.command(
                        "kafka-configs.sh", "--alter", "--broker-defaults", "--add-config", unchecked)
                .run();
        assertTrue(everywhere.toString().contains("broker id must be specified"), everywhere::toString);
        cordon(secondLogDir(node).toString()).ok();
        Await.until("new replicas are only in the other directory", TIMEOUT, () -> {
            String topic = "beside-" + System.nanoTime();
            cluster.createTopic(topic, 2, 3, Map.of());
            cluster.awaitInSync(topic, 3, TIMEOUT);
            return !Files.exists(secondLogDir(node).resolve(topic + "-0"))
                    && !Files.exists(secondLogDir(node).resolve(topic + "-1"));
        });
        cordon("*").ok();
        Await.until("new replicas are only on the other brokers", TIMEOUT, () -> {
            String topic = "elsewhere-" + System.nanoTime();
            cluster.createTopic(topic, 3, 2, Map.of());
            return cluster.partitions(topic).stream()
                    .flatMap(at -> at.replicas().stream())
                    .noneMatch(replica -> replica.id() == node.id());
        });
    }

    private Command.Result cordon(String directories) {
        return tools.command(
                        "kafka-configs.sh",
                        "--alter",
                        "--broker",
                        "1",
                        "--add-config",
                        "cordoned.log.dirs=" + directories)
                .run();
    }

    private void moveByCommand(NodeProcess node, Set<Integer> partitions, Path to) throws IOException {
        String entries = cluster.partitions(TOPIC).stream()
                .filter(p -> partitions.contains(p.partition()))
                .map(p -> entry(p, node, to))
                .collect(Collectors.joining(","));
        Path plan = Files.writeString(files.resolve("plan.json"), "{\"version\":1,\"partitions\":[" + entries + "]}");
        String output = tools.command(
                        "kafka-reassign-partitions.sh",
                        "--execute",
                        "--reassignment-json-file",
                        plan.toString(),
                        "--replica-alter-log-dirs-throttle",
                        "50000000")
                .run()
                .ok();
        assertEquals("50000000", moveThrottle(node));
        assertTrue(output.contains("Successfully started log directory moves for: "), output);
        Await.until(
                "--verify reports all moves as completed",
                TIMEOUT,
                () -> reassign("--verify", plan)
                                .lines()
                                .filter(l -> l.endsWith(" completed successfully."))
                                .count()
                        == partitions.size());
        assertEquals("unset", moveThrottle(node));
        String told = tools.command("kafka-log-dirs.sh", "--describe", "--broker-list", "1")
                .run()
                .ok();
        assertTrue(told.contains("\"logDir\":\"" + to + "\""), told);
    }

    private String moveThrottle(NodeProcess node) {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node.id()));
        try (Admin admin = Admin.create(cluster.client(Map.of()))) {
            var configs = admin.describeConfigs(List.of(broker))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            var throttle =
                    Objects.requireNonNull(configs.get(broker)).get("replica.alter.log.dirs.io.max.bytes.per.second");
            return throttle == null ? "unset" : throttle.value();
        }
    }

    private static String entry(TopicPartitionInfo at, NodeProcess node, Path to) {
        return "{\"topic\":\"%s\",\"partition\":%d,\"replicas\":%s,\"log_dirs\":[%s]}"
                .formatted(
                        TOPIC,
                        at.partition(),
                        at.replicas().stream().map(Node::id).toList(),
                        at.replicas().stream()
                                .map(n -> n.id() == node.id() ? "\"" + to + "\"" : "\"any\"")
                                .collect(Collectors.joining(",")));
    }

    private String reassign(String action, Path plan) {
        return tools.command("kafka-reassign-partitions.sh", action, "--reassignment-json-file", plan.toString())
                .run()
                .ok();
    }

    private Map<TopicPartition, Long> endOffsets() throws Exception {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        for (int p = 0; p < PARTITIONS; p++) {
            request.put(new TopicPartition(TOPIC, p), OffsetSpec.latest());
        }
        Map<TopicPartition, Long> ends = new HashMap<>();
        cluster.admin().listOffsets(request).all().get().forEach((at, result) -> ends.put(at, result.offset()));
        return ends;
    }

    private boolean haveGrown(Map<TopicPartition, Long> before) throws Exception {
        return endOffsets().entrySet().stream()
                .allMatch(end -> end.getValue() > before.getOrDefault(end.getKey(), 0L) + 50);
    }

    private @Nullable Throwable move(NodeProcess node, Set<Integer> partitions, Path to) throws InterruptedException {
        Map<TopicPartitionReplica, String> moves = new HashMap<>();
        for (int p : partitions) {
            moves.put(new TopicPartitionReplica(TOPIC, p, node.id()), to.toString());
        }
        try {
            cluster.admin().alterReplicaLogDirs(moves).all().get();
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    /** Returns a broker that leads partitions in both directories and is not the active controller. */
    private NodeProcess victim() throws Exception {
        int controller = cluster.activeController().id();
        for (NodeProcess node : cluster.brokers()) {
            Set<Integer> more = partitionsIn(node, secondLogDir(node));
            Map<Integer, Integer> leaders = cluster.leaders(TOPIC);
            boolean leadsThere = more.stream().anyMatch(p -> leaders.getOrDefault(p, -1) == node.id());
            boolean leadsElsewhere =
                    leaders.entrySet().stream().anyMatch(e -> e.getValue() == node.id() && !more.contains(e.getKey()));
            if (node.id() != controller && leadsThere && leadsElsewhere) {
                return node;
            }
        }
        throw new AssertionError("no broker leads partitions in both directories");
    }

    private static Path secondLogDir(NodeProcess node) {
        return node.config().dir().resolve("more");
    }

    private LogDirDescription describe(NodeProcess node, Path directory) throws Exception {
        Map<String, LogDirDescription> of = requireNonNull(cluster.admin()
                .describeLogDirs(List.of(node.id()))
                .allDescriptions()
                .get()
                .get(node.id()));
        return requireNonNull(of.get(directory.toString()));
    }

    private Set<Integer> partitionsIn(NodeProcess node, Path directory) throws Exception {
        Set<Integer> partitions = new TreeSet<>();
        describe(node, directory).replicaInfos().forEach((at, info) -> {
            if (at.topic().equals(TOPIC) && !info.isFuture()) {
                partitions.add(at.partition());
            }
        });
        return partitions;
    }

    private static Set<String> copiesOf(Set<Integer> partitions, Path directory) throws IOException {
        Set<String> found = new TreeSet<>();
        for (int p : partitions) {
            Path copy = directory.resolve(TOPIC + "-" + p);
            if (Files.exists(copy)) {
                found.add(copy.toString());
            }
        }
        return found;
    }

    private static int leader(TopicPartitionInfo partition) {
        return partition.leader() == null ? -1 : partition.leader().id();
    }

    private static boolean hasFullIsr(TopicPartitionInfo partition) {
        return partition.isr().size() == 3;
    }

    private boolean isOutOfIsr(NodeProcess victim, Set<Integer> affected) {
        return cluster.partitions(TOPIC).stream()
                .filter(p -> affected.contains(p.partition()))
                .allMatch(p -> leader(p) >= 0
                        && leader(p) != victim.id()
                        && p.isr().stream().noneMatch(n -> n.id() == victim.id()));
    }

    private boolean othersHaveFullIsr(Set<Integer> affected) {
        return cluster.partitions(TOPIC).stream()
                .filter(p -> !affected.contains(p.partition()))
                .allMatch(JbodIT::hasFullIsr);
    }

    private static void restart(NodeProcess node) {
        node.stop(TIMEOUT);
        assertFalse(node.alive());
        node.start();
    }
}
