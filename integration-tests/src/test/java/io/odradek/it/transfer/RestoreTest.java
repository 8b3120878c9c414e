package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.common.id.KafkaUuid;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.runtime.ObjectStores;
import io.odradek.controller.OfflineMetadataReader;
import io.odradek.controller.OfflineQuorumStore;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.RemoteCompaction;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.partition.CleanShutdownMarker;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.remote.DirectSource;
import io.odradek.log.remote.KeyAllocator;
import io.odradek.log.remote.ManifestEditor;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.ObjectWriter;
import io.odradek.log.remote.ReadMode;
import io.odradek.log.remote.RemoteKey;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteLogRestore;
import io.odradek.log.remote.RemotePartition;
import io.odradek.log.remote.RemoteProducers;
import io.odradek.log.remote.RemoteRead;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.storage.StorageCommand;
import io.odradek.tools.transfer.NodeFiles;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.backup.BackupCipher;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.backup.BackupPart;
import io.odradek.wire.control.backup.BackupPartRef;
import io.odradek.wire.control.backup.BackupPartition;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import io.odradek.wire.offline.OfflineQuorum;
import io.odradek.wire.offline.RecoveryGeneration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores from a small handmade bucket: what is refused, which backup is chosen, and who owns the objects. */
final class RestoreTest {

    private static final Disk DISK = new NioDisk();
    private static final UUID TOPIC = new UUID(7, 7);
    private static final BucketLayout OLD = BucketLayout.of("old", "store");
    private static final String DIRECTORY = OLD.remoteLog(TOPIC, 0, 0);
    private static final String SECRET = "correct horse";

    private final Path root;
    private final ObjectStore store;
    private final List<ObjectEntry> objects = new ArrayList<>();

    RestoreTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.store = ObjectStores.open(
                Map.of("remote.log.storage.url", root.resolve("bucket").toString()));
        put(OLD.marker(), ByteBuffer.allocate(1));
        configure("");
        publish(index(10, 2), BackupKey.COMPLETE);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void configure(String more) throws IOException {
        for (int id : List.of(5, 6)) {
            Files.writeString(root.resolve(id + ".properties"), """
                    process.roles=broker,controller
                    node.id=%d
                    controller.quorum.voters=5@localhost:1,6@localhost:2
                    controller.listener.names=CONTROLLER
                    listeners=CONTROLLER://localhost:%d
                    log.dirs=%s,%s
                    remote.log.storage.system.enable=true
                    remote.log.storage.url=%s
                    %s
                    """.formatted(
                            id, id - 4, root.resolve(id + "a"), root.resolve(id + "b"), root.resolve("bucket"), more));
        }
    }

    private void put(String key, ByteBuffer content) {
        store.put(key, List.of(content)).join();
    }

    /** A backup of one partition on three brokers, with one record in each object. */
    private BackupIndex.Builder index(long id, int records) {
        var keys = new KeyAllocator(DIRECTORY, 1, 0, id * 100);
        for (int offset = objects.size(); offset < records; offset++) {
            objects.add(new ObjectWriter(new RemotePartition(TOPIC, 0), offset, ObjectWriter.Options.DEFAULT)
                    .add(new BatchBuilder()
                            .baseOffset(offset)
                            .add(1, null, ByteBuffer.allocate(9))
                            .build())
                    .finish(keys, offset + 1, List.of(new EpochStart(0, 0)), List.of(), RemoteProducers.NONE, 1)
                    .put(store)
                    .join());
        }
        ManifestRef manifest = new ManifestEditor(store, new DirectSource(store, Runnable::run), keys, 4)
                .append(ManifestRef.empty(0, -1), objects, 0)
                .join();
        Uuid topic = Uuids.toProto(TOPIC);
        var partition = PartitionRecord.newBuilder()
                .setTopicId(topic)
                .addAllReplicas(List.of(1, 2, 3))
                .setLeaderEpoch(4);
        return BackupIndex.newBuilder()
                .setRoot(OLD.root())
                .setId(id)
                .putRetentionDefaults("log.retention.ms", "604800000")
                .addAllBrokers(List.of(1, 2, 3))
                .addRecords(ImageRecords.feature(TieringImage.FEATURE, 1))
                .addRecords(MetadataRecordFactory.topic("t", topic))
                .addRecords(MetadataRecord.newBuilder().setPartition(partition))
                .addPartitions(BackupPartition.newBuilder()
                        .setTopicId(topic)
                        .setHead(RemoteLogHead.empty(DIRECTORY, 0, 0)
                                .next(manifest, RemoteCompaction.NONE)
                                .toProto())
                        .setEndOffset(records)
                        .setHighWatermark(records));
    }

