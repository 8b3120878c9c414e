package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.oracle.TopicReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An operator replaces a disk, forgets to mount it or restores it from a backup, on the last broker that has all
 * records. The other replicas must never truncate their logs to what that broker has afterwards.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class ReplacedDisksIT {
    private static final String TOPIC = "kept";
    private static final int PARTITIONS = 4;
    private static final int ROUND = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ProcessCluster cluster =
            ProcessCluster.start(ClusterSpec.separate("disks", 2, 1).with("log.dirs", "{dir}/data,{dir}/more"));

    private final Tools tools = Tools.of(cluster);
    private final NodeProcess one = cluster.node(1);
    private final NodeProcess two = cluster.node(2);

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static List<Path> disks(NodeProcess node) {
        return List.of(node.config().dataDir(), node.config().dir().resolve("more"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    private void createTopic() throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 2, Map.of("min.insync.replicas", "1"));
    }

    /** Writes one round of records to every partition with acks=all. */
    private void write() throws Exception {
        var bytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(cluster.client(Map.of("acks", "all")), bytes, bytes)) {
            List<Future<?>> futures = new ArrayList<>();
            for (int i = 0; i < ROUND * PARTITIONS; i++) {
                futures.add(producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, new byte[50])));
            }
            for (Future<?> future : futures) {
                future.get();
            }
        }
    }

    private void assertRecordCount(int rounds) {
        List<Integer> counts = TopicReader.readAll(cluster.client(Map.of()), TOPIC, PARTITIONS).stream()
                .map(List::size)
                .toList();
        assertEquals(List.of(ROUND * rounds, ROUND * rounds, ROUND * rounds, ROUND * rounds), counts);
    }

    private void awaitLeaders(String what, List<Integer> leaders) {
        Await.until(
                what,
                TIMEOUT,
                () -> List.copyOf(cluster.leaders(TOPIC).values()).equals(leaders));
    }

    /** Leaves broker 2 with one round of records and broker 1 with two, and both down. */
    private void oneIsAheadAndBothAreDown() throws Exception {
        createTopic();
        write();
        two.kill();
        write();
        one.kill();
    }

    @Test
    void blankDiskDoesNotLeadPartitionsOfTheOldDisk() throws Exception {
        oneIsAheadAndBothAreDown();
        for (Path disk : disks(one)) {
            Files.move(disk, disk.resolveSibling(disk.getFileName() + "-shelf"));
        }
        one.format(cluster.clusterId());
        one.start();
        two.start();
        cluster.awaitWhole();
        awaitLeaders("no partition has a leader", List.of());
        String explanation = tools.topics("--describe", "--topic", TOPIC).err();
        assertTrue(explanation.contains("broker 1 had all records is missing"), explanation);
        one.awaitLog("registered without its log directory");

        one.stop(TIMEOUT);
        awaitLeaders("still no partition has a leader", List.of());
        for (Path disk : disks(one)) {
            Files.move(disk, disk.resolveSibling(disk.getFileName() + "-blank"));
            Files.move(disk.resolveSibling(disk.getFileName() + "-shelf"), disk);
        }
        one.start();
        cluster.awaitInSync(TOPIC, 2, TIMEOUT);
        assertRecordCount(2);
    }

    @Test
    void uncleanElectionGivesUpRecordsOfTheOldDisk() throws Exception {
        oneIsAheadAndBothAreDown();
        for (Path disk : disks(one)) {
            Files.move(disk, disk.resolveSibling(disk.getFileName() + "-gone"));
        }
        one.format(cluster.clusterId());
        one.start();
        two.start();
        cluster.awaitWhole();
        tools.command("kafka-leader-election.sh", "--election-type", "unclean", "--all-topic-partitions")
                .run()
                .ok();
        cluster.awaitInSync(TOPIC, 2, TIMEOUT);
        assertRecordCount(1);
    }

    @Test
    void partitionsOnAnUnmountedDiskWaitForIt() throws Exception {
        oneIsAheadAndBothAreDown();
        Path more = disks(one).getLast();
        Path unmounted = more.resolveSibling("unmounted");
        Files.move(more, unmounted);
        Files.createDirectory(more);
        String output = one.format(cluster.clusterId(), "--new-node");
        assertTrue(output.contains("check that its disk is mounted"), output);
        one.start();
        two.start();
        cluster.awaitWhole();
        awaitLeaders("half of the partitions have a leader", List.of(1, 1));

        one.stop(TIMEOUT);
        Files.delete(more);
        Files.move(unmounted, more);
        one.start();
        cluster.awaitInSync(TOPIC, 2, TIMEOUT);
        assertRecordCount(2);
    }

    @Test
    void diskRestoredFromABackupCountsAsBehind() throws Exception {
        createTopic();
        write();
        one.stop(TIMEOUT);
        for (Path disk : disks(one)) {
            copy(disk, disk.resolveSibling(disk.getFileName() + "-backup"));
        }
        one.start();
        cluster.awaitInSync(TOPIC, 2, TIMEOUT);
        write();
        one.kill();
        two.kill();
        for (Path disk : disks(one)) {
            Files.move(disk, disk.resolveSibling(disk.getFileName() + "-gone"));
            Files.move(disk.resolveSibling(disk.getFileName() + "-backup"), disk);
        }
        one.start();
        one.awaitLog("is older than what it had acknowledged");
        awaitLeaders("no partition has a leader", List.of());
        two.start();
        cluster.awaitInSync(TOPIC, 2, TIMEOUT);
        assertRecordCount(2);
    }
}
