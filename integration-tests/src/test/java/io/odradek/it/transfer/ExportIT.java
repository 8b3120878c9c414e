package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.log.DumpLogCommand;
import io.odradek.tools.storage.StorageCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the export and dump tools on copies of one node's log directory, taken after a kill and after a clean shutdown.
 */
@SideBySide
final class ExportIT {
    private static final int RECORDS = 23;
    private static final String FIRST = "00000000000000000000";

    @TempDir
    @SuppressWarnings("NullAway.Init") // Set by JUnit.
    private static Path templates;

    private final Path root;
    private final Path original;
    private final Path exported;

    ExportIT(@TempDir Path root) {
        this.root = root;
        this.original = root.resolve("original");
        this.exported = root.resolve("exported");
    }

    @BeforeAll
    static void runNode() throws Exception {
        try (var cluster = ProcessCluster.start(
                ClusterSpec.combined("export", 1).with("transaction.state.log.num.partitions", "1"))) {
            cluster.createTopic("small", 1, 1, Map.of("delivery.delay.ms", "5"));
            cluster.createTopic("rolled", 1, 1, Map.of("segment.bytes", "1048576"));
            try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of("transactional.id", "writer"))) {
                producer.initTransactions();
                for (int i = 0; i < 3; i++) {
                    producer.beginTransaction();
                    producer.send(new ProducerRecord<>("rolled", "x".repeat(600_000)))
                            .get();
                    producer.abortTransaction();
                }
            }
            try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of())) {
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord<>("small", "record-" + i)).get();
                }
            }
            var validation = new ConfigEntry("confluent.value.schema.validation", "true");
            cluster.admin()
                    .incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, "rolled"),
                            List.of(new AlterConfigOp(validation, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            cluster.killAll();
            copy(cluster.node(1).config().dataDir(), templates.resolve("killed"));
            TransferSteps.start(cluster);
            TransferSteps.stop(cluster);
            copy(cluster.node(1).config().dataDir(), templates.resolve("stopped"));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    private static void halve(Path path) throws IOException {
        Files.write(path, Arrays.copyOf(Files.readAllBytes(path), (int) Files.size(path) / 2));
    }

    /** Returns the segment that has lost its tail, which was not fsynced. */
    private Path simulatePowerLoss() throws IOException {
        copy(templates.resolve("killed"), original);
        Path segment = original.resolve("small-0/" + FIRST + ".log");
        halve(segment);
        return segment;
    }

    private String config(Path directory, String more) throws IOException {
        return Files.writeString(root.resolve(directory.getFileName() + ".properties"), """
        process.roles=broker,controller
        node.id=1
        listeners=CONTROLLER://127.0.0.1:9093
        controller.listener.names=CONTROLLER
        log.dirs=%s
        %s
        """.formatted(directory, more))
                .toString();
    }

    private String export(int status, String... more) throws IOException {
        String from = config(
                original, "console.listener=127.0.0.1:8080\ngroup.share.max.delayed.records=5\nnum.partitions=2");
        return run(
                status,
                new StorageCommand(),
                Stream.concat(Stream.of("export", "--from", from, "--config", config(exported, "")), Stream.of(more))
                        .toArray(String[]::new));
    }

    private static String run(int status, Tool command, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        assertEquals(status, Launcher.run(command, out, out, arguments), output::toString);
        return output.toString();
    }

    private static long dumpedRecords(Path segment) {
        return run(0, new DumpLogCommand(), "--files=" + segment, "--print-data-log")
                .lines()
                .filter(line -> line.contains("payload: record-"))
                .count();
    }

    @Test
    void exportAfterPowerLossIncludesTheJournalRecords() throws IOException {
        Path segment = simulatePowerLoss();
        var before = TransferSteps.files(original, true);
        export(0);
        assertEquals(RECORDS, dumpedRecords(exported.resolve(original.relativize(segment))));
        assertEquals(before, TransferSteps.files(original, true));
        export(0, "--commit");
        assertEquals(Map.of(), TransferSteps.files(original, true));
    }

    @Test
    void dumpAfterPowerLossIncludesTheJournalRecords() throws IOException {
        Path segment = simulatePowerLoss();
        var before = TransferSteps.files(original, true);
        assertEquals(RECORDS, dumpedRecords(segment));
        assertEquals(before, TransferSteps.files(original, true));
    }

    @Test
    void aMissingJournalIsRefused() throws IOException {
        simulatePowerLoss();
        Files.delete(original.resolve("journal"));
        assertRefused("small-0", "the journal is missing");
    }

    @ParameterizedTest
    @CsvSource({
        "create, incomplete-0.condition, is incomplete",
        "create, corrupt-2.condition, is corrupt",
        "delete, 00000000000000000000.log, offsets 0 to 1 are missing",
        "delete, 00000000000000000002.log, offsets 2 to 3 are missing",
        "halve, 00000000000000000002.log, offsets 2 to 3 are missing",
        "delete, 00000000000000000004.log, offsets 4 to 5 are missing",
        "delete, partition.metadata, partition.metadata is missing"
    })
    void corruptReplicaIsRefused(String fault, String name, String finding) throws IOException {
        copy(templates.resolve("stopped"), original);
        Path file = original.resolve("rolled-0").resolve(name);
        switch (fault) {
            case "create" -> Files.createFile(file);
            case "delete" -> Files.delete(file);
            default -> halve(file);
        }
        assertRefused("rolled-0", finding);
    }

    private void assertRefused(String partition, String finding) throws IOException {
        var before = TransferSteps.files(original, true);
        String report = export(1);
        assertTrue(
                Stream.of(partition + ": the replica on node 1", finding, "Start the old cluster")
                        .allMatch(report::contains),
                report);
        assertFalse(Files.exists(exported));
        export(0, "--accept-loss");
        assertTrue(Files.exists(exported.resolve(partition)));
        assertEquals(before, TransferSteps.files(original, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {".txnindex", ".index"})
    void corruptIndexIsRebuiltAndItsSegmentStillLinked(String suffix) throws IOException {
        copy(templates.resolve("stopped"), original);
        String segment = "rolled-0/" + FIRST;
        Path index = original.resolve(segment + suffix);
        byte[] bytes = Files.readAllBytes(index);
        bytes[bytes.length - 1] ^= 1;
        Files.write(index, bytes);
        export(0);
        assertEquals(
                -1,
                Files.mismatch(templates.resolve("stopped/" + segment + suffix), exported.resolve(segment + suffix)));
        assertTrue(Files.isSameFile(original.resolve(segment + ".log"), exported.resolve(segment + ".log")));
    }

    @Test
    void schemaValidationAndItsFeatureAreDropped() throws IOException {
        copy(templates.resolve("stopped"), original);
        String report = export(0);
        assertTrue(report.contains("confluent.value.schema.validation of topic rolled"), report);
        var metadata = new StringBuilder();
        try (var files = Files.list(exported.resolve("__cluster_metadata-0"))) {
            for (Path file : files.toList()) {
                metadata.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        assertTrue(metadata.indexOf("segment.bytes") >= 0);
        assertEquals(-1, metadata.indexOf("schema.validation"));
    }

    @Test
    void settingsThatApacheKafkaLacksAreReported() throws IOException {
        copy(templates.resolve("stopped"), original);
        String report = export(0, "--dry-run");
        assertTrue(
                Stream.of(
                                "delivery.delay.ms of topic small",
                                "console.listener",
                                "group.share.max.delayed.records",
                                "log.flush.policy")
                        .allMatch(report::contains),
                report);
        assertFalse(report.contains("delivery.delay.ms=5") || report.contains("num.partitions"), report);
    }
}