    private String publish(BackupIndex.Builder index, String name) {
        String key = new BackupKey(OLD.backups(), index.getId(), name).toString();
        put(key, BackupFormat.encode(index.build()));
        return key;
    }

    /** Returns the output, after checking the exit status and that it has {@code expected}. */
    private String restore(int status, String expected, String... more) {
        return restore(List.of(5, 6), status, expected, more);
    }

    private String restore(List<Integer> nodes, int status, String expected, String... more) {
        List<String> line = new ArrayList<>(List.of("restore", "--cluster-id=new"));
        nodes.forEach(id -> line.add("--config=" + root.resolve(id + ".properties")));
        return run(line, status, expected, more);
    }

    private static String run(List<String> command, int status, String expected, String... more) {
        List<String> line = new ArrayList<>(command);
        line.addAll(List.of(more));
        var output = new StringWriter();
        var out = new PrintWriter(output);
        assertEquals(
                status, Launcher.run(new StorageCommand(), out, out, line.toArray(String[]::new)), output::toString);
        assertTrue(output.toString().contains(expected), output::toString);
        return output.toString();
    }

    private void assertRefused(String expected, String... more) throws IOException {
        Map<Path, String> before = TransferSteps.files(root, true);
        var _ = restore(1, expected, more);
        assertEquals(before, TransferSteps.files(root, true));
    }

    private ClusterImage image(int node) throws IOException {
        List<Path> files = DISK.list(root.resolve(node + "a/__cluster_metadata-0"));
        return ClusterImage.EMPTY.apply(
                0,
                0,
                NodeFiles.readMetadataLog(files, new OfflineMetadataReader()).getRecordsList());
    }

    private RemoteLogHead head() throws IOException {
        return Objects.requireNonNull(image(5).tiering().head(TOPIC, 0));
    }

    private void wipe() throws IOException {
        for (String directory : List.of("5a", "5b", "6a", "6b")) {
            TransferSteps.delete(root.resolve(directory));
        }
    }

    @Test
    void anInterruptedRestoreContinuesWithItsBackupAndGivesTheSameMetadata() throws IOException {
        String user = "--add-scram=SCRAM-SHA-256=[name=anna,password=secret]";
        var _ = restore(0, "Backup 10 ", user);
        ClusterImage first = image(6);
        PartitionImage partition = first.partition(TOPIC, 0).orElseThrow();
        assertEquals(List.of(5, 6), partition.replicas());
        assertEquals(2_000_000, partition.leaderEpoch());
        assertTrue(head().directory().startsWith(BucketLayout.of(first).topic(TOPIC)));
        assertEquals(List.of(), head().inheritedDirectories());

        Files.delete(root.resolve("6b/meta.properties"));
        for (String directory : List.of("6a", "6b")) {
            Files.writeString(
                    root.resolve(directory).resolve(RecoveryFiles.RESTORE_UNFINISHED),
                    new BackupKey(OLD.backups(), 10, BackupKey.COMPLETE).toString());
        }
        publish(index(20, 3), BackupKey.COMPLETE);
        var _ = restore(0, "Backup 10 ", user);
        assertEquals(first, image(6));
        assertEquals(first, image(5));
        assertFalse(Files.exists(root.resolve("6b").resolve(RecoveryFiles.RESTORE_UNFINISHED)));
        assertRefused("is not empty", user);
    }

