package io.odradek.it.transfer;

import static io.odradek.it.transfer.LostQuorumNode.HISTORY;
import static io.odradek.it.transfer.LostQuorumNode.topicId;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.OfflineMetadataReader;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopicRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.TokenRecords;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.io.DirectoryLock;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.partition.PartitionMetadata;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.recovery.QuorumRecovery;
import io.odradek.tools.storage.StorageCommand;
import io.odradek.tools.transfer.NodeFiles;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadata.TopicReadersRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovers quorums from small directories in the states that incidents leave, and interrupts that at every step. */
final class RecoverTest {
    private static final Disk DISK = new NioDisk();
    private static final String ALL = "--nodes=1,2,3";
    private static final Map<String, String> SUSPENDED =
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "delete");

    private final Path root;
    private final LostQuorumNode one;
    private final LostQuorumNode two;
    private final LostQuorumNode three;
    private final List<LostQuorumNode> all;

    RecoverTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.one = LostQuorumNode.in(root, 1);
        this.two = LostQuorumNode.in(root, 2);
        this.three = LostQuorumNode.in(root, 3);
        this.all = List.of(one, two, three);
    }

    /** Returns the exit status followed by all output. */
    private static String recover(List<LostQuorumNode> nodes, String... more) {
        List<String> line = new ArrayList<>(List.of("recover"));
        nodes.forEach(node -> line.add("--config=" + node.config()));
        line.addAll(List.of(more));
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        return Launcher.run(new StorageCommand(), out, out, line.toArray(String[]::new)) + " " + output;
    }

    private static void assertOutput(String output, int status, String... parts) {
        assertTrue(output.startsWith(status + " ") && Stream.of(parts).allMatch(output::contains), output);
    }

    private StoredMetadata stored() throws IOException {
        return NodeFiles.readMetadataLog(DISK.list(one.path("meta/__cluster_metadata-0")), new OfflineMetadataReader());
    }

    private ClusterImage image() throws IOException {
        return ClusterImage.EMPTY.apply(0, 0, stored().getRecordsList());
    }

    private PartitionImage partition(String topic, int index) throws IOException {
        return image().topic(topic).orElseThrow().partitions().get(index);
    }

    private Map<String, String> configs(String topic) throws IOException {
        return Map.copyOf(image().configsOf(ConfigResource.topic(topic)));
    }

    private static String idText(String label) {
        return KafkaUuid.print(topicId(label));
    }

    private static String stray(String directory, String label) {
        return directory + "." + idText(label) + "-stray";
    }

    private static UUID directoryId(Path directory) throws IOException {
        return MetaProperties.read(DISK, directory).orElseThrow().directoryId();
    }

    /** The metadata of a cluster whose brokers are unfenced, unless {@code records} register them again. */
    @SafeVarargs
    private List<MetadataRecord> metadata(List<MetadataRecord>... records) {
        List<MetadataRecord> metadata = new ArrayList<>(List.of(MetadataRecords.cluster("cluster")));
        all.forEach(node -> metadata.add(node.registration(false)));
        for (List<MetadataRecord> more : records) {
            metadata.addAll(more);
        }
        return metadata;
    }

    /** A topic with one partition in leader epoch 3, whose replicas are in the directories a. */
    private List<MetadataRecord> topic(String name, List<Integer> replicas, List<Integer> isr) {
        var id = MetadataRecordFactory.id(topicId(name));
        var partition = PartitionRecord.newBuilder()
                .setTopicId(id)
                .addAllReplicas(replicas)
                .addAllIsr(isr)
                .setLeader(isr.getFirst())
                .setLeaderEpoch(3);
        replicas.forEach(broker -> partition.addDirectories(all.get(broker - 1).directoryId("a")));
        return List.of(
                MetadataRecordFactory.topic(name, id),
                MetadataRecord.newBuilder().setPartition(partition).build(),
                MetadataRecordFactory.config(MetadataRecordFactory.TOPIC, name, "retention.ms", "1000"));
    }

    private static List<MetadataRecord> user(String name, String salt) {
        ByteString key = ByteString.copyFromUtf8("key");
        return List.of(MetadataRecord.newBuilder()
                .setScram(ScramRecord.newBuilder()
                        .setUser(name)
                        .setMechanism(1)
                        .setSalt(ByteString.copyFromUtf8(salt))
                        .setStoredKey(key)
                        .setServerKey(key))
                .build());
    }

    @Test
    void aSurvivorThatIsBehindIsCorrectedByTheDirectories() throws IOException {
        three.metadataLog(
                HISTORY,
                20,
                metadata(
                        topic("moved", List.of(1, 2), List.of(1)),
                        topic("deleted", List.of(1), List.of(1)),
                        List.of(MetadataRecordFactory.nextProducerId(1L << 60))));
        one.metadataLog("blank", 500, metadata(topic("auto", List.of(1), List.of(1))));
        one.log("a/moved-0", "moved", 1000, 3, 3, 3);
        three.log("b/moved-0", "moved", 2000, 3, 3, 4, 5_000_000);
        two.log("a/moved-1", "moved", 2000, 0);
        two.log("a/new-0", "new", 2000, 0);
        two.log("b/new-0." + "0".repeat(32) + "-future", "new", 2000, 0, 0, 0);
        var before = liveFiles();

        assertOutput(recover(all), 1, "list all nodes that take part with --nodes");
        assertOutput(
                recover(all, ALL, "--dry-run"),
                0,
                "the log of controller 3, as of offset 20",
                "the log of controller 1 is not used",
                "topic deleted (",
                "topic moved: retention and compaction are suspended; the metadata had retention.ms=1000");
        assertEquals(before, liveFiles());
        assertOutput(recover(all, ALL), 0, "Node 3 is recovered");

        assertEquals(Set.of("moved", "new"), image().topicIds().keySet());
        PartitionImage moved = partition("moved", 0);
        assertEquals(List.of(1, 3), moved.replicas());
        assertEquals(List.of(3), moved.eligibleLeaderReplicas());
        assertEquals(directoryId(three.path("b")), moved.directory(3));
        assertEquals(6_000_000, moved.leaderEpoch());
        assertEquals(moved.leaderEpoch(), moved.uncleanLeaderEpoch(), "broker 1 quarantines its last record");
        assertEquals(List.of(2), partition("moved", 1).replicas());
        assertEquals(directoryId(two.path("a")), partition("new", 0).directory(2));
        assertEquals(List.of(SUSPENDED, SUSPENDED), List.of(configs("moved"), configs("new")));
        assertTrue(image().nextProducerId() > (1L << 60) + 1_000_000);
        assertTrue(Files.exists(three.path("meta/.recovery/1/__cluster_metadata-0/quorum-state")));
    }

    @Test
    void anAliasIsReadWhereTheFileSystemIgnoresCaseAndRejectedElsewhere() throws IOException {
        three.metadataLog(
                HISTORY,
                20,
                metadata(topic("Orders", List.of(1), List.of(1)), topic("orders", List.of(1), List.of(1))));
        one.log("a/Orders-0", "Orders", 1000, 3);
        one.log("a/orders-0", "orders", 1000, 3);
        Path device = Files.createDirectory(one.path("a/aux+events-0"));
        assertOutput(recover(all, ALL), 1, "aux+events-0 is an alias", "rename it to aux.events-0");
        Files.delete(device);
        Files.move(one.path("a/orders-0"), one.path("a/1~orders-0"));
        Path unrelated = Files.createFile(one.path("a/META.PROPERTIES"));
        assertOutput(recover(all, ALL), 1, "1~orders-0 is an alias", "rename it to orders-0");

        Files.delete(unrelated);
        Disk ignoringCase = new WrappedDisk(DISK) {
            @Override
            public boolean exists(Path path) throws IOException {
                return path.equals(unrelated) || super.exists(path);
            }
        };
        List<Path> configs = all.stream().map(LostQuorumNode::config).toList();
        new QuorumRecovery(ignoringCase, configs, List.of(), new PrintWriter(new StringWriter()))
                .run(new QuorumRecovery.Options(null, List.of(1, 2, 3), List.of(), false, false, false));
        assertEquals(Set.of("Orders", "orders"), image().topicIds().keySet());
        assertEquals(directoryId(one.path("a")), partition("orders", 0).directory(1));
    }

    @Test
    void aNewerCopyWinsAndOnlyUnchangedSecretsComeFromTheLog() throws IOException {
        List<MetadataRecord> kept = topic("kept", List.of(1), List.of(1));
        List<MetadataRecord> gone = topic("gone", List.of(3), List.of(3));
        three.metadataLog(
                HISTORY, 20, metadata(kept, gone, user("same", "a"), user("changed", "a"), user("removed", "a")));
        one.metadataCopy(
                30,
                metadata(
                        kept,
                        user("same", "a"),
                        user("changed", "b"),
                        user("two\nlines", "a"),
                        List.of(
                                three.registration(true),
                                MetadataRecordFactory.config(MetadataRecordFactory.TOPIC, "kept", "retention.ms", "7"),
                                MetadataRecordFactory.config(
                                        MetadataRecordFactory.BROKER,
                                        "1",
                                        "listener.name.x.ssl.key.password",
                                        "hush"))));
        CleanShutdownMarker.leave(DISK, one.path("a"), 1);
        Files.writeString(two.path("a/.metadata-copy"), "corrupt");
        one.log("a/kept-0", "kept", 1000, 3);
        three.log("a/gone-0", "gone", 1000, 3);
        three.log("a/earlier-0", "earlier", 1000, 3);
        three.log("b/kept-0", "kept", 1000, 3);

        assertOutput(
                recover(all, "--add-scram=SCRAM-SHA-512=[name=admin,password=secret]"),
                0,
                "the copy on broker 1",
                "credential of user changed",
                "user two?lines",
                "ssl.key.password of broker 1",
                ".metadata-copy is corrupt",
                "--adopt=" + idText("gone"),
                "--adopt=" + idText("earlier"));
        assertEquals(Set.of("kept"), image().topicIds().keySet());
        assertEquals(ClusterLevel.LATEST, image().level(), "the previous release would ignore gaps in offsets");
        assertEquals(List.of(1), partition("kept", 0).replicas());
        assertEquals(Map.of("retention.ms", "7"), configs("kept"));
        assertEquals(
                Set.of("same", "admin"),
                image().access().credentials().keySet().stream()
                        .map(AccessImage.ScramUser::user)
                        .collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @CsvSource({"false,true,true", "true,true,false", "false,false,false"})
    void aLoneCopyDeletesRecordsOnlyIfItsBrokerOutlivedTheQuorum(boolean fenced, boolean shutDown, boolean current)
            throws IOException {
        one.metadataCopy(30, metadata(topic("t", List.of(1), List.of(1)), List.of(one.registration(fenced))));
        one.log("a/t-0", "t", 1000, 3);
        if (shutDown) {
            CleanShutdownMarker.leave(DISK, one.path("a"), 1);
        }
        assertOutput(recover(all), 0, current ? "the copy on broker 1" : "changes to configs, ACLs, users and quotas");
        assertEquals(current ? Map.of("retention.ms", "1000") : SUSPENDED, configs("t"));
    }

    @Test
    void outdatedMetadataGrantsNoAccessUnlessItIsTrusted() throws IOException {
        var acl = new AccessImage.Acl(2, "t", 3, "User:anna", "*", 3, 3);
        MetadataRecord token = TokenRecords.token(
                "a", new DelegationToken(Principal.of("User:anna"), Principal.of("User:anna"), List.of(), 1, 3, 2));
        three.metadataLog(
                HISTORY,
                20,
                metadata(
                        topic("t", List.of(3), List.of(3)),
                        topic("_schemas", List.of(3), List.of(3)),
                        user("anna", "a"),
                        List.of(AccessRecords.acl(new UUID(1, 1), acl), token)));
        three.log("a/t-0", "t", 1000, 3);
        three.log("a/_schemas-0", "_schemas", 1000, 3);
        var before = liveFiles();
        assertOutput(recover(all, ALL), 1, "user anna: they may have been revoked", "--trust-metadata");
        assertEquals(before, liveFiles());

        assertOutput(recover(all, ALL, "--accept-loss"), 0, "--remove --deny-principal 'User:*'");
        assertEquals(Map.of(), image().access().credentials());
        assertTrue(stored().getRecordsList().stream().noneMatch(MetadataRecord::hasDelegationToken));
        assertTrue(image().access().acls().containsValue(new AccessImage.Acl(2, "*", 3, "User:*", "*", 2, 2)));
        assertEquals(7, image().access().acls().size(), "hers, and one for each type of resource");
        assertEquals("compact", configs("_schemas").get("cleanup.policy"));

        assertOutput(recover(all, ALL, "--trust-metadata"), 0, "Node 1 is recovered");
        assertEquals(List.of(acl), List.copyOf(image().access().acls().values()));
        assertEquals(1, image().access().credentials().size());
        assertTrue(stored().getRecordsList().stream().anyMatch(MetadataRecord::hasDelegationToken));
        assertEquals(Map.of("retention.ms", "1000"), configs("t"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void offsetsAreSkippedOnlyWhereRecordsMayBeLost(boolean current) throws IOException {
        one.metadataCopy(
                30,
                metadata(
                        topic("whole", List.of(1), List.of(1)),
                        topic("shared", List.of(1, 3), List.of(1, 3)),
                        topic("waiting", List.of(3), List.of(3)),
                        topic("short", List.of(1), List.of(1)),
                        topic("_schemas", List.of(3), List.of(3))));
        for (String name : List.of("whole", "shared", "short")) {
            one.log("a/" + name + "-0", name, 1000, 3);
        }
        one.watermark("short", 0, 50);
        if (current) {
            CleanShutdownMarker.leave(DISK, one.path("a"), 1);
        }
        assertOutput(recover(List.of(one, two), "--nodes=1,2", "--accept-loss"), 0);
        long far = 10_000_000_000_000L;
        assertEquals(
                Map.of("whole", 0L, "shared", current ? 0 : far, "waiting", far, "short", far, "_schemas", 0L),
                image().topics().values().stream()
                        .collect(Collectors.toMap(
                                topic -> topic.name(),
                                topic -> topic.partitions().getFirst().unusedOffset())));
    }

    @Test
    void withoutMetadataEveryPartitionMayHaveHadALongerReplica() throws IOException {
        one.log("a/t-0", "t", 1000, 3);
        assertOutput(recover(List.of(one, two, three), ALL), 0);
        assertEquals(
                10_000_000_000_000L,
                image().topic("t").orElseThrow().partitions().getFirst().unusedOffset());
    }

    @Test
    void partitionsWaitForAbsentReplicasThatWereInSync() throws IOException {
        one.metadataCopy(
                30,
                metadata(
                        topic("shared", List.of(3, 1), List.of(3, 1)),
                        topic("ahead", List.of(3, 1), List.of(3)),
                        topic("replaced", List.of(2), List.of(2))));
        one.log("a/shared-0", "shared", 1000, 3);
        one.log("a/ahead-0", "ahead", 1000, 3);
        TransferSteps.delete(two.path("a"));

        assertOutput(recover(List.of(one, two)), 1, "The nodes [3] are missing");
        assertFalse(Files.exists(two.path("a")));
        assertOutput(recover(List.of(one), "--nodes=1"), 1, "no majority of controller.quorum.voters");
        assertOutput(recover(List.of(one, two), "--nodes=1, 2"), 0, "ahead-0: it stays offline", "mount it first");
        assertEquals(List.of(1), partition("shared", 0).eligibleLeaderReplicas());
        assertEquals(List.of(3), partition("ahead", 0).eligibleLeaderReplicas());
        assertEquals(directoryId(three.path("a")), partition("ahead", 0).directory(3));
        assertEquals(List.of(2), partition("replaced", 0).eligibleLeaderReplicas());
        assertEquals(
                MetadataRecordFactory.id(two.directoryId("a")),
                partition("replaced", 0).directory(2));
    }

    @Test
    void aRebuildFromDirectoriesFillsGapsAndFailsClosed() throws IOException {
        Files.writeString(
                one.config(),
                "allow.everyone.if.no.acl.found = TRUE \r\noffsets.topic.num.partitions=5\nmin.insync.replicas=2",
                StandardOpenOption.APPEND);
        one.log("a/__consumer_offsets-1", "offsets", 1000, 0);
        one.log("a/_schemas-0", "schemas", 1000, 0);
        one.log("a/t-0", "t", 1000, 0);
        one.log("b/t-20250101", "t", 1000, 0);
        one.watermark("t", 2, 0);
        one.log(stray("a/deleted-0", "deleted"), "deleted", 2000, 0);
        Files.createDirectories(one.path("a/notes-2024"));
        // Broker 2 led epoch 2 and replicated nothing; the others committed their epoch 1 afterwards.
        two.log("a/u-0", "u", 1000, 1, 2);
        three.log("a/u-0", "u", 1000, 1, 1, 1);
        three.watermark("u", 0, 2);

        assertOutput(recover(all, ALL), 1, "t-2: no broker has its log", "--accept-loss");
        assertOutput(recover(all, ALL, "--accept-loss"), 0, "rebuilt from the partition directories", "t-20250101");
        ClusterImage image = image();
        assertEquals(
                Map.of("__consumer_offsets", 5, "_schemas", 1, "t", 3, "u", 1),
                image.topics().values().stream()
                        .collect(Collectors.toMap(
                                topic -> topic.name(),
                                topic -> topic.partitions().size())));
        assertEquals("compact", configs("__consumer_offsets").get("cleanup.policy"));
        assertEquals(Map.of("cleanup.policy", "compact"), configs("_schemas"));
        assertEquals(SUSPENDED, configs("t"));
        assertEquals(List.of(3), partition("u", 0).eligibleLeaderReplicas());
        assertEquals(6, image.access().acls().size());
        assertEquals(1, image.level());
        assertEquals("2", image.configsOf(ConfigResource.brokerDefault()).get("min.insync.replicas"));
    }

    @Test
    void aRecreatedTopicReplacesTheOneOnABrokerThatWasDown() throws IOException {
        three.log("a/t-0", "old", 1000, 0, 0, 0);
        one.log("a/t-0", "new", 2000, 0);
        assertOutput(recover(all, ALL), 0, "--adopt=" + idText("old"));
        assertEquals(topicId("new"), image().topicIds().get("t"));
        assertEquals(List.of(1), partition("t", 0).replicas());
    }

    @Test
    void retainedTopicsStayRestorableUnlessTheyWereRestoredLater() throws IOException {
        ClusterImage live = ClusterImage.EMPTY.apply(
                0, 0, metadata(topic("deleted", List.of(1), List.of(1)), topic("restored", List.of(1), List.of(1))));
        one.metadataCopy(
                30,
                metadata(live.topics().values().stream()
                        .map(topic -> DeletedTopicRecords.retain(
                                live, topic, TopicReadersRecord.getDefaultInstance(), 5, 6, 7))
                        .toList()));
        one.log("a/deleted-0", "deleted", 1000, 3);
        one.log("a/renamed-0", "restored", 1000, 3, 5);

        assertOutput(recover(all), 0);
        assertEquals(Set.of("renamed"), image().topicIds().keySet());
        Map<String, DeletedTopic> retained = image().deletedTopics().byId().values().stream()
                .collect(Collectors.toMap(DeletedTopic::name, topic -> topic));
        assertEquals(
                List.of("restored"),
                retained.values().stream()
                        .filter(DeletedTopic::isRestored)
                        .map(DeletedTopic::name)
                        .toList());
        for (DeletedTopic topic : retained.values()) {
            assertEquals(
                    directoryId(one.path("a")), topic.partitions().getFirst().directory(1));
        }
    }

    @Test
    void theHeadsOfRecoveredTopicsAreKeptAndNoneIsPurged() throws IOException {
        List<MetadataRecord> tiering = new ArrayList<>(TieringRecords.enable(5));
        tiering.add(TieringRecords.storeId("s"));
        tiering.add(TieringRecords.head(topicId("t"), 0, RemoteLogHead.empty("kept/", 1, 2)));
        tiering.add(TieringRecords.head(topicId("gone"), 0, RemoteLogHead.empty("left/", 1, 2)));
        tiering.add(TieringRecords.untieredStart(topicId("t"), 0, 0L));
        one.metadataCopy(
                30, metadata(topic("t", List.of(1), List.of(1)), topic("gone", List.of(1), List.of(1)), tiering));
        one.log("a/renamed-0", "t", 1000, 3, 5);

        assertOutput(recover(all), 0, "the objects in left/");
        TieringImage recovered = image().tiering();
        assertEquals(
                Map.of(topicId("t"), Map.of(0, RemoteLogHead.empty("kept/", 1, RemoteLogHead.RECOVERED))),
                recovered.heads());
        assertEquals(Map.of(), recovered.purgeTasks());
        assertEquals(Map.of(), recovered.untieredStarts());
        assertEquals("true", configs("renamed").get("remote.storage.enable"));
    }

    @Test
    void theBackupIsNamedBeforeALossIsAccepted() throws IOException {
        List<MetadataRecord> tiering = new ArrayList<>(TieringRecords.enable(5));
        tiering.add(TieringRecords.storeId("s"));
        tiering.add(TieringRecords.backup(new BackupPin(7, 60_000, "backups/7", 7, List.of())));
        one.metadataCopy(30, metadata(topic("t", List.of(1), List.of(1)), tiering));
        one.log("a/t-0", "t", 1000, 3, 5);
        one.checkpoints(CheckpointFile.HIGH_WATERMARKS).write(Map.of(new Partition("t", 0), 50L));

        assertOutput(recover(all), 1, "a backup of 1970-01-01T00:01:00Z", "--accept-loss");
    }

    @Test
    void aTopicThatMayHaveLostItsRemoteLogNeedsAcceptLoss() throws IOException {
        Files.writeString(
                one.config(),
                "\nremote.log.storage.system.enable=true\nremote.log.storage.url=" + root.resolve("bucket"),
                StandardOpenOption.APPEND);
        one.log("a/cut-0", "cut", 1000, 3, 5);
        one.log("a/whole-0", "whole", 1000, 3, 5);
        one.checkpoints(CheckpointFile.LOG_START_OFFSETS).write(Map.of(new Partition("cut", 0), 1L));

        String refused = recover(all, ALL);
        assertOutput(refused, 1, "topic cut may have been tiered", "topics/" + idText("cut") + "/");
        assertFalse(refused.contains("topic whole may"), refused);
        assertOutput(refused, 1, "kafka-storage.sh restore --list");
        assertOutput(recover(all, ALL, "--accept-loss"), 0);
        assertEquals(SUSPENDED, configs("cut"));
        assertEquals(TieringImage.EMPTY, image().tiering());
    }

    /** Release 2 joined blank controllers, and a client created the topic again. */
    private void strayEverything() throws IOException {
        for (LostQuorumNode node : all) {
            Files.delete(node.path("a/.metadata-history"));
        }
        one.log(stray("a/t-0", "original"), "original", 1000, 4, 4);
        one.log("a/t-0", "accidental", 2000, 0);
        one.checkpoints(CheckpointFile.LOG_START_OFFSETS).write(Map.of(new Partition("t", 0), 1L));
        one.metadataLog("legacy", 5, metadata());
    }

    @Test
    void straysAreAdoptedAndTheChoiceCanBeChangedUntilANodeHasRun() throws IOException {
        strayEverything();
        two.log(stray("b/other-0", "other"), "other", 1000, 4);
        assertOutput(recover(all, ALL), 1, "t is " + idText("accidental"), idText("original") + " (2 offsets");

        assertOutput(recover(all, ALL, "--adopt", idText("original")), 0, "adopted -stray directories: 2");
        assertEquals(
                topicId("original"),
                PartitionMetadata.read(DISK, one.path("a/t-0")).orElseThrow());
        assertTrue(Files.exists(one.path(stray("a/t-0", "accidental"))) && Files.exists(two.path("b/other-0")));
        assertEquals(Map.of(), one.checkpoints(CheckpointFile.LOG_START_OFFSETS).read());
        assertOutput(recover(all, ALL, "--adopt", idText("original")), 0, "Node 1 was already recovered");

        assertOutput(recover(all, ALL, "--adopt", idText("accidental")), 0, "Node 1 is recovered");
        assertEquals(
                topicId("accidental"),
                PartitionMetadata.read(DISK, one.path("a/t-0")).orElseThrow());
        assertTrue(Files.exists(one.path(stray("a/t-0", "original"))));
        assertTrue(stored().getHistoryId().startsWith("recovery-1-"));
    }

    @Test
    void aSecondRecoveryStartsAboveTheFirstEvenIfNothingRecordsItsCounters() throws IOException {
        one.log("a/t-0", "t", 1000, 4);
        assertOutput(recover(all, ALL), 0);
        int epoch = partition("t", 0).leaderEpoch();
        long producerId = image().nextProducerId();
        for (LostQuorumNode node : all) {
            ServedOffset.write(DISK, node.path("a"), ServedOffset.read(DISK, node.path("a")) + 1);
            TransferSteps.delete(node.path("meta"));
        }
        assertOutput(recover(all, ALL), 0);
        assertTrue(partition("t", 0).leaderEpoch() >= epoch + 1_000_000);
        assertTrue(image().nextProducerId() > producerId + (1L << 40));
        assertTrue(stored().getHistoryId().startsWith("recovery-2-"));
    }

    @Test
    void inventoriesGiveEveryMachineTheSamePlanAndMistakesAreExplained() throws IOException {
        String inventories = "--inventories=" + root.resolve("inventories");
        one.log("a/t-0", "t", 1000, 4);
        assertOutput(recover(List.of(one), "--survey"), 1, "--survey needs --inventories");
        assertOutput(recover(List.of(one, one)), 1, "pass each node of this machine once");
        assertOutput(recover(all, ALL, "--adopt=t"), 1, "--adopt needs a topic id");
        assertOutput(recover(all, ALL, "--adopt=" + idText("unknown")), 1, "matches no partition directory");
        assertOutput(recover(List.of(one), inventories, ALL), 1, "no current inventory of node 1");
        try (DirectoryLock _ = DirectoryLock.tryLock(one.path("a")).orElseThrow()) {
            assertOutput(recover(all, ALL), 1, "is in use");
        }
        assertOutput(
                recover(List.of(one), inventories, "--survey", "--add-scram=SCRAM-SHA-256=[name=a,password=b]"), 0);
        assertOutput(recover(List.of(one), inventories, ALL), 1, "The nodes [2, 3] are in --nodes");
        assertOutput(recover(List.of(two, three), inventories, "--survey"), 0);

        var before = TransferSteps.files(root, true);
        assertOutput(recover(List.of(one), inventories, ALL, "--dry-run"), 0, "nothing was changed");
        assertEquals(before, TransferSteps.files(root, true));
        Set<String> fingerprints = all.stream()
                .map(node -> recover(List.of(node), inventories, ALL)
                        .lines()
                        .findFirst()
                        .orElseThrow())
                .collect(Collectors.toSet());
        assertEquals(1, fingerprints.size(), fingerprints::toString);
        assertOutput(fingerprints.iterator().next(), 0, "fingerprint");
        assertEquals(1, image().access().credentials().size());
    }

    private void recoverOn(Disk disk) throws IOException {
        new QuorumRecovery(disk, List.of(one.config(), two.config()), List.of(), new PrintWriter(new StringWriter()))
                .run(new QuorumRecovery.Options(
                        null, List.of(1, 2), List.of(topicId("original")), false, false, false));
    }

    /** All files except temporary ones, locks and backups. */
    private Map<Path, String> liveFiles() throws IOException {
        Map<Path, String> files = new TreeMap<>(TransferSteps.files(root, false));
        files.keySet().removeIf(file -> file.toString().matches(".*(\\.tmp|\\.lock|/\\.recovery/.*)"));
        return files;
    }

    private static void copyTree(Path from, Path to) throws IOException {
        TransferSteps.delete(to);
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    @Test
    void aRecoveryKilledAtAnyStepCanBeRunAgainAndDestroysNothing(@TempDir Path saved) throws IOException {
        strayEverything();
        Files.writeString(one.config(), "controller.quorum.voters=1@127.0.0.1:9091", StandardOpenOption.APPEND);
        Files.writeString(
                two.config(),
                "process.roles=broker\nlog.dirs=" + two.path("a") + "\nmetadata.log.dir=",
                StandardOpenOption.APPEND);
        TransferSteps.delete(three.home());
        copyTree(root, saved);
        Map<Path, String> original = liveFiles();
        CrashAtStepDisk whole = CrashAtStepDisk.never();
        recoverOn(whole);
        Map<Path, String> expected = liveFiles();
        assertNotEquals(original, expected);
        for (int step = 0; step < whole.steps(); step++) {
            if (whole.isSync(step)) {
                continue;
            }
            copyTree(saved, root);
            CrashAtStepDisk crashing = new CrashAtStepDisk(step);
            assertThrows(IOException.class, () -> recoverOn(crashing));
            for (LostQuorumNode node : all) {
                Map<Path, String> files = of(node, liveFiles());
                assertTrue(
                        files.keySet().stream().anyMatch(file -> file.endsWith(RecoveryFiles.UNFINISHED))
                                || files.equals(of(node, original))
                                || files.equals(of(node, expected)),
                        "a half-recovered node would start after step " + step);
            }
            if (step % 4 == 0) {
                // The second attempt is interrupted too, while it undoes or repeats the first.
                CrashAtStepDisk again = new CrashAtStepDisk(step % 17);
                assertThrows(IOException.class, () -> recoverOn(again));
            }
            recoverOn(CrashAtStepDisk.never());
            assertEquals(expected, liveFiles(), "step " + step);
            assertTrue(
                    TransferSteps.files(root, false).values().containsAll(original.values()),
                    "a file was destroyed after step " + step);
        }
    }

    private static Map<Path, String> of(LostQuorumNode node, Map<Path, String> files) {
        Map<Path, String> own = new TreeMap<>(files);
        own.keySet().removeIf(file -> !file.startsWith(node.home()));
        return own;
    }

    @Test
    void aRecoveryAloneAdmitsNoFurtherCertificate() throws IOException {
        one.metadataCopy(30, metadata(topic("t", List.of(1), List.of(1))));
        one.log("a/t-0", "t", 1000, 3);
        Files.writeString(
                two.config(), "listener.security.protocol.map=A:SSL, controller:SSL\n", StandardOpenOption.APPEND);
        assertOutput(recover(all, ALL), 1, two.config() + ": This cluster was created by 0.1.0", "Set node.principal");

        Files.writeString(two.config(), "node.principal=User:CN=node\n", StandardOpenOption.APPEND);
        assertOutput(recover(all, ALL), 0, "the upgrade is finalized");
    }
}
