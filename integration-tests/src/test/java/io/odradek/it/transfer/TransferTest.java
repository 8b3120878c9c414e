package io.odradek.it.transfer;

import static io.odradek.it.transfer.StoppedBroker.batch;
import static io.odradek.it.transfer.StoppedBroker.message;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.Cleaning;
import io.odradek.log.partition.CleaningStep;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.PartitionLog;
import io.odradek.tools.transfer.NodeTransfer;
import io.odradek.tools.transfer.TargetNode;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports small logs in the states that shutdowns and crashes leave, and interrupts imports at every step. */
final class TransferTest {

    private static final String T = "a/t-0";

    private final Path root;
    private final StoppedBroker one;

    TransferTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.one = StoppedBroker.in(root, 1);
    }

    private static void assertOutput(String output, int status, String... parts) {
        assertTrue(output.startsWith(status + " ") && Stream.of(parts).allMatch(output::contains), output);
    }

    private void importAll(StoppedBroker... brokers) {
        for (String step : List.of("--survey", "--nodes=1")) {
            Stream.of(brokers).forEach(broker -> assertOutput(broker.run("--inventories=" + root, step), 0));
        }
    }

    private List<MetadataRecord> metadata() throws IOException {
        return MetadataBatch.parseFrom(
                        TransferFiles.read(new NioDisk(), one.target().resolve("a/initial-metadata"))
                                .orElseThrow())
                .getRecordsList();
    }

    private List<Integer> eligible() throws IOException {
        return metadata().stream()
                .flatMap(record -> record.getPartition().getEligibleLeaderReplicasList().stream())
                .toList();
    }

    @Test
    void writesToALinkedSegmentAreInvisibleToTheOtherSide() throws IOException {
        Path segment = one.append(T, 0, batch(0, 0, "a"), batch(1, 0, "b"));
        importAll(one);
        assertTrue(Files.isSameFile(segment, one.target().resolve(one.old().relativize(segment))));
        one.append(T, 0, batch(2, 0, "theirs"));
        assertEquals("0a 1b", one.imported(T));

        var original = TransferSteps.files(one.old(), true);
        PartitionLog log = one.open(T);
        log.truncateTo(1);
        log.appendAsFollower(batch(1, 1, "ours, and longer"), 0);
        log.close(true);
        assertEquals("0a 1ours, and longer", one.imported(T));
        assertEquals(original, TransferSteps.files(one.old(), true));

        assertOutput(one.run("--commit"), 1, "was written to after the import");
        assertEquals(original, TransferSteps.files(one.old(), true));
        assertOutput(one.run("--commit", "--accept-loss"), 0);
        assertEquals(Map.of(), TransferSteps.files(one.old(), true));
    }

    @Test
    void compactionGapsSurviveRecoveryAndFurtherCompaction() throws IOException {
        one.append(T, 0);
        one.append(T, 2, batch(3, 0, "a"), batch(4, 0, "b"));
        one.append(T, 10, batch(12, 0, "a"));
        one.append(T, 20);
        one.closeCleanly();
        var original = TransferSteps.files(one.old(), true);
        importAll(one);
        assertEquals("3a 4b 12a", one.imported(T));

        PartitionLog log = one.open(T);
        FlushTask flush = log.beginCheckpoint();
        flush.run();
        log.completeFlush(flush);
        Cleaning cleaning = log.beginCleaning(
                (CleanPlan.Clean) log.planCleaning(CleanRules.DEFAULT, 20, 9000),
                CleanRules.DEFAULT,
                new OffsetMap(4096, 0.9, 100),
                9000);
        for (CleaningStep step = cleaning.next(); step != null; step = cleaning.next()) {
            step.run();
            cleaning.done(step);
        }
        assertNull(cleaning.failure());
        log.appendAsLeader(batch(0, 1, "c"), 1, 9000);
        log.close(true);
        assertEquals("4b 12a 20c", one.imported(T));
        assertEquals(original, TransferSteps.files(one.old(), true));
    }

    @Test
    void onlyACompleteReplicaMayLeadAndTheOthersAreTruncatedToIt() throws IOException {
        StoppedBroker two = StoppedBroker.in(root, 2);
        StoppedBroker three = StoppedBroker.in(root, 3);
        one.append(T, 0, batch(0, 0, "a"), batch(1, 0, "x"), batch(2, 0, "y"), batch(3, 0, "z"));
        two.append(
                T,
                0,
                batch(0, 0, "a"),
                batch(1, 1, "b"),
                batch(2, 1, "c"),
                batch(3, 1, "torn").limit(65));
        // A power failure lost the tail of this replica's first segment, but not its second segment.
        three.append(T, 0, batch(0, 0, "a"));
        three.append(T, 2, batch(2, 1, "c"));
        importAll(one, two, three);
        assertEquals(List.of("0a", "0a 1b 2c", "0a"), List.of(one.imported(T), two.imported(T), three.imported(T)));
        assertEquals(List.of(2), eligible());
    }

    @Test
    void withoutEpochsTheHighWatermarkIdentifiesADeposedLeader() throws IOException {
        StoppedBroker two = StoppedBroker.in(root, 2);
        one.append(T, 0, message(0, "a"), message(1, "x"), message(2, "y"));
        one.checkpoint(CheckpointFile.HIGH_WATERMARKS, 1);
        Path segment = two.append(T, 0, message(0, "a"), message(1, "b"));
        Files.setLastModifiedTime(segment, FileTime.fromMillis(5000));
        two.checkpoint(CheckpointFile.HIGH_WATERMARKS, 2);
        one.closeCleanly();
        two.closeCleanly();
        importAll(one, two);
        assertEquals(List.of("0a", "0a 1b"), List.of(one.imported(T), two.imported(T)));
        assertEquals(List.of(2), eligible());
        assertEquals(
                FileTime.fromMillis(5000),
                Files.getLastModifiedTime(two.target().resolve(two.old().relativize(segment))));
    }

    @Test
    void divergentReplicasWithoutEpochsOrCleanShutdownAreRefused() throws IOException {
        StoppedBroker two = StoppedBroker.in(root, 2);
        one.append(T, 0, message(0, "a"), message(1, "x"), message(2, "y"));
        two.append(T, 0, message(0, "a"), message(1, "b"));
        Stream.of(one, two).forEach(broker -> assertOutput(broker.run("--inventories=" + root, "--survey"), 0));
        assertOutput(one.run("--inventories=" + root, "--nodes=1,2"), 1, "cannot tell which");
    }

    @Test
    void lossOfCommittedRecordsNeedsAcceptLoss() throws IOException {
        one.append(T, 0, batch(0, 0, "a"), batch(1, 0, "b").put(65, (byte) 9), batch(2, 0, "c"));
        one.checkpoint(CheckpointFile.HIGH_WATERMARKS, 3);
        assertOutput(one.run("--nodes=1"), 1, "committed up to offset 3, but the best replica ends at 1");
        assertFalse(Files.exists(one.target()));
        assertOutput(one.run("--nodes=1", "--accept-loss"), 0);
        assertEquals("0a", one.imported(T));
    }

    @Test
    void aDryRunReadsWhatOldToolsPrintedAndWritesNothing() throws IOException {
        one.append(T, 0, batch(0, 0, "a"));
        one.append("a/gone-0.0123-delete", 0);
        Path saved = Files.writeString(root.resolve("saved"), """
                Topic:t\tPartitionCount:1\tReplicationFactor:1\tConfigs:cleanup.policy=compact,delete,message.format.version=0.9.0,message.timestamp.difference.max.ms=5
                \tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1
                Current ACLs for resource `TransactionalId:PREFIXED:a:b`:
                \tUser:bert has Deny permission for operations: Write from hosts: *
                Quota configs for the default user-principal, client-id 'till' are producer_byte_rate=1.0E7, request_percentage=20.0
                SCRAM credential configs for user-principal 'anna' are SCRAM-SHA-256=iterations=4096, SCRAM-SHA-512=iterations=8192
                """.replace("\n", "\r\n"));
        var before = TransferSteps.files(root, true);
        assertOutput(
                one.run("--described=" + saved, "--dry-run"),
                0,
                "cleanup.policy=compact,delete,message.timestamp.after.max.ms=5,message.timestamp.before.max.ms=5",
                "ACLs: 1, quotas: 2, SCRAM credentials: 0",
                "message.format.version of topic t: Odradek has no such",
                "SCRAM user anna",
                "gone-0.0123-delete");
        assertEquals(before, TransferSteps.files(root, true));

        one.append("b/t-1", 0, batch(0, 0, "a"));
        assertOutput(one.run("--described=" + saved), 1, "t-1: node 1 has more");
        assertOutput(
                one.run("--described=" + Files.writeString(saved, "\nError while executing topic command")),
                1,
                "saved, line 2");
    }

    @Test
    void theRemotePartOfATieredTopicIsNotLostSilently() throws IOException {
        one.append(T, 7, batch(7, 0, "a"));
        Files.writeString(one.from(), "\nremote.log.storage.system.enable=true", StandardOpenOption.APPEND);
        assertOutput(one.run("--nodes=1"), 1, "cannot read Apache Kafka's tiered storage", "--described");
        Path saved = Files.writeString(root.resolve("saved"), """
                Topic:t\tPartitionCount:1\tReplicationFactor:1\tConfigs:remote.storage.enable=true
                \tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1
                """);
        assertOutput(one.run("--described=" + saved), 1, "topic t has records in Apache Kafka's tiered storage");
        assertFalse(Files.exists(one.target()));
        assertOutput(one.run("--described=" + saved, "--accept-loss"), 0);
        assertEquals("7a", one.imported(T));
        assertTrue(metadata().stream()
                .noneMatch(record -> record.getConfig().getKey().startsWith("remote.")));
    }

    @Test
    void oldServerPropertiesAreNotDroppedSilently() throws IOException {
        Files.writeString(one.from(), "\nmin.insync.replicas=2\nlog.retention.hours=-1", StandardOpenOption.APPEND);
        assertOutput(one.run("--nodes=1"), 1, "Set log.retention.ms=-1");
        Files.writeString(one.config(), "log.retention.minutes=-1\n", StandardOpenOption.APPEND);
        Files.writeString(one.from(), "\nlog.cleanup.policy=compact", StandardOpenOption.APPEND);
        assertOutput(one.run("--nodes=1", "--accept-loss"), 1, "Set log.cleanup.policy=compact");
        Files.writeString(one.config(), "log.cleanup.policy=compact\n", StandardOpenOption.APPEND);
        Files.writeString(one.from(), "\nauthorizer.class.name=x", StandardOpenOption.APPEND);
        assertOutput(one.run("--nodes=1"), 1, "has no authorizer.class.name");
        assertFalse(Files.exists(one.target()));
        Files.writeString(one.config(), "authorizer.class.name=y\n", StandardOpenOption.APPEND);
        assertOutput(one.run("--nodes=1"), 0, "authorizer.class.name was x, and is y");
        assertTrue(metadata()
                .contains(MetadataRecordFactory.config(MetadataRecordFactory.BROKER, "", "min.insync.replicas", "2")));
    }

    private Map<String, String> configsOf(String resource) throws IOException {
        return metadata().stream()
                .filter(record -> record.hasConfig()
                        && record.getConfig().getResourceName().equals(resource))
                .map(MetadataRecord::getConfig)
                .collect(Collectors.toMap(ConfigRecord::getKey, ConfigRecord::getValue));
    }

    @Test
    void aTopicWithUnknownConfigsKeepsAllRecords() throws IOException {
        one.append(T, 0, batch(0, 0, "a"), batch(1, 0, "b"));
        one.append("a/plain-0", 0, batch(0, 0, "a"));
        one.checkpoint(CheckpointFile.CLEANED_OFFSETS, 1);
        assertOutput(
                one.run("--nodes=1"), 0, "topic plain, which is not described: retention and compaction are suspended");
        assertEquals(
                Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1"), configsOf("plain"));
        assertEquals(Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "" + Long.MAX_VALUE), configsOf("t"));
    }

    @Test
    void aRetentionThatIsInvalidOrOnlyInheritedDoesNotBecomeTheDefault() throws IOException {
        one.append(T, 0, batch(0, 0, "a"));
        one.append("a/heir-0", 0, batch(0, 0, "a"));
        // Old releases took any negative value for "unlimited". The brokers' dynamic configs were not saved.
        Path saved = Files.writeString(root.resolve("saved"), """
                Topic:t\tPartitionCount:1\tReplicationFactor:1\tConfigs:retention.ms=-5
                \tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1
                Topic:heir\tPartitionCount:1\tReplicationFactor:1\tConfigs:retention.ms=9000000000,segment.ms=77
                \tTopic: heir\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1
                Dynamic configs for topic heir are:
                """);
        assertOutput(one.run("--described=" + saved), 0);
        assertEquals(
                List.of(Map.of("retention.ms", "-1"), Map.of("retention.ms", "9000000000")),
                List.of(configsOf("t"), configsOf("heir")));
    }

    @Test
    void usageErrorsAreExplained() throws IOException {
        one.append(T, 0, batch(0, 0, "a"));
        assertOutput(one.run(), 1, "--described", "--nodes");
        assertOutput(one.run("--nodes=1, 2"), 1, "nodes [2] are missing");
        assertOutput(one.run("--commit"), 1, "holds no finished import");
        importAll(one);
        assertOutput(one.run("--nodes=1"), 0, "was already imported");
        one.append(T, 0, batch(1, 0, "b"));
        assertOutput(one.run("--nodes=1", "--inventories=" + root), 1, "no current inventory of node 1");
        assertOutput(one.run("--nodes=1"), 1, "an earlier import");
        Files.writeString(root.resolve("node-1.inventory"), "\n", StandardOpenOption.APPEND);
        assertOutput(one.run("--inventories=" + root), 1, "node-1.inventory is corrupt");
        one.writeTargetConfig(Files.createSymbolicLink(root.resolve("link"), one.old()));
        assertOutput(one.run("--nodes=1"), 1, "are the same");
        one.writeTargetConfig(StoppedBroker.in(root, 2).old());
        assertOutput(one.run("--nodes=1"), 1, "is not empty");
    }

    @Test
    void anotherFileSystemNeedsACopy() throws IOException {
        Path parent = root.startsWith("/dev/shm") ? Path.of("target").toAbsolutePath() : Path.of("/dev/shm");
        assumeTrue(Files.isWritable(parent) && !Files.getFileStore(parent).equals(Files.getFileStore(root)));
        Path other = Files.createTempDirectory(parent, "import");
        try {
            Files.createSymbolicLink(one.target(), other);
            one.append(T, 0, batch(0, 0, "a"));
            assertOutput(one.run("--nodes=1"), 1, "different file systems", "--copy");
            assertOutput(one.run("--nodes=1", "--copy"), 0, "0 B linked");
            assertEquals("0a", one.imported(T));
        } finally {
            Files.delete(one.target());
            TransferSteps.delete(other);
        }
    }

    private void fill() throws IOException {
        StoppedBroker.in(root, 1);
        one.append(T, 0, message(0, "a"));
        one.append(T, 1, batch(1, 0, "b"), batch(2, 0, "torn").limit(65));
    }

    private NodeTransfer transfer(Disk disk) {
        List<Path> fresh = List.of(one.target().resolve("a"), one.target().resolve("b"));
        return new NodeTransfer(
                disk,
                new TargetNode(
                        one.config(),
                        1,
                        true,
                        fresh,
                        fresh.getFirst(),
                        new TargetNode.Controller("CONTROLLER", "127.0.0.1", 9091, true),
                        false),
                new PrintWriter(new StringWriter()));
    }

    private void importOn(Disk disk) throws Exception {
        transfer(disk).run(one.from(), new NodeTransfer.ClusterOptions(null, List.of(1), List.of(), null), Set.of());
    }

    @Test
    void importKilledAtAnyStepCanBeRerunAndLeavesTheSourceIntact() throws Exception {
        fill();
        var original = TransferSteps.files(one.old(), true);
        CrashAtStepDisk whole = CrashAtStepDisk.never();
        importOn(whole);
        var expected = TransferSteps.files(one.target(), false);
        for (int step = 0; step < whole.steps(); step++) {
            TransferSteps.delete(one.target());
            CrashAtStepDisk crashing = new CrashAtStepDisk(step);
            assertThrows(Exception.class, () -> importOn(crashing));
            if (Files.exists(one.target().resolve("a/meta.properties"))) {
                assertEquals(
                        expected, TransferSteps.files(one.target(), false), "a node would start after step " + step);
            }
            importOn(CrashAtStepDisk.never());
            assertEquals(expected, TransferSteps.files(one.target(), false), "step " + step);
            assertEquals(original, TransferSteps.files(one.old(), true), "step " + step);
        }
        assertEquals("0a 1b", one.imported(T));
        System.out.println("import: killed at each of " + whole.steps() + " steps");
    }

    @Test
    void commitKilledAtAnyStepCanBeRerunOrLeavesTheSourceIntact() throws Exception {
        fill();
        importOn(CrashAtStepDisk.never());
        CrashAtStepDisk whole = CrashAtStepDisk.never();
        transfer(whole).commit(false);
        for (int step = 0; step < whole.steps(); step++) {
            TransferSteps.delete(one.home());
            fill();
            var original = TransferSteps.files(one.old(), true);
            importOn(CrashAtStepDisk.never());
            CrashAtStepDisk crashing = new CrashAtStepDisk(step);
            assertThrows(IOException.class, () -> transfer(crashing).commit(false));
            if (Files.exists(one.old().resolve("a/meta.properties"))) {
                assertEquals(original, TransferSteps.files(one.old(), true), "step " + step);
            }
            transfer(CrashAtStepDisk.never()).commit(false);
            assertEquals(Map.of(), TransferSteps.files(one.old(), true), "step " + step);
            assertEquals("0a 1b", one.imported(T));
        }
        System.out.println("commit: killed at each of " + whole.steps() + " steps");
    }
}