    @Test
    void theNewestBackupThatIsCompleteAndIntactIsChosen() throws IOException {
        publish(index(20, 3), BackupKey.COMPLETE);
        store.delete(List.of(objects.getLast().key())).join();
        objects.removeLast();
        Path corrupt = root.resolve("bucket").resolve(publish(index(30, 2), BackupKey.COMPLETE));
        Files.write(corrupt, Arrays.copyOf(Files.readAllBytes(corrupt), 40));
        publish(index(40, 2).addDefects("t-0 is offline"), BackupKey.PARTIAL);

        String report = restore(0, "Backup 10 ", "--dry-run");
        for (String note : List.of("backup 20 is damaged", "backup 30 is damaged", "needs --allow-partial")) {
            assertTrue(report.contains(note), report);
        }
        var _ = restore(0, "t-0 is offline", "--dry-run", "--allow-partial");
        assertFalse(Files.exists(root.resolve("5a")));
        assertRefused("does not exist", "--backup=20");
        assertRefused("has no backup 11", "--backup=11");
        assertRefused("choose one with --source", "--source=other");
        store.delete(List.of(objects.getFirst().key())).join();
        assertRefused("--allow-partial restores all but t-0, offsets 0 to 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachObjectInTurnCostsOnlyItsOwnRecords(boolean corrupts) throws IOException {
        var part = BackupKey.part(OLD.backups(), 20, 1);
        ByteBuffer content = BackupFormat.encode(BackupPart.getDefaultInstance());
        put(part.toString(), content);
        String index = publish(
                index(20, 5)
                        .addParts(BackupPartRef.newBuilder()
                                .setPath(part.toString())
                                .setChecksum(BackupFormat.checksum(content))),
                BackupKey.COMPLETE);
        List<String> keys = store.list(OLD.root(), "").join().entries().stream()
                .map(ObjectStore.Entry::key)
                .toList();
        assertEquals(
                Set.of("data", "page", "root", "json", "complete", "part-1"),
                keys.stream().map(key -> key.replaceAll(".*[./]", "")).collect(Collectors.toSet()));
        for (String key : keys) {
            Path file = root.resolve("bucket").resolve(key);
            byte[] intact = Files.readAllBytes(file);
            byte[] corrupt = intact.clone();
            corrupt[intact.length / 8] ^= 1;
            Files.write(file, corrupt);
            if (!corrupts) {
                Files.delete(file);
            }
            List<Long> expected = new ArrayList<>(key.equals(index) ? List.of(0L, 1L) : List.of(0L, 1L, 2L, 3L, 4L));
            Optional<Long> lost = RemoteKey.parse(key)
                    .filter(one -> one.kind() == RemoteKey.Kind.DATA)
                    .map(RemoteKey::offset);
            lost.ifPresent(expected::remove);
            String loss = lost.map(offset -> "t-0, offsets %d to %<d".formatted(offset))
                    .orElse(key.endsWith("part-1") ? "some groups' offsets" : "");

            backup(loss.isEmpty() && !(corrupts && key.equals(index)) ? 0 : 1, loss, "--audit", "--source=old");
            var _ = restore(0, loss, "--copy", "--allow-partial", "--source=old");
            assertEquals(expected, restoredOffsets(), key);
            TransferSteps.delete(
                    root.resolve("bucket").resolve(BucketLayout.of(image(5)).root()));
            wipe();
            Files.createDirectories(file.getParent());
            Files.write(file, intact);
        }
    }

    @Test
    void aDamagedBackupIsListedAsSuchAndRestoredWithoutACopy() throws IOException {
        publish(index(20, 5).addHeldBackups(10), BackupKey.COMPLETE);
        store.delete(List.of(objects.get(2).key())).join();
        String list = restore(0, "complete (held", "--list");
        assertTrue(list.matches("(?s).*\\t20 .*\\tdamaged .*"), list);

        var _ = restore(0, "t-0, offsets 2 to 2", "--allow-partial");
        assertEquals(List.of(0L, 1L, 3L, 4L), restoredOffsets());

        backup(1, "is the newest complete one", "--drop", "--backup=20");
        backup(0, "Deleted backup 10", "--drop", "--backup=10");
        backup(1, "has no backup 10", "--audit", "--backup=10");
    }

    private void backup(int status, String expected, String... more) {
        var _ = run(List.of("backup", "--config=" + root.resolve("5.properties")), status, expected, more);
    }

    private List<Long> restoredOffsets() throws IOException {
        var log = new RemoteLog(
                new RemotePartition(TOPIC, 0),
                head().manifest(),
                0,
                new DirectSource(store, Runnable::run),
                Runnable::run);
        List<Long> offsets = new ArrayList<>();
        for (long next = 0;
                log.read(ReadMode.MESSAGES, next, 1, Long.MAX_VALUE, true).join() instanceof RemoteRead.Batches read;
                next = read.slice().nextOffset()) {
            offsets.add(read.slice().nextOffset() - 1);
        }
        return offsets;
    }

    @Test
    void secretsAndAclsAreNotDroppedUnnoticed() throws IOException {
        var random = new SplittableRandom(1);
        ByteString key = ByteString.copyFromUtf8("key");
        MetadataRecord scram = AccessRecords.scram(
                new AccessImage.ScramUser("anna", 1), new AccessImage.ScramCredential(key, key, key, 4096));
        byte[] secrets = MetadataBatch.newBuilder().addRecords(scram).build().toByteArray();
        publish(
                index(20, 2)
                        .addRecords(AccessRecords.acl(TOPIC, new AccessImage.Acl(2, "t", 3, "User:anna", "*", 3, 3)))
                        .addSecretDescriptions("the credential of anna")
                        .setSecrets(new BackupCipher(SECRET, random).seal(secrets, OLD.root() + 20, random)),
                BackupKey.COMPLETE);

        assertRefused("has no authorizer.class.name");
        assertRefused("remote.log.backup.secret is not set", "--without-authorizer");
        configure("authorizer.class.name=x\nremote.log.backup.secret=wrong");
        assertRefused("does not decrypt");
        var _ = restore(0, "the credential of anna (--without-secrets)", "--without-secrets");
        assertEquals(1, image(5).access().acls().size());
        assertEquals(Map.of(), image(5).access().credentials());
    }

    @Test
    void noTwoClustersOwnOneDirectory() throws IOException {
        put(OLD.remoteLog(TOPIC, 1, 0) + "later", ByteBuffer.allocate(1));
        var _ = restore(0, "must never run again", "--take-over");
        assertEquals(List.of(DIRECTORY), head().inheritedDirectories());
        assertEquals(
                Set.of(OLD.backups(), OLD.remoteLog(TOPIC, 1, 0)),
                image(5).tiering().purgeTasks().keySet());

        put(BackupKey.part(BucketLayout.of(image(5)).backups(), 1, 5).toString(), ByteBuffer.allocate(1));
        wipe();
        assertRefused("has already run", "--take-over");
        assertRefused("another cluster has taken these objects over");

        var _ = restore(0, "Node 6 is restored", "--copy");
        store.delete(objects.stream().map(ObjectEntry::key).toList()).join();
        var copy = new RemoteLogRestore(store, new RemotePartition(TOPIC, 0), head().manifest(), 0, 2, List.of())
                .verify(true);
        assertEquals(2, copy.objects());
        assertEquals(Set.of(head().directory()), copy.directories());
    }

    @Test
    void aClusterWithoutBackupsStillOwnsItsDirectory() throws IOException {
        var _ = restore(0, "Node 6 is restored");
        String uploaded = new RemoteKey(head().directory(), 2, 2, 2_000_001, 1, RemoteKey.Kind.DATA).toString();
        wipe();
        var _ = restore(0, "Node 6 is restored");
        wipe();
        put(uploaded, ByteBuffer.allocate(1));
        assertRefused("has already run");
    }

    @Test
    void theNodesOfADynamicQuorumAreRestoredOneByOneAndALateOneJoins() throws IOException {
        for (int id : List.of(5, 6)) {
            Path config = root.resolve(id + ".properties");
            Files.writeString(
                    config,
                    Files.readString(config)
                            .replaceAll(
                                    "controller.quorum.voters=.*",
                                    "controller.quorum.bootstrap.servers=localhost:1,localhost:2"));
        }
        String brokers = "--brokers=5,6";
        String controllers = "--controllers=5@localhost:1,6@localhost:2";
        var _ = restore(List.of(5), 1, "list its voters with --controllers", brokers);
        var _ = restore(List.of(5), 1, "not of the form ID@HOST:PORT", brokers, "--controllers=5@localhost");
        var _ = restore(List.of(5), 0, "Node 5 is restored", brokers, controllers);

        put(BackupKey.part(BucketLayout.of(image(5)).backups(), 1, 5).toString(), ByteBuffer.allocate(1));
        var _ = restore(List.of(6), 1, "add --join", brokers, controllers);
        assertFalse(Files.exists(root.resolve("6a/meta.properties")));
        TransferSteps.delete(root.resolve("5b"));
        Files.move(root.resolve("5a"), root.resolve("lost"));
        var _ = restore(List.of(5), 1, "Node 5 has already run", brokers, controllers, "--join");
        Files.move(root.resolve("lost"), root.resolve("5a"));
        String reordered = "--controllers=6@localhost:2,5@localhost:1";
        var _ = restore(List.of(6), 0, "Node 6 is restored", brokers, reordered, "--join");
        assertEquals(image(5), image(6));
        assertEquals(List.of(5, 6), image(6).partition(TOPIC, 0).orElseThrow().replicas());
    }

    @Test
    void anInterruptedTakeOverDoesNotContinueAfterAnotherOne() throws IOException {
        String fingerprint =
                restore(0, "", "--copy", "--take-over", "--dry-run").replaceAll("(?s).*fingerprint (\\w+).*", "$1");
        // A file in the place of the copies' directory.
        put("new-" + fingerprint + "/topics", ByteBuffer.allocate(1));
        var _ = restore(1, "topics", "--copy", "--take-over");
        store.delete(List.of(OLD.marker(), "new-" + fingerprint + "/topics")).join();
        assertRefused("another cluster has taken these objects over", "--copy", "--take-over");
    }

    @Test
    void theSourceIsAWholeClusterId() throws IOException {
        BucketLayout other = BucketLayout.of("prod-eu.1", "store");
        put(other.marker(), ByteBuffer.allocate(1));
        put(
                new BackupKey(other.backups(), 30, BackupKey.COMPLETE).toString(),
                BackupFormat.encode(index(30, 2).setRoot(other.root()).build()));
        assertRefused("choose one with --source", "--source=prod");
        var _ = restore(0, "Backup 30 ", "--source= prod-eu.1\r", "--dry-run");
    }

    @Test
    void aControllerNeedsTheAuthorizerTooAndOldDisksAreNotCordoned() throws IOException {
        publish(
                index(20, 2)
                        .addRecords(AccessRecords.acl(TOPIC, new AccessImage.Acl(2, "t", 3, "User:anna", "*", 3, 3)))
                        .addRecords(MetadataRecordFactory.config(
                                MetadataRecordFactory.BROKER, "5", "cordoned.log.dirs", "*")),
                BackupKey.COMPLETE);
        Files.writeString(root.resolve("5.properties"), "authorizer.class.name=x", StandardOpenOption.APPEND);
        Files.writeString(root.resolve("6.properties"), "process.roles=controller", StandardOpenOption.APPEND);
        assertRefused("6.properties has no authorizer.class.name");
        var _ = restore(0, "the config cordoned.log.dirs of 5", "--without-authorizer");
        assertEquals(Map.of(), image(5).configsOf(new ConfigResource(ConfigResource.Type.BROKER, "5")));
    }

    @Test
    void aRuleForRacksIsMetOrTheRestoreIsRefused() throws IOException {
        BackupIndex.Builder index = index(20, 2)
                .addRecords(MetadataRecordFactory.config(MetadataRecordFactory.BROKER, "", "min.insync.racks", "2"));
        index.getRecordsBuilder(2).getPartitionBuilder().clearReplicas().addAllReplicas(List.of(2, 1));
        publish(index, BackupKey.COMPLETE);
        assertRefused("every broker needs a broker.rack");
        configure("broker.rack=a");
        assertRefused("2 brokers must have different racks, but they have {5=a, 6=a}");
        assertRefused("with --racks", "--brokers=5,6,7");
        assertRefused("--racks has 6=b, but the broker.rack of", "--brokers=5,6,7", "--racks=5=a,6=b,7=b");
        var _ = restore(0, "Backup 20 ", "--brokers=5,6,7", "--racks=5=a, 6=a, 7=b");
        assertEquals(List.of(6, 7), image(5).partition(TOPIC, 0).orElseThrow().replicas());
    }

    @Test
    void racksThatAreListedAreUsedWithoutARule() throws IOException {
        BackupIndex.Builder index = index(20, 2);
        index.getRecordsBuilder(2).getPartitionBuilder().clearReplicas().addAllReplicas(List.of(2, 1));
        publish(index, BackupKey.COMPLETE);
        configure("broker.rack=a");
        var _ = restore(0, "Backup 20 ", "--brokers=5,6,7", "--racks=7=b");
        assertEquals(List.of(6, 7), image(5).partition(TOPIC, 0).orElseThrow().replicas());
    }

    @Test
    void anApplicationsStateDoesNotComeBackEmptyUnasked() throws IOException {
        BackupIndex.Builder index = index(20, 2).putRetentionDefaults("log.cleanup.policy", "compact");
        for (String name : List.of("__balance_journal", "_schemas", "connect-offsets", "events", "windows")) {
            Uuid id = MetadataRecordFactory.id(MetadataRecordFactory.derived(name));
            index.addRecords(MetadataRecordFactory.topic(name, id))
                    .addRecordsBuilder()
                    .getPartitionBuilder()
                    .setTopicId(id)
                    .addReplicas(1);
        }
        index.addRecords(
                        MetadataRecordFactory.config(MetadataRecordFactory.TOPIC, "events", "cleanup.policy", "delete"))
                .addRecords(MetadataRecordFactory.config(
                        MetadataRecordFactory.TOPIC, "windows", "cleanup.policy", "compact,delete"));
        publish(index, BackupKey.COMPLETE);
        configure("log.cleanup.policy=compact");
        assertRefused("The compacted topics [connect-offsets, windows] were not tiered");
        var _ = restore(0, "Node 6 is restored", "--without-state");
    }

    @Test
    void aPolicyThatTheBackupDoesNotRecordIsTakenFromTheNewBrokers() throws IOException {
        Uuid id = MetadataRecordFactory.id(MetadataRecordFactory.derived("state"));
        BackupIndex.Builder index =
                index(20, 2).clearRetentionDefaults().addRecords(MetadataRecordFactory.topic("state", id));
        index.addRecordsBuilder().getPartitionBuilder().setTopicId(id).addReplicas(1);
        publish(index, BackupKey.COMPLETE);
        configure("log.cleanup.policy=compact");
        assertRefused("The compacted topics [state] were not tiered");
    }

    @Test
    void aPurgedTopicIsErasedOnlyFromANamedClusterAndWhileNoRunningOneHasIt() {
        String erase = "--erase=" + KafkaUuid.print(TOPIC);
        String other = OLD.remoteLog(new UUID(8, 8), 0, 0) + "kept";
        put(other, ByteBuffer.allocate(1));
        BucketLayout clone = BucketLayout.of("clone", "store");
        put(clone.marker(), ByteBuffer.allocate(1));
        BackupIndex.Builder running = index(30, 2).setRoot(clone.root()).setTimeMs(System.currentTimeMillis());
        String key = new BackupKey(clone.backups(), 30, BackupKey.COMPLETE).toString();
        put(key, BackupFormat.encode(running.build()));
        backup(1, "clone-store may still run, and had the topic t", erase, "--source=old-store");

        running.clearRecords();
        put(
                new BackupKey(clone.backups(), 40, BackupKey.COMPLETE).toString(),
                BackupFormat.encode(running.setId(40).build()));
        backup(1, "shows that this topic was purged", erase, "--source=old-store");

        running.addPurgedTopics(MetadataRecordFactory.id(TOPIC));
        put(
                new BackupKey(clone.backups(), 50, BackupKey.COMPLETE).toString(),
                BackupFormat.encode(running.setId(50).build()));
        backup(1, "The clusters [old-store] have objects", erase);
        backup(1, "The clusters [old-store] have objects", erase, "--source=clone-store");

        BucketLayout withoutBackups = BucketLayout.of("quiet", "store");
        put(withoutBackups.marker(), ByteBuffer.allocate(1));
        put(withoutBackups.remoteLog(TOPIC, 0, 0) + "manifest", ByteBuffer.allocate(1));
        backup(1, "The clusters [old-store, quiet-store] have objects", erase, "--source=old-store");
        assertFalse(store.list(OLD.topic(TOPIC), "").join().entries().isEmpty());
        backup(0, "Erased 1 objects of quiet-store", erase, "--source=old-store/, quiet-store");
        assertEquals(
                List.of(other),
                store.list(OLD.root() + "topics/", "").join().entries().stream()
                        .map(ObjectStore.Entry::key)
                        .toList());
        backup(1, "--erase needs a topic id", "--erase=t");
    }

    @Test
    void aClusterThatOnlySuperUsersCouldUseIsNotOpened() throws IOException {
        publish(index(20, 2).setHadAuthorizer(true), BackupKey.COMPLETE);
        assertRefused("The old cluster had an authorizer");
    }

    @Test
    void aWrongBucketOrAnOccupiedDirectoryChangesNothing() throws IOException {
        assertRefused("--brokers must list", "--brokers=5,7");
        Files.createDirectories(root.resolve("6b/t-0"));
        assertRefused("6b is not empty");
        Files.delete(root.resolve("6b/t-0"));
        configure("remote.log.storage.url=" + root.resolve("typo"));
        assertRefused("typo");
    }

    @Test
    void aLateNodeJoinsEmptyOnceTheOldBackupsAreDeleted() throws IOException {
        String[] join = {"--brokers=5,6", "--take-over", "--join"};
        var _ = restore(List.of(5), 0, "Node 5 is restored", join);
        var _ = restore(List.of(6), 0, "Node 6 is restored", join);
        String identity = Files.readString(root.resolve("6a/meta.properties"));
        BucketLayout running = BucketLayout.of(image(5));
        wipe();
        long id = RecoveryGeneration.firstOffset(1) + 7;
        MetadataRecord acl = AccessRecords.acl(TOPIC, new AccessImage.Acl(2, "t", 3, "User:anna", "*", 3, 3));
        put(
                new BackupKey(running.backups(), id, BackupKey.COMPLETE).toString(),
                BackupFormat.encode(
                        index(id, 2).setRoot(running.root()).addRecords(acl).build()));
        store.delete(List.of(new BackupKey(OLD.backups(), 10, BackupKey.COMPLETE).toString()))
                .join();

        var _ = restore(List.of(6), 1, "has no authorizer.class.name", join);
        configure("authorizer.class.name=x");
        assertRefused("at least one node must have kept its disks", join);
        var _ = restore(List.of(6), 0, "Node 6 is ready to join", join);
        var _ = restore(List.of(6), 0, "Node 6 is ready to join", join);
        assertEquals(identity, Files.readString(root.resolve("6a/meta.properties")));
        // Without the restored offsets and schemas, it must not pass for an eligible leader.
        assertFalse(CleanShutdownMarker.take(DISK, root.resolve("6a")));
        assertTrue(Files.exists(root.resolve("bucket").resolve(running.marker())));
    }

    @Test
    void aSourceThatStillWritesIsTakenOverOnlyByForce() throws IOException {
        publish(index(20, 2).setTimeMs(System.currentTimeMillis()), BackupKey.COMPLETE);
        var _ = restore(0, "may still run", "--take-over", "--dry-run");
        var uploads = new AtomicInteger();
        try (var source = Executors.newSingleThreadScheduledExecutor()) {
            var _ = source.scheduleWithFixedDelay(
                    () -> put(DIRECTORY + uploads.incrementAndGet(), ByteBuffer.allocate(1)),
                    0,
                    100,
                    TimeUnit.MILLISECONDS);
            var _ = restore(1, "is still running", "--take-over");
            assertTrue(Files.exists(root.resolve("bucket").resolve(OLD.marker())));
            assertFalse(Files.exists(root.resolve("5a")));
            var _ = restore(0, "Node 6 is restored", "--take-over", "--force");
        }
    }

    @Test
    void aSourceThatHasJustDiedIsTakenOverOnceItsNextBackupIsOverdue() throws IOException {
        configure("remote.log.backup.interval.ms=1000");
        long backupMs = System.currentTimeMillis() - 4_000;
        publish(index(20, 2).setTimeMs(backupMs), BackupKey.COMPLETE);
        var _ = restore(0, "Node 6 is restored", "--take-over");
        assertTrue(System.currentTimeMillis() - backupMs > 6_900);
    }

    @Test
    void aSecondRestoreOfOneBackupUsesOtherEpochsAndProducerIds() throws IOException {
        var _ = restore(0, "Node 6 is restored");
        ClusterImage first = image(5);
        wipe();
        var _ = restore(0, "Node 6 is restored", "--copy");
        ClusterImage second = image(5);
        assertTrue(second.partition(TOPIC, 0).orElseThrow().leaderEpoch()
                >= first.partition(TOPIC, 0).orElseThrow().leaderEpoch() + 1_000_000);
        assertTrue(second.nextProducerId() >= first.nextProducerId() + (1L << 40));
    }

    @Test
    void noBrokerDeletesByAShorterOrAGuessedDefault() throws IOException {
        Map<String, String> old = Map.of("log.retention.ms", "63072000000", "log.cleanup.policy", "compact,delete");
        publish(index(20, 2).putAllRetentionDefaults(old), BackupKey.COMPLETE);
        assertRefused("Set log.retention.ms=63072000000 in it");
        configure("log.retention.hours=17520\nlog.retention.bytes=5\noffsets.retention.minutes=60");
        assertRefused("Set log.retention.bytes=-1 and offsets.retention.minutes=10080 in it");
        configure("log.retention.hours=17520");
        var _ = restore(0, "Backup 20 ", "--dry-run");

        publish(index(30, 2).clearRetentionDefaults(), BackupKey.COMPLETE);
        assertRefused("Topic t uses the brokers' default retention");
        configure("log.cleanup.policy=delete");
        assertRefused("Topic t uses the brokers' default retention");
        MetadataRecord own = MetadataRecordFactory.config(MetadataRecordFactory.TOPIC, "t", "retention.ms", "5");
        publish(index(40, 2).clearRetentionDefaults().addRecords(own), BackupKey.COMPLETE);
        var _ = restore(0, "Backup 40 ", "--dry-run");
    }

    @Test
    void anOldBackupLeavesTheGroupsTimeToResumeAndNoUntieredOffsetIsReused() throws IOException {
        var offset = CoordinatorRecord.of(
                new OffsetCommitKey("g", "t", 0), new OffsetCommitValue(1, -1, "", 0, -1, TOPIC), 4);
        var part = BackupPart.newBuilder().setHighestEndOffset(30_000_000_000_005L);
        part.addCoordinatorsBuilder()
                .setTopic("__consumer_offsets")
                .addRecordsBuilder()
                .setKey(ByteString.copyFrom(offset.keyBytes()))
                .setValue(ByteString.copyFrom(Objects.requireNonNull(offset.valueBytes())));
        ByteBuffer content = BackupFormat.encode(part.build());
        String key = BackupKey.part(OLD.backups(), 20, 1).toString();
        put(key, content);
        publish(
                index(20, 2)
                        .setTimeMs(System.currentTimeMillis() - TimeUnit.DAYS.toMillis(8))
                        .addParts(BackupPartRef.newBuilder().setPath(key).setChecksum(BackupFormat.checksum(content))),
                BackupKey.COMPLETE);
        assertRefused("group offsets could expire");
        configure("offsets.retention.minutes=40000");
        var _ = restore(0, "New records get offsets from 40000000000000 on");
    }

    @Test
    void aRestoreFinalizesTheUpgrade() throws IOException {
        publish(index(20, 2).addRecords(ImageRecords.feature("security.version", 1)), BackupKey.COMPLETE);
        var _ = restore(0, "the upgrade is finalized");
        assertEquals(ClusterLevel.LATEST, image(5).level());
        assertFalse(image(5).features().containsKey("security.version"));
    }

    @Test
    void withoutBackupsAControllersMetadataLogShowsThatTheTopicIsGone() throws IOException {
        String erase = "--erase=" + KafkaUuid.print(TOPIC);
        backup(1, "shows that this topic was purged", erase, "--source=old-store");
        var _ = restore(0, "is restored", "--copy");
        String both = "--source=old-store," + BucketLayout.of(image(5)).root();
        backup(1, "shows that this topic was purged", erase, both);

        // As after the deletion of the topic, or a restore from a backup that no longer had it.
        Path log = root.resolve("5a").resolve(NodeFiles.METADATA_LOG);
        TransferSteps.delete(log);
        new OfflineQuorumStore()
                .create(
                        Files.createDirectories(log),
                        new OfflineQuorum.Snapshot(
                                "history", 1, 1, List.of(), List.of(ImageRecords.feature(TieringImage.FEATURE, 1))));
        backup(1, "have objects", erase);
        backup(0, "objects of old-store", erase, both);
        assertEquals(List.of(), store.list(OLD.topic(TOPIC), "").join().entries());
    }

    @Test
    void aRestoreAloneAdmitsNoFurtherCertificate() throws IOException {
        configure("listener.security.protocol.map=CONTROLLER:SSL");
        assertRefused("Set node.principal");
        publish(index(20, 2).addRecords(ImageRecords.feature("security.version", 1)), BackupKey.COMPLETE);
        var _ = restore(0, "is restored");
    }
}
