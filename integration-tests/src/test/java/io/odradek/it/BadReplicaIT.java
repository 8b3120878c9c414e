package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Damaged replicas on real processes and disks. The simulator's BadReplicaTest and FileDamageTest have the other cases. */
@ExtendWith(LogTails.class)
@SideBySide
final class BadReplicaIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int RECORDS = 30;

    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("bad-replica", 3));
    private final NodeProcess leader = cluster.node(1);
    private final Path data = leader.config().dataDir();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void lostFilesAreCopiedFromOtherReplicasOrReportedWithTheirOffsets() throws Exception {
        List<String> replicated = List.of("directory", "oldest", "middle");
        for (String topic : replicated) {
            create(topic, 2, List.of(1, 2, 3));
        }
        create("single", 1, List.of(1));
        cluster.stopAll(TIMEOUT);
        Command.of("rm", "-r", data.resolve("directory-0").toString()).run().ok();
        Files.delete(data.resolve("oldest-0/00000000000000000000.log"));
        Files.delete(data.resolve("middle-0/00000000000000000010.log"));
        Files.delete(data.resolve("single-0/00000000000000000010.log"));

        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        for (String topic : replicated) {
            cluster.awaitInSync(topic, 3, TIMEOUT);
            Await.until(
                    "node 1 leads " + topic,
                    TIMEOUT,
                    () -> cluster.leaders(topic).equals(Map.of(0, 1)));
            assertEquals(RECORDS, count(topic), topic);
        }
        leader.awaitLog(
                "Leading single-0 with a damaged log, because no other replica has more: offsets 10 to 19 are missing");
        assertEquals(RECORDS - 10, count("single"));
    }

    /** The simulator's BadReplicaTest has the same scenario. */
    @Soak
    @Test
    void theIntactFollowerLeadsAfterTheLeaderReturnedWithAnOlderDisk() throws Exception {
        create("pair", 1, List.of(1, 2));
        leader.stop(TIMEOUT);
        String backup = data + ".backup";
        Command.of("cp", "-a", data.toString(), backup).run().ok();
        leader.start();
        cluster.awaitWhole();
        Await.until("node 1 leads again", TIMEOUT, () -> cluster.leaders("pair").equals(Map.of(0, 1)));
        write("pair");

        // Pause all nodes first, so that no controller sees one die before the others.
        cluster.nodes().forEach(NodeProcess::pause);
        cluster.killAll();
        ProcessCluster.wipe(leader);
        Files.move(Path.of(backup), data);
        leader.start();
        cluster.node(3).start();
        Await.until(
                "two brokers serve",
                TIMEOUT,
                () -> cluster.admin().describeCluster().nodes().get().size() == 2
                        && cluster.leaders("pair").isEmpty());
        cluster.node(2).start();
        cluster.awaitInSync("pair", 2, TIMEOUT);
        assertEquals(2 * RECORDS, count("pair"));
    }

    @Test
    void lostMetadataFilesCostNoRecords() throws Exception {
        create("t", 2, List.of(1, 2, 3));

        leader.kill();
        Files.delete(data.resolve("meta.properties"));
        Files.delete(data.resolve("__cluster_metadata-0/00000000000000000001.raftlog"));
        leader.start();
        assertNotEquals(0, leader.waitForExit(TIMEOUT));
        write("t");
        leader.format(cluster.clusterId());
        leader.start();
        leader.awaitLog("has lost entries: it ends at entry 0");
        cluster.awaitInSync("t", 3, TIMEOUT);
        Await.until("node 1 leads again", TIMEOUT, () -> cluster.leaders("t").equals(Map.of(0, 1)));
        assertEquals(2 * RECORDS, count("t"));
    }

    /** The simulator's BlankControllersTest has the same scenario. */
    @Soak
    @Test
    void twoBlankControllersDoNotReplaceTheMetadataAndTheRecoveryStepsWork() throws Exception {
        create("t", 2, List.of(1, 2, 3));
        List<NodeProcess> blank = cluster.nodes().subList(0, 2);
        cluster.killAll();
        blank.forEach(BadReplicaIT::deleteMetadataLog);
        blank.forEach(NodeProcess::start);
        // Once the first node exits, the other one loses its quorum.
        Await.until(
                "a broker rejects the new quorum",
                TIMEOUT,
                () -> blank.stream()
                        .anyMatch(node -> !node.alive() && node.logTail().contains("run kafka-storage.sh recover")));

        cluster.killAll();
        blank.forEach(BadReplicaIT::deleteMetadataLog);
        cluster.node(3).start();
        cluster.node(2).start();
        cluster.node(2).awaitLog("It has no vote until a leader has brought it up to date");
        leader.start();
        cluster.awaitWhole();
        cluster.awaitInSync("t", 3, TIMEOUT);
        assertEquals(RECORDS, count("t"));
    }

    private static void deleteMetadataLog(NodeProcess node) {
        Command.of(
                        "rm",
                        "-r",
                        node.config().dataDir().resolve("__cluster_metadata-0").toString())
                .run()
                .ok();
    }

    private void create(String topic, int minIsr, List<Integer> replicas) throws Exception {
        var configs = Map.of("min.insync.replicas", "" + minIsr, "segment.ms", "9500", "retention.ms", "-1");
        cluster.admin()
                .createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)).configs(configs)))
                .all()
                .get();
        write(topic);
    }

    /** Timestamps one second apart, so ten records fill a segment. */
    private void write(String topic) throws Exception {
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("linger.ms", "0")), new StringSerializer(), new StringSerializer())) {
            for (int i = 1; i <= RECORDS; i++) {
                producer.send(new ProducerRecord<>(topic, 0, i * 1_000L, "key", "value"))
                        .get();
            }
        }
    }

    private int count(String topic) {
        return TopicReader.readAll(cluster.client(Map.of()), topic, 1)
                .getFirst()
                .size();
    }
}
