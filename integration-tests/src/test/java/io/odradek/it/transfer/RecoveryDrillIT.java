package io.odradek.it.transfer;

import static io.odradek.it.transfer.RecoveryManual.metadataDir;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.id.KafkaUuid;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.io.NioDisk;
import io.odradek.log.partition.PartitionMetadata;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Loses controller disks under load, and recovers with the commands of docs/operate/recovery.md. */
@ExtendWith(LogTails.class)
@SideBySide
final class RecoveryDrillIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String ONE_MACHINE = "Nodes on one machine";
    private static final String SEVERAL_MACHINES = "Nodes on several machines";

    @SuppressWarnings("NullAway.Init") // Every test starts one.
    private ProcessCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private RecoveryManual manual;

    /** The default retention deletes every record within a second, so a topic must not lose its config unnoticed. */
    private void start(ClusterSpec spec) throws IOException {
        cluster = ProcessCluster.start(spec.with("metadata.log.dir", "{dir}/meta")
                .with("offsets.topic.num.partitions", "3")
                .with("transaction.state.log.num.partitions", "3")
                .with("group.initial.rebalance.delay.ms", "0")
                .with("log.retention.ms", "100")
                .with("log.retention.check.interval.ms", "500")
                .with("log.initial.task.delay.ms", "0"));
        manual = new RecoveryManual(cluster);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void twoControllerDisksAreLostAndTheSurvivorIsBehind() throws Exception {
        start(ClusterSpec.combined("recover-two", 3).with("min.insync.replicas", "2"));
        try (var clients = new DrillClients(cluster)) {
            var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            cluster.admin()
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("anna", scram, "secret")))
                    .all()
                    .get();
            clients.beforeLoss();
            cluster.node(3).kill();
            var late = new NewTopic("late", Map.of(0, List.of(1, 2))).configs(DrillClients.LONG_RETENTION);
            cluster.admin().createTopics(List.of(late)).all().get();
            DrillClients.write(cluster, "late", "unknown to the survivor");
            awaitCopy(cluster.node(1), "late");
            cluster.killAll();
            TransferSteps.delete(metadataDir(cluster.node(1)));
            TransferSteps.delete(metadataDir(cluster.node(2)));
            ProcessCluster.wipe(cluster.node(2));

            manual.exchangeInventories(cluster.nodes());
            List<String> commands = manual.commands(SEVERAL_MACHINES);
            cluster.nodes().parallelStream().forEach(node -> manual.run(node, commands.get(1)));
            killHalfWay(cluster.node(1), commands.get(2));
            cluster.nodes().parallelStream().forEach(node -> manual.run(node, commands.get(2)));
            startAndCheck();

            clients.afterRecovery();
            assertEquals(List.of("unknown to the survivor"), DrillClients.values(cluster, "late"));
            assertEquals("86400000", retention("late"));
            assertEquals(
                    List.of("anna"),
                    cluster.admin().describeUserScramCredentials().users().get());

            clients.beforeLoss();
            recoverWithoutNode3AndLetItReturn();
            clients.afterRecovery();
            clients.verify();
        }
    }

    private void killHalfWay(NodeProcess node, String command) throws Exception {
        Path unfinished = metadataDir(node).resolve(RecoveryFiles.UNFINISHED);
        Process recovery = manual.start(node, command);
        try {
            while (recovery.isAlive() && !Files.exists(unfinished)) {
                LockSupport.parkNanos(200_000);
            }
        } finally {
            recovery.destroyForcibly().waitFor();
        }
        // A paused test may miss the moment.
        System.out.println("killed half-way: " + Files.exists(unfinished));
        if (Files.exists(unfinished)) {
            node.start();
            assertNotEquals(0, node.waitForExit(TIMEOUT));
            node.awaitLog("run the same kafka-storage.sh recover command again");
        }
    }

    private void recoverWithoutNode3AndLetItReturn() throws Exception {
        cluster.killAll();
        TransferSteps.delete(metadataDir(cluster.node(1)));
        TransferSteps.delete(metadataDir(cluster.node(2)));
        manual.run(manual.commands(ONE_MACHINE).getLast().replace("--config n3.properties", "--nodes 1,2"));
        cluster.nodes().reversed().forEach(NodeProcess::start);
        cluster.node(3).awaitLog("A quorum recovery has replaced the earlier of the two");
        TransferSteps.awaitInSync(cluster);

        cluster.node(3).stop(TIMEOUT);
        manual.commands("A node that returns later").forEach(manual::run);
        cluster.node(3).start();
        TransferSteps.awaitInSync(cluster);
        awaitThreeVoters();
    }

    @Test
    void allControllerDisksAreLostWithAndWithoutTheBrokersCopies() throws Exception {
        start(ClusterSpec.combined("recover-all", 3)
                .with(ClusterSpec.Quorum.INITIAL)
                .with("min.insync.replicas", "2"));
        try (var clients = new DrillClients(cluster)) {
            clients.beforeLoss();
            awaitCopy(cluster.node(1), "__consumer_offsets");
            loseAllControllers();
            manual.commands(ONE_MACHINE).forEach(manual::run);
            startAndCheck();
            clients.afterRecovery();
            assertEquals("86400000", retention("spool"));

            clients.beforeLoss();
            loseAllControllers();
            for (NodeProcess node : cluster.nodes()) {
                leaveAsRelease2Does(node.config().dataDir());
            }
            String report = manual.run(manual.commands(ONE_MACHINE).getLast() + " --nodes 1,2,3");
            assertTrue(report.contains("topic spool: retention and compaction are suspended"), report);
            cluster.nodes().forEach(NodeProcess::start);
            TransferSteps.awaitInSync(cluster);
            awaitThreeVoters();
            clients.afterRecovery();
            clients.verify();

            assertEquals("-1", retention("spool"));
            manual.run(manual.commands("Afterwards").getLast());
            assertEquals("100", retention("spool"));
        }
    }

    private void loseAllControllers() throws IOException {
        cluster.killAll();
        for (NodeProcess node : cluster.nodes()) {
            TransferSteps.delete(metadataDir(node));
        }
    }

    /** After it has joined blank controllers: no copy of the metadata, and every partition is a stray. */
    private static void leaveAsRelease2Does(Path logDir) throws IOException {
        NioDisk disk = new NioDisk();
        Files.deleteIfExists(logDir.resolve(RecoveryFiles.METADATA_COPY));
        Files.delete(logDir.resolve(".metadata-history"));
        for (Path entry : disk.list(logDir)) {
            if (ReplicaFolder.replica(String.valueOf(entry.getFileName())) != null) {
                String id = KafkaUuid.print(PartitionMetadata.read(disk, entry).orElseThrow());
                Files.move(entry, ReplicaFolder.aside(entry, id, ReplicaFolder.STRAY, 1));
            }
        }
    }

    @Test
    void aRecoveredBrokerRefusesTheDedicatedControllerThatWasReplaced() throws Exception {
        start(ClusterSpec.separate("recover-dedicated", 1, 1).with(ClusterSpec.Quorum.STANDALONE));
        NodeProcess broker = cluster.node(1);
        NodeProcess controller = cluster.node(101);
        cluster.createTopic("t", 1, 1, DrillClients.LONG_RETENTION);
        DrillClients.write(cluster, "t", "before");
        TransferSteps.stop(cluster);
        manual.run(controller, "mkdir old && mv data meta old");
        manual.run("bin/kafka-storage.sh recover --config n1.properties --config n101.properties");
        TransferSteps.start(cluster);
        controller.awaitLog("cause: quorum-recovery");
        cluster.createTopic("new", 1, 1, DrillClients.LONG_RETENTION);
        DrillClients.write(cluster, "t", "after");
        assertEquals(List.of("before", "after"), DrillClients.values(cluster, "t"));

        cluster.killAll();
        manual.run(controller, "rm -r data meta && mv old/* .");
        cluster.nodes().forEach(NodeProcess::start);
        assertNotEquals(0, broker.waitForExit(TIMEOUT));
        broker.awaitLog("Stop the controllers that did not take part in the recovery");
        assertTrue(Files.isDirectory(broker.config().dataDir().resolve("new-0")));
    }

    @Test
    void noOffsetOfALostPartitionIsUsedAgain() throws Exception {
        start(ClusterSpec.combined("recover-offsets", 3).with("log.cleaner.backoff.ms", "200"));
        var partition = new TopicPartition("t", 0);
        cluster.admin()
                .createTopics(List.of(
                        new NewTopic("t", Map.of(0, List.of(1, 2))).configs(Map.of("cleanup.policy", "compact"))))
                .all()
                .get();
        writeInTransaction("t", "old", 5);
        awaitCopy(cluster.node(3), "__transaction_state");
        long position = cluster.admin()
                .listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
        cluster.killAll();
        ProcessCluster.wipe(cluster.node(1));
        ProcessCluster.wipe(cluster.node(2));
        manual.run(manual.commands(ONE_MACHINE).getLast());
        cluster.nodes().forEach(NodeProcess::start);
        Await.until("the partition has a leader", TIMEOUT, () -> {
            var _ = cluster.admin()
                    .electLeaders(ElectionType.UNCLEAN, null)
                    .partitions()
                    .get();
            return cluster.admin().describeTopics(List.of("t")).allTopicNames().get().values().stream()
                    .allMatch(topic -> topic.partitions().getFirst().isr().size() == 2);
        });

        // The gap is not written yet, so only the metadata carries it through a deletion.
        cluster.admin().deleteTopics(List.of("t")).all().get();
        Await.until(
                "the topic is restored",
                TIMEOUT,
                () -> Tools.of(cluster)
                        .command("kafka-topics.sh", "--restore", "--topic", "t")
                        .run()
                        .out()
                        .contains("Restored"));
        assertNewRecordsAreReadFrom(partition, position);

        // It may have had a namesake.
        cluster.createTopic("created", 1, 3, Map.of("cleanup.policy", "compact"));
        assertNewRecordsAreReadFrom(new TopicPartition("created", 0), position);
    }

    private void assertNewRecordsAreReadFrom(TopicPartition partition, long position) {
        writeInTransaction(partition.topic(), "new", 8);
        try (var consumer = new KafkaConsumer<>(
                cluster.client(Map.of("isolation.level", "read_committed")),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, position);
            List<String> read = new ArrayList<>();
            Await.until("a stored offset leads to the last new record", TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> read.add(record.key()));
                return read.contains("new7");
            });
            assertEquals(8, read.size(), read::toString);
        }
    }

    private void writeInTransaction(String topic, String prefix, int records) {
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("transactional.id", prefix)), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < records; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, prefix + i, "value"));
            }
            producer.commitTransaction();
        }
    }

    private static void awaitCopy(NodeProcess broker, String text) {
        Path copy = broker.config().dataDir().resolve(RecoveryFiles.METADATA_COPY);
        Await.until(
                "the copy of the metadata has " + text,
                TIMEOUT,
                () -> Files.readString(copy, StandardCharsets.ISO_8859_1).contains(text));
    }

    private void startAndCheck() {
        cluster.nodes().forEach(NodeProcess::start);
        TransferSteps.awaitInSync(cluster);
        awaitThreeVoters();
        List<String> checks = manual.commands("Afterwards");
        String voters = manual.run(checks.get(0))
                .lines()
                .filter(line -> line.startsWith("CurrentVoters:"))
                .findFirst()
                .orElseThrow();
        assertTrue(Stream.of(1, 2, 3).allMatch(id -> voters.contains("\"id\": " + id)), voters);
        assertEquals("", manual.run(checks.get(1)));
    }

    private void awaitThreeVoters() {
        Await.until("three voters have the whole log", TIMEOUT, () -> {
            QuorumInfo quorum =
                    cluster.admin().describeMetadataQuorum().quorumInfo().get();
            return quorum.voters().size() == 3
                    && quorum.voters().stream().allMatch(voter -> voter.logEndOffset() >= quorum.highWatermark());
        });
    }

    private String retention(String topic) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var configs = cluster.admin().describeConfigs(List.of(resource)).all().get();
        return Objects.requireNonNull(configs.get(resource)).get("retention.ms").value();
    }
}
