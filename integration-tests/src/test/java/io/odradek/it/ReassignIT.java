package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reassigns a topic under load to other brokers and back, with one target broker down at first. No acknowledged record
 * is lost, the old replicas are deleted, and the preferred replicas end up leading. Writes continue although
 * {@link LongTimeouts no timeout expires}.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class ReassignIT {
    private static final String TOPIC = "nomad";
    private static final int PARTITIONS = 6;
    private static final int BROKERS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path files;

    private final ProcessCluster cluster = ProcessCluster.formatted(
            LongTimeouts.of(ClusterSpec.combined("reassign", BROKERS))
                    .with("leader.imbalance.check.interval.seconds", "1"),
            Distribution.underTest());
    private final Tools tools = Tools.of(cluster);

    @BeforeEach
    void startCluster() throws Exception {
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void aTopicUnderLoadMovesAndReturnsAndLeadersAreThePreferredOnes() throws Exception {
        Path back = plan("back", replicas());
        List<List<Integer>> target = moved(replicas());
        Path outbound = plan("there", target);
        List<ProduceResults> results;
        try (var producer = new SteadyProducer(cluster.client(LongTimeouts.CLIENT), TOPIC, PARTITIONS, 200, 200)) {
            Await.until("1000 records are acknowledged", TIMEOUT, () -> producer.acknowledged() > 1_000);
            int controller = cluster.activeController().id();
            NodeProcess victim = cluster.brokers().stream()
                    .filter(n -> n.id() != controller)
                    .findFirst()
                    .orElseThrow();
            victim.kill();
            move(target);
            assertFalse(activeReassignments().isEmpty(), "the reassignment completed although a target broker is down");
            assertTrue(reassign("--verify", outbound).contains("still in progress"));
            producer.awaitProgress(50, TIMEOUT);
            victim.start();
            Await.until(
                    "the reassignment completes",
                    TIMEOUT,
                    () -> activeReassignments().isEmpty());
            assertMoved(outbound);
            producer.awaitProgress(50, TIMEOUT);
            String started = reassign("--execute", back);
            assertTrue(started.contains("Successfully started partition reassignments"), started);
            Await.until(
                    "the reverse reassignment completes",
                    TIMEOUT,
                    () -> activeReassignments().isEmpty());
            assertMoved(back);
            Await.until("preferred leaders", TIMEOUT, this::preferredLead);
            producer.awaitProgress(50, TIMEOUT);
            awaitOldReplicasDeleted();

            NodeProcess restarted = cluster.leader(new TopicPartition(TOPIC, 0));
            restarted.kill();
            Await.until("another leader", TIMEOUT, () -> !preferredLead());
            restarted.start();
            Await.until("the preferred leaders again", TIMEOUT, this::preferredLead);
            producer.awaitProgress(50, TIMEOUT);
            results = producer.finish();
        }
        Verdict verdict = Verdict.of(results, TopicReader.readAll(cluster.client(Map.of()), TOPIC, PARTITIONS));
        assertTrue(verdict.clean(), verdict::toString);
    }

    private List<List<Integer>> replicas() {
        return cluster.partitions(TOPIC).stream()
                .map(p -> p.replicas().stream().map(Node::id).toList())
                .toList();
    }

    /** Adds the broker that has no replica, and makes the last remaining replica the preferred leader. */
    private List<List<Integer>> moved(List<List<Integer>> replicas) {
        List<Integer> all = cluster.brokers().stream().map(NodeProcess::id).toList();
        return replicas.stream()
                .map(r -> {
                    int other = all.stream()
                            .filter(id -> !r.contains(id))
                            .findFirst()
                            .orElse(-1);
                    return List.of(r.getLast(), other, r.get(1));
                })
                .toList();
    }

    private void move(List<List<Integer>> target) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        for (int p = 0; p < target.size(); p++) {
            moves.put(new TopicPartition(TOPIC, p), Optional.of(new NewPartitionReassignment(target.get(p))));
        }
        cluster.admin().alterPartitionReassignments(moves).all().get();
    }

    private Path plan(String name, List<List<Integer>> replicas) throws Exception {
        String entries = IntStream.range(0, replicas.size())
                .mapToObj(p -> "{\"topic\":\"%s\",\"partition\":%d,\"replicas\":[%s]}"
                        .formatted(TOPIC, p, ids(replicas.get(p))))
                .collect(Collectors.joining(","));
        return Files.writeString(files.resolve(name + ".json"), "{\"version\":1,\"partitions\":[" + entries + "]}");
    }

    private static String ids(List<Integer> replicas) {
        return replicas.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private String reassign(String action, Path plan) {
        return tools.command("kafka-reassign-partitions.sh", action, "--reassignment-json-file", plan.toString())
                .run()
                .ok();
    }

    private Map<?, ?> activeReassignments() throws Exception {
        return cluster.admin().listPartitionReassignments().reassignments().get();
    }

    private void assertMoved(Path plan) {
        String status = reassign("--verify", plan);
        assertEquals(
                PARTITIONS,
                status.lines().filter(l -> l.endsWith("is completed.")).count(),
                status);
    }

    private boolean preferredLead() {
        return cluster.partitions(TOPIC).stream().allMatch(ReassignIT::preferredLeads);
    }

    private static boolean preferredLeads(TopicPartitionInfo partition) {
        return partition.leader() != null
                && partition.leader().id() == partition.replicas().getFirst().id();
    }

    private void awaitOldReplicasDeleted() {
        List<List<Integer>> replicas = replicas();
        List<Integer> brokers = cluster.brokers().stream().map(NodeProcess::id).toList();
        Await.until(
                "brokers have deleted the logs that they no longer replicate",
                TIMEOUT,
                () -> cluster.admin().describeLogDirs(brokers).allDescriptions().get().entrySet().stream()
                        .allMatch(e -> hostsOnly(e.getKey(), e.getValue(), replicas)));
    }

    private static boolean hostsOnly(int broker, Map<String, LogDirDescription> dirs, List<List<Integer>> replicas) {
        return dirs.values().stream()
                .flatMap(dir -> dir.replicaInfos().keySet().stream())
                .filter(tp -> tp.topic().equals(TOPIC))
                .allMatch(tp -> replicas.get(tp.partition()).contains(broker));
    }
}
