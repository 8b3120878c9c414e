package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A controller of a static quorum ({@code controller.quorum.voters}) loses its disk. A blank voter and a lagging voter
 * do not form a majority, and the blank one regains its vote without operator action.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class StaticVotersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long LEADERLESS_MS = 6_000;
    private static final List<String> TOPICS = List.of("kept-0", "kept-1", "kept-2");
    private static final int RECORDS = 100;

    @Test
    void blankAndLaggingControllersLoseNoTopic() throws Exception {
        var spec = ClusterSpec.separate("fixed-voters", 1, 3);
        try (var cluster = ProcessCluster.start(spec)) {
            Admin admin = cluster.admin();
            List<NodeProcess> controllers = cluster.nodes().stream()
                    .filter(n -> n.config().isController())
                    .toList();
            NodeProcess complete = controllers.get(0);
            NodeProcess blank = controllers.get(1);
            NodeProcess lagging = controllers.get(2);
            Await.until("three voters are caught up", TIMEOUT, () -> caughtUp(admin) == 3);

            lagging.kill();
            for (String topic : TOPICS) {
                cluster.createTopic(topic, 1, 1, Map.of());
            }
            write(cluster);
            complete.kill();
            blank.kill();
            ProcessCluster.wipe(blank);
            blank.format(cluster.clusterId());
            long before = Files.size(lagging.logFile());
            long beforeBlank = Files.size(blank.logFile());
            lagging.start();
            blank.start();
            awaitLogText(lagging, before, "voter " + blank.id() + " is on another disk than before");
            awaitLogText(blank, beforeBlank, "this voter is on another disk than before");
            long leaderlessSince = System.nanoTime();
            Await.until(
                    "the leaderless period has passed",
                    TIMEOUT,
                    () -> System.nanoTime() - leaderlessSince > LEADERLESS_MS * 1_000_000);
            assertFalse(logSince(lagging, before).contains(" became the leader of term "));
            assertFalse(logSince(blank, beforeBlank).contains(" became the leader of term "));

            complete.start();
            Await.until(
                    "all topics are listed",
                    TIMEOUT,
                    () -> admin.listTopics().names().get().containsAll(TOPICS));
            for (String topic : TOPICS) {
                var partition = new TopicPartition(topic, 0);
                var end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get();
                assertEquals(RECORDS, end.offset(), topic);
            }
            Set<Integer> all = controllers.stream().map(NodeProcess::id).collect(Collectors.toSet());
            Await.until(
                    "the controller with the new disk is a voter",
                    TIMEOUT,
                    () -> voters(admin).equals(all));
            Await.until("all voters are caught up", TIMEOUT, () -> caughtUp(admin) == 3);
            lagging.kill();
            cluster.createTopic("with-the-new-disk", 1, 1, Map.of());
            assertTrue(complete.alive() && blank.alive());
        }
    }

    private static void write(ProcessCluster cluster) throws Exception {
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("acks", "all")), new StringSerializer(), new StringSerializer())) {
            var sent = new ArrayList<java.util.concurrent.Future<?>>();
            for (String topic : TOPICS) {
                for (int i = 0; i < RECORDS; i++) {
                    sent.add(producer.send(new ProducerRecord<>(topic, "record " + i)));
                }
            }
            for (var each : sent) {
                each.get();
            }
        }
    }

    private static void awaitLogText(NodeProcess node, long from, String text) {
        Await.until(
                "node " + node.id() + " logs: " + text,
                TIMEOUT,
                () -> logSince(node, from).contains(text));
    }

    private static String logSince(NodeProcess node, long from) throws IOException {
        byte[] log = Files.readAllBytes(node.logFile());
        int at = (int) Math.min(from, log.length);
        return new String(log, at, log.length - at, StandardCharsets.UTF_8);
    }

    private static Set<Integer> voters(Admin admin) throws Exception {
        return quorum(admin).voters().stream()
                .map(QuorumInfo.ReplicaState::replicaId)
                .collect(Collectors.toSet());
    }

    private static long caughtUp(Admin admin) throws Exception {
        QuorumInfo info = quorum(admin);
        return info.voters().stream()
                .filter(v -> v.replicaId() == info.leaderId()
                        || v.lastCaughtUpTimestamp().orElse(-1) > 0)
                .count();
    }

    private static QuorumInfo quorum(Admin admin) throws Exception {
        return admin.describeMetadataQuorum().quorumInfo().get();
    }
}
