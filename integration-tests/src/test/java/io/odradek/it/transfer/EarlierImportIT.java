package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.released.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports clusters written by Apache Kafka 2.8 and 3.x. */
@EnabledIfSystemProperty(named = "it.import", matches = "true")
final class EarlierImportIT {

    private static final String FORMAT = "message.format.version";

    /** For each topic, the message format versions that it is written in, in order. */
    private static final Map<String, List<String>> FORMATS = Map.of(
            "format-0",
            List.of("0.9.0"),
            "format-1",
            List.of("0.10.2"),
            "formats-rising",
            List.of("0.9.0", "0.10.2", "2.8"),
            "formats-back-and-forth",
            List.of("2.8", "0.10.2", "2.8"),
            "compacted-formats",
            List.of("0.9.0", "0.10.2", "2.8"),
            "stamped-format-1",
            List.of("0.10.2"));

    @Test
    void zooKeeperAndAllThreeMessageFormats() throws Exception {
        int scramPort = Ports.free();
        try (var old = TransferSteps.odradek(TransferSteps.spec("zookeeper-old", 3));
                var kafka = new EarlierKafka("2.8.2", old);
                var ours = TransferSteps.odradek(withController(TransferSteps.spec("zookeeper-ours", 3)));
                var back = TransferSteps.apache(withController(TransferSteps.spec("zookeeper-back", 3)))) {
            String zooKeeper = kafka.withZooKeeper();
            kafka.start();
            TransferSteps.addAccess(old.admin(), true);
            writeAllFormats(old);
            MigrationDataSet.SMALL.populate(old);
            List<String> before = Inventory.transferred(old, true);
            String configs = "kafka.admin.ConfigCommand";
            Path described = Files.writeString(
                    ours.node(1).config().dir().resolveSibling("described.txt"),
                    kafka.tool("kafka.admin.TopicCommand", "--bootstrap-server", old.bootstrap(), "--describe")
                            + kafka.tool("kafka.admin.AclCommand", "--bootstrap-server", old.bootstrap(), "--list")
                            + kafka.tool(
                                    configs,
                                    "--bootstrap-server",
                                    old.bootstrap(),
                                    "--describe",
                                    "--entity-type",
                                    "topics")
                            + kafka.tool(
                                    configs,
                                    "--bootstrap-server",
                                    old.bootstrap(),
                                    "--describe",
                                    "--entity-type",
                                    "brokers")
                            + kafka.tool(configs, "--zookeeper", zooKeeper, "--describe", "--entity-type", "users")
                            + kafka.tool(configs, "--zookeeper", zooKeeper, "--describe", "--entity-type", "clients")
                            + kafka.tool(
                                    configs,
                                    "--zookeeper",
                                    zooKeeper,
                                    "--describe",
                                    "--entity-type",
                                    "users",
                                    "--entity-type",
                                    "clients"));
            kafka.stop();
            var files = TransferSteps.files(old);

            TransferSteps.transfer("import", old, ours, "--described", described.toString());
            addScramListener(ours.node(1), scramPort);
            TransferSteps.start(ours);
            Inventory.assertSame(before, Inventory.transferred(ours, true));
            logIn(scramPort);
            assertEquals(files, TransferSteps.files(old));
            kafka.start();
            TransferSteps.verify(old, ours, "--ignore-setting", "segment.bytes");
            kafka.stop();
            ImportIT.writeMore(ours, MigrationDataSet.SMALL);
            List<String> later = Inventory.transferred(ours, true);
            ours.nodes().reversed().forEach(node -> node.stop(TransferSteps.TIMEOUT));

            TransferSteps.transfer("export", ours, back);
            addScramListener(back.node(1), scramPort);
            TransferSteps.start(back);
            Inventory.assertSame(later, Inventory.transferred(back, true));
            logIn(scramPort);
        }
    }

