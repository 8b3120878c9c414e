package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import io.odradek.tools.balance.BalanceCommand;
import io.odradek.tools.balance.ContinuousBalance;
import io.odradek.tools.cli.Json;
import io.odradek.tools.partitions.AdminResults;
import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.state.ClusterReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code kafka-balance.sh} through a sequence of operations on one skewed cluster, while a producer writes. */
@ExtendWith(LogTails.class)
@SideBySide
final class BalanceIT {
    private static final int PARTITIONS = 30;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, SkewedTopic.NAME);
    private static final Set<String> OPERATOR_THROTTLES = Set.of(
            "2 follower.replication.throttled.rate=900000000", "skewed leader.replication.throttled.replicas=0:1");

    @TempDir
    private Path files;

    @Test
    void aSkewedClusterIsEvenedOutRolledBackAndDrained() throws Exception {
        try (var cluster =
                ProcessCluster.start(ClusterSpec.combined("balance", 3).with("log.dirs", "{dir}/data,{dir}/more"))) {
            var topic = new SkewedTopic(cluster, PARTITIONS);
            topic.create();
            set(cluster, ReplicationThrottles.broker(2), "follower.replication.throttled.rate", "900000000");
            set(cluster, TOPIC, ReplicationThrottles.LEADERS, "0:1");
            var client = cluster.client(Map.of());
            try (var producer = new SteadyProducer(client, SkewedTopic.NAME, PARTITIONS, 2, 50)) {
                aProposalChangesNothing(cluster, topic);
                aRunIsStoppedFromElsewhereAndResumed(cluster, topic);
                aRollbackPausesContinuousBalancing(cluster, topic);
                aSuccessorCleansUpAndFinishes(cluster, topic);
                cordonsAreDrained(cluster, topic);
                var results = producer.finish();
                var numbered = TopicReader.readAll(client, SkewedTopic.NAME, PARTITIONS).stream()
                        .map(records -> records.stream()
                                .filter(r -> r.value().length < 1000)
                                .toList())
                        .toList();
                Verdict verdict = Verdict.of(results, numbered);
                assertTrue(verdict.clean() && verdict.refused() + verdict.unknown() == 0, verdict::toString);
            }
        }
    }

    private static void aProposalChangesNothing(ProcessCluster cluster, SkewedTopic topic) throws Exception {
        String json =
                balance(cluster, "--json", "--sample-seconds", "1").result().ok();
        assertTrue(
                Json.parse(json) instanceof Map<?, ?> plan
                        && plan.get("bytesToCopy") instanceof Long bytes
                        && bytes > 0,
                json);
        balance(cluster, "--rollback").fails("has not been balanced yet");
        assertEquals(topic.original(), topic.replicas());
        assertEquals(Set.of(SkewedTopic.NAME), new ClusterReader(cluster.admin()).topics());
    }

    private static void aRunIsStoppedFromElsewhereAndResumed(ProcessCluster cluster, SkewedTopic topic)
            throws Exception {
        ToolCall slow = balance(cluster, "--execute", "--sample-seconds", "0", "--throttle", "1kB");
        Await.until("moves", TIMEOUT, () -> isMoving(cluster) || slow.isDone());
        ToolCall status = balance(cluster, "--status");
        balance(cluster, "--execute").fails("Another balancer is running");
        assertTrue(status.result().ok().contains("is running"));
        balance(cluster, "--stop").result().ok();
        slow.fails("--stop");
        awaitClean(cluster);
        System.out.print(
                balance(cluster, "--resume", "--throttle", "100MB").result().ok());
        topic.awaitEven();
        awaitClean(cluster);
    }

    private static void aRollbackPausesContinuousBalancing(ProcessCluster cluster, SkewedTopic topic) throws Exception {
        balance(cluster, "--rollback").result().ok();
        rounds(cluster, 2);
        Await.until(
                "the original assignment is restored",
                TIMEOUT,
                () -> topic.original().equals(topic.replicas()));
        awaitClean(cluster);
        balance(cluster, "--resume").result().ok();
    }

    private void aSuccessorCleansUpAndFinishes(ProcessCluster cluster, SkewedTopic topic) throws Exception {
        String script = Path.of("../deploy/target/odradek/bin/kafka-balance.sh")
                .toAbsolutePath()
                .toString();
        var line = List.of(
                script,
                "--bootstrap-server",
                cluster.bootstrap(),
                "--continuous",
                "--interval-seconds",
                "1",
                "--throttle",
                "1kB");
        try (var first = BackgroundProcess.start(line, files, Map.of(), files.resolve("output"))) {
            Await.until(
                    "throttled reassignments are in progress",
                    TIMEOUT,
                    () -> isMoving(cluster) && !throttles(cluster).equals(OPERATOR_THROTTLES));
            first.kill();
        }
        try (var successor = continuous(cluster)) {
            Await.until("the cluster is balanced", TIMEOUT, () -> {
                successor.run();
                return topic.sizeSkew() <= 10 && topic.leaderSkew() <= 10;
            });
        }
        awaitClean(cluster);
        var even = topic.replicas();
        rounds(cluster, 2);
        assertEquals(even, topic.replicas());
    }

    private static void cordonsAreDrained(ProcessCluster cluster, SkewedTopic topic) throws Exception {
        String old = cluster.node(1).config().dir().resolve("more").toString();
        assertTrue(topic.bytes(1).containsKey(old));
        set(cluster, ReplicationThrottles.broker(1), "cordoned.log.dirs", old);
        set(cluster, ReplicationThrottles.broker(3), "cordoned.log.dirs", "*");
        System.out.print(balance(cluster, "--execute", "--sample-seconds", "1", "--throttle", "100MB")
                .result()
                .ok());
        Await.until(
                "the cordoned log directories are empty",
                TIMEOUT,
                () -> topic.bytes(3).isEmpty() && !topic.bytes(1).containsKey(old));
        awaitClean(cluster);
    }

    private static ToolCall balance(ProcessCluster cluster, String... args) {
        return new ToolCall(new BalanceCommand(), cluster, args);
    }

    private static ContinuousBalance continuous(ProcessCluster cluster) {
        return new ContinuousBalance(
                Map.of("bootstrap.servers", cluster.bootstrap()),
                Map.of("balance.throttle.bytes.per.second", "100000000"));
    }

    private static void rounds(ProcessCluster cluster, int count) {
        try (var balance = continuous(cluster)) {
            IntStream.range(0, count).forEach(_ -> balance.run());
        }
    }

    private static void set(ProcessCluster cluster, ConfigResource resource, String key, String value) {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        AdminResults.of(cluster.admin()
                .incrementalAlterConfigs(Map.of(resource, List.of(change)))
                .all());
        Await.until(
                key,
                TIMEOUT,
                () -> AdminResults.of(cluster.admin()
                                .describeConfigs(List.of(resource))
                                .all())
                        .values()
                        .stream()
                        .allMatch(c -> value.equals(c.get(key).value())));
    }

    private static boolean isMoving(ProcessCluster cluster) {
        return !AdminResults.of(cluster.admin().listPartitionReassignments().reassignments())
                .isEmpty();
    }

    private static void awaitClean(ProcessCluster cluster) {
        Await.until(
                "no reassignment is in progress and only the operator's throttles remain",
                TIMEOUT,
                () -> !isMoving(cluster) && throttles(cluster).equals(OPERATOR_THROTTLES));
    }

    private static Set<String> throttles(ProcessCluster cluster) {
        var resources = List.of(
                TOPIC, ReplicationThrottles.broker(1), ReplicationThrottles.broker(2), ReplicationThrottles.broker(3));
        Set<String> set = new HashSet<>();
        AdminResults.of(cluster.admin().describeConfigs(resources).all())
                .forEach((resource, config) -> config.entries().stream()
                        .filter(e ->
                                e.name().contains("throttled") && e.source() != ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                        .forEach(e -> set.add(resource.name() + " " + e.name() + "=" + e.value())));
        return set;
    }
}
