package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasAfterAppendException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests other ways to lose a node than kill -9: a controlled shutdown, a frozen process, and too few in-sync replicas.
 * {@code ClientPauseTest} bounds the pauses that the first two cause.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class NodeLossIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The exit status after SIGTERM of a JVM that ran its shutdown hooks: 128 + 15. */
    private static final int TERMINATED = 143;

    /** Only the suspect timeout expires: a frozen broker is fenced early while the others still send heartbeats. */
    private final ProcessCluster cluster = ProcessCluster.start(
            LongTimeouts.of(ClusterSpec.combined("node-loss", 3)).with("broker.suspect.timeout.ms", "1500"));

    @BeforeEach
    void startStoppedNodes() {
        cluster.nodes().stream().filter(n -> !n.alive()).forEach(NodeProcess::start);
        cluster.awaitWhole();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void controlledShutdownMovesLeadershipBeforeTheProcessExits() throws Exception {
        cluster.createTopic("clean", 3, 3, Map.of("min.insync.replicas", "2"));
        try (var producer = new SteadyProducer(cluster.client(LongTimeouts.CLIENT), "clean", 3, 200, 100)) {
            producer.awaitProgress(200, TIMEOUT);
            NodeProcess leader = cluster.leader(new TopicPartition("clean", 0));
            leader.terminate();
            assertEquals(TERMINATED, leader.waitForExit(TIMEOUT), leader::logTail);
            assertTrue(
                    cluster.leaders("clean").values().stream().noneMatch(l -> l == leader.id()),
                    "a stopped node is still listed as a leader");
            producer.awaitProgress(200, TIMEOUT);
            assertNoLoss("clean", producer.finish());
            if (Distribution.underTest().isOdradek()) {
                // The node has logged the change itself, so it was still running.
                var moved = Pattern.compile(
                        "Changed the leader of clean-0 from " + leader.id() + " to \\d.*; cause: controlled-shutdown");
                assertTrue(moved.matcher(Files.readString(leader.logFile())).find(), leader::logTail);
            }
        }
    }

    @Test
    void frozenLeaderIsReplacedAndCannotHarmWhenItWakes() throws Exception {
        NodeProcess controller = cluster.activeController();
        freeze("frozen", node -> node.id() != controller.id());
    }

    /** The controller that monitors the brokers is frozen too, so they must find a new one. */
    @Test
    void frozenLeaderThatIsTheActiveControllerIsReplaced() throws Exception {
        NodeProcess controller = cluster.activeController();
        freeze("frozen-controller", node -> node.id() == controller.id());
    }

    private void freeze(String topic, Predicate<NodeProcess> which) throws Exception {
        cluster.createTopic(topic, 3, 3, Map.of("min.insync.replicas", "2"));
        // The client learns of the new leader while it still has requests in flight to the frozen one.
        Map<String, Object> client = cluster.client(Map.of("metadata.max.age.ms", "500"));
        try (var producer = new SteadyProducer(client, topic, 3, 200, 100)) {
            producer.awaitProgress(200, TIMEOUT);
            NodeProcess leader = cluster.brokers().stream()
                    .filter(which)
                    .filter(n -> cluster.leaders(topic).containsValue(n.id()))
                    .findFirst()
                    .orElseThrow();
            NodeProcess other = cluster.brokers().stream()
                    .filter(n -> n != leader)
                    .findFirst()
                    .orElseThrow();
            leader.pause();
            // Query a running node directly: an admin client might pick the frozen one and block.
            try (var awake = new RawConnection(other.config().kafkaPort())) {
                Await.until(
                        "another node leads",
                        TIMEOUT,
                        () -> !leaders(awake, topic).contains(leader.id()));
                // The partition with requests in flight to the frozen node may wait for the client's timeout.
                long before = producer.acknowledged();
                Await.until("400 more acknowledgements", TIMEOUT, () -> producer.acknowledged() >= before + 400);
            } finally {
                leader.resume();
            }
            cluster.awaitInSync(topic, 3, TIMEOUT);
            producer.awaitProgress(200, TIMEOUT);
            assertNoLoss(topic, producer.finish());
        }
    }

    private static Set<Integer> leaders(RawConnection node, String topic) {
        try {
            var requested = new MetadataRequestData.MetadataRequestTopic().setName(topic);
            return node
                    .call(
                            (short) 12,
                            new MetadataRequestData().setTopics(List.of(requested)),
                            new MetadataResponseData())
                    .topics()
                    .stream()
                    .flatMap(t -> t.partitions().stream())
                    .map(MetadataResponsePartition::leaderId)
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void tooFewInSyncReplicasRejectWritesUntilRecovery() throws Exception {
        cluster.createTopic("strict", 1, 3, Map.of("min.insync.replicas", "3"));
        NodeProcess leader = cluster.leader(new TopicPartition("strict", 0));
        NodeProcess follower = cluster.brokers().stream()
                .filter(n -> n.id() != leader.id())
                .findFirst()
                .orElseThrow();
        var bytes = new ByteArraySerializer();
        // Disable retries, so that the first error is final and no timeout hides it.
        var settings = Map.of("retries", "0", "enable.idempotence", "false");
        try (var producer = new KafkaProducer<>(cluster.client(settings), bytes, bytes)) {
            Await.until("the new leader accepts records", TIMEOUT, () -> isAccepted(producer, 0));
            follower.kill();
            cluster.awaitInSync("strict", 2, TIMEOUT);
            // The leader may learn of the smaller ISR slightly later, and has then already appended the record.
            int rejected = IntStream.range(1, 100)
                    .filter(i -> isRejectedBeforeAppend(producer, i))
                    .findFirst()
                    .orElseThrow();
            follower.start();
            cluster.awaitInSync("strict", 3, TIMEOUT);
            Await.until("records are accepted again", TIMEOUT, () -> isAccepted(producer, 101));

            var found = new HashSet<Integer>();
            TopicReader.readAll(cluster.client(Map.of()), "strict", 1)
                    .getFirst()
                    .forEach(r -> found.add((int) r.value()[0]));
            assertTrue(found.containsAll(Set.of(0, 101)), found::toString);
            assertFalse(found.contains(rejected), "a rejected record is in the log");
        }
    }

    /** Retries are disabled in the client, so retriable errors from a leader that is not ready surface here. */
    private static boolean isAccepted(KafkaProducer<byte[], byte[]> producer, int i) throws InterruptedException {
        try {
            producer.send(numbered(i)).get();
            return true;
        } catch (ExecutionException e) {
            assertInstanceOf(RetriableException.class, e.getCause());
            return false;
        }
    }

    private static boolean isRejectedBeforeAppend(KafkaProducer<byte[], byte[]> producer, int i) {
        var error = assertThrows(
                ExecutionException.class, () -> producer.send(numbered(i)).get());
        if (error.getCause() instanceof NotEnoughReplicasException) {
            return true;
        }
        assertInstanceOf(NotEnoughReplicasAfterAppendException.class, error.getCause());
        return false;
    }

    private static ProducerRecord<byte[], byte[]> numbered(int i) {
        return new ProducerRecord<>("strict", 0, null, new byte[] {(byte) i});
    }

    private void assertNoLoss(String topic, List<ProduceResults> results) {
        var read = TopicReader.readAll(cluster.client(Map.of()), topic, results.size());
        Verdict verdict = Verdict.of(results, read);
        System.out.println("  " + verdict);
        assertTrue(verdict.clean(), verdict::toString);
    }
}