    @ParameterizedTest
    @CsvSource({"3.3.2, false", "3.9.1, true"})
    void kraftWithASeparateController(String version, boolean scram) throws Exception {
        try (var old = TransferSteps.odradek(withController(TransferSteps.spec("kraft-old", 2)));
                var kafka = new EarlierKafka(version, old);
                var ours = TransferSteps.odradek(withController(TransferSteps.spec("kraft-ours", 2)))) {
            old.nodes()
                    .forEach(node -> kafka.tool(
                            "kafka.tools.StorageTool",
                            "format",
                            "-t",
                            old.clusterId(),
                            "-c",
                            node.config().file().toString()));
            kafka.start();
            TransferSteps.addAccess(old.admin(), scram);
            old.createTopic("deleted", 2, 2, Map.of("retention.ms", "1"));
            old.admin().deleteTopics(List.of("deleted")).all().get();
            MigrationDataSet.SMALL.populate(old);
            List<String> before = Inventory.transferred(old, scram);
            kafka.stop();
            TransferSteps.transfer("import", old, ours);
            TransferSteps.start(ours);
            Inventory.assertSame(before, Inventory.transferred(ours, scram));
            ImportIT.writeMore(ours, MigrationDataSet.SMALL);
        }
    }

    private static ClusterSpec withController(ClusterSpec spec) {
        return new ClusterSpec(
                spec.name(),
                spec.brokers(),
                1,
                spec.quorum(),
                spec.config(),
                spec.environment(),
                spec.sites(),
                spec.reusesJvms());
    }

    private static void writeAllFormats(ProcessCluster cluster) throws Exception {
        for (var topic : FORMATS.entrySet()) {
            String name = topic.getKey();
            cluster.createTopic(
                    name,
                    1,
                    3,
                    Map.of(
                            FORMAT,
                            topic.getValue().getFirst(),
                            "segment.bytes",
                            name.endsWith("forth") ? "2000000" : "6000",
                            "min.cleanable.dirty.ratio",
                            "0.01",
                            "cleanup.policy",
                            name.startsWith("compacted") ? "compact" : "delete",
                            "message.timestamp.type",
                            name.startsWith("stamped") ? "LogAppendTime" : "CreateTime"));
            for (String release : topic.getValue()) {
                cluster.admin()
                        .incrementalAlterConfigs(Map.of(
                                new ConfigResource(ConfigResource.Type.TOPIC, name),
                                List.of(new AlterConfigOp(new ConfigEntry(FORMAT, release), AlterConfigOp.OpType.SET))))
                        .all()
                        .get();
                for (String codec : List.of("none", "gzip", "snappy", "lz4", "none")) {
                    try (var producer = MigrationDataSet.producer(
                            cluster.bootstrap(),
                            Map.of("enable.idempotence", "false", "compression.type", codec, "batch.size", "500"))) {
                        for (int n = 0; n < 100; n++) {
                            var _ = producer.send(new ProducerRecord<>(
                                    name,
                                    n % 7 == 0 ? release + codec + n : "key-" + n % 5,
                                    release + " " + codec + " " + n));
                        }
                    }
                }
            }
        }
        Collection<String> rising = Inventory.committed(cluster, List.of(new TopicPartition("formats-rising", 0)));
        assertEquals(1500, rising.size());
        assertTrue(rising.stream().filter(line -> line.contains(" -1 ")).count() >= 500, "format 0 has no timestamps");
    }

    private static void addScramListener(NodeProcess node, int port) throws IOException {
        Files.writeString(
                node.config().file(),
                Files.readString(node.config().file())
                                .replaceAll("(?m)^(advertised\\.)?listeners=.*", "$0,USERS://127.0.0.1:" + port)
                                .replace("protocol.map=", "protocol.map=USERS:SASL_PLAINTEXT,")
                        + """
                sasl.enabled.mechanisms=SCRAM-SHA-256
                listener.name.users.scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
                """);
    }

    private static void logIn(int port) throws Exception {
        try (Admin anna = Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=anna password=secret;"))) {
            assertEquals(
                    Set.of(),
                    anna.listTopics().names().get(),
                    "the user authenticates, and no ACL lets it describe a topic");
        }
    }
}
