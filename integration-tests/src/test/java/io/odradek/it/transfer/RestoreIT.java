package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.queue.Workers;
import io.odradek.it.schemas.RegisteredSchemas;
import io.odradek.it.schemas.RestClient;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Loses every disk under transactional load, and restores the cluster with the commands of docs/operate/restore.md. */
@ExtendWith(LogTails.class)
@SideBySide
final class RestoreIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int INPUTS = 2_000;
    private static final int RECORDS = 3;
    private static final String REGISTRY = "schema.registry.listener";
    private static final TopicPartition INPUT = new TopicPartition("input", 0);
    private static final TopicPartition UNTIERED = new TopicPartition("untiered", 0);
    private static final Map<String, String> TIERED = Map.of("remote.storage.enable", "true");
    private static final AclBinding ACL = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "output", PatternType.LITERAL),
            new AccessControlEntry("User:anna", "*", AclOperation.READ, AclPermissionType.ALLOW));

    @TempDir
    @SuppressWarnings("NullAway.Init") // Injected.
    private Path bucket;

    private ClusterSpec spec(String name, int nodes) {
        return ClusterSpec.combined(name, nodes)
                .with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.url", bucket.toString())
                .with("remote.log.backup.interval.ms", "500")
                .with("remote.log.backup.secret", "correct horse")
                .with("remote.log.delete.grace.ms", "0")
                .with("deleted.topic.retention.ms", "0")
                .with("remote.log.manager.task.interval.ms", "200")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS")
                .with("offsets.topic.num.partitions", "3")
                .with("transaction.state.log.num.partitions", "2")
                .with("share.coordinator.state.topic.num.partitions", "2");
    }

    @Test
    void anApplicationResumesExactlyOnceAfterAllDisksAreLost() throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(spec("restore", 3))) {
            var manual = new RecoveryManual(cluster, "restore.md");
            createContent(cluster);
            loseAllDisksUnderLoad(cluster);

            String variables = "NEW_ID=restored-once && ";
            String first = manual.run(
                    cluster.node(1),
                    variables + manual.commands("Nodes on several machines").getFirst());
            assertTrue(first.contains("the records of untiered: it was not tiered, and comes back empty"), first);
            assertTrue(first.contains("records of _schemas: " + RegisteredSchemas.RECORDS), first);
            manual.commands("Nodes on one machine").forEach(command -> manual.run(variables + command));
            TransferSteps.start(cluster);

            assertEquals(
                    "restored-once",
                    cluster.admin().describeCluster().clusterId().get());
            long resumed = committed(cluster, "transformers", INPUT);
            assertTrue(resumed > 0 && resumed < INPUTS, () -> "the group is at " + resumed);
            assertOutput(cluster, resumed);
            checkContent(cluster);
            try (var application = new Transformer(cluster)) {
                Await.until("the input is processed", TIMEOUT, () -> application.step(INPUTS) == INPUTS);
                application.abort();
            }
            // A commit is answered before its markers are written, and a backup holds them back.
            Await.until(
                    "the output is visible",
                    TIMEOUT,
                    () -> output(cluster).stream().allMatch(records -> records.size() >= INPUTS));
            assertOutput(cluster, INPUTS);
            awaitBackup("restored-once", () -> {});
            cluster.killAll();
            restoreOnOneNode(cluster);
        }
    }

    /** The restored cluster has a backup of its own, from which a smaller one with a dynamic quorum takes over. */
    private void restoreOnOneNode(ProcessCluster source) throws Exception {
        ClusterSpec spec =
                spec("restore-again", 1).with(ClusterSpec.Quorum.INITIAL).with("metadata.log.dir", "{dir}/meta");
        try (ProcessCluster cluster = ProcessCluster.laidOut(spec, source.distribution())) {
            String config = cluster.node(1).config().file().toString();
            Command.script(
                            cluster.distribution(),
                            "kafka-storage.sh",
                            "restore",
                            "-c",
                            config,
                            "-t",
                            "restored-twice",
                            "--source",
                            "restored-once",
                            "--take-over")
                    .run()
                    .ok();
            TransferSteps.start(cluster);
            assertTrue(committed(cluster, "transformers", INPUT) >= INPUTS);
            assertOutput(cluster, INPUTS);
            checkContent(cluster);
            RegisteredSchemas.assertKept(cluster);

            assertFalse(files("restored-once").isEmpty());
            List<String> inherited = files(source.clusterId());
            cluster.admin().deleteTopics(List.of("input", "output")).all().get();
            Await.until(
                    "the objects that were taken over are deleted",
                    TIMEOUT,
                    () -> files("restored-once").isEmpty());
            assertEquals(inherited, files(source.clusterId()));
        }
    }

    @Test
    void aMajorityServesAndALateNodeJoinsAfterTheOldBackupsAreDeleted() throws Exception {
        try (ProcessCluster cluster =
                ProcessCluster.start(spec("restore-late", 3).with(ClusterSpec.Quorum.INITIAL))) {
            cluster.createTopic(INPUT.topic(), 1, 3, TIERED);
            DrillClients.write(cluster, INPUT.topic(), "before");
            awaitBackup(cluster.clusterId(), () -> {});
            cluster.killAll();
            cluster.nodes().forEach(ProcessCluster::wipe);

            takeOver(cluster, "-c", config(cluster, 1), "-c", config(cluster, 2));
            cluster.node(1).start();
            cluster.node(2).start();
            cluster.awaitInSync(INPUT.topic(), 2, Duration.ofSeconds(40));
            DrillClients.write(cluster, INPUT.topic(), "after");
            Await.until(
                    "the old backups are deleted",
                    TIMEOUT,
                    () -> backups(cluster.clusterId()).isEmpty());

            takeOver(cluster, "-c", config(cluster, 3), "--join");
            cluster.node(3).start();
            cluster.awaitInSync(INPUT.topic(), 3, TIMEOUT);
            // The quorum and the ISR now depend on the late node.
            cluster.node(1).kill();
            cluster.awaitInSync(INPUT.topic(), 2, TIMEOUT);
            DrillClients.write(cluster, INPUT.topic(), "joined");
            assertEquals(List.of("before", "after", "joined"), DrillClients.values(cluster, INPUT.topic()));
        }
    }

    @Test
    void noOffsetOrSchemaIdIsGivenOutAgainEvenByASecondRestore() throws Exception {
        ClusterSpec spec = spec("restore-gap", 2)
                .with("remote.log.backup.retention.count", "1000")
                .with("authorizer.class.name", "")
                .with("offsets.topic.replication.factor", "2")
                .with("share.coordinator.state.topic.replication.factor", "2")
                .with("log.cleaner.backoff.ms", "200")
                .with("log.retention.hours", "17520")
                .with("deleted.topic.retention.ms", "3600000")
                .with(REGISTRY, "127.0.0.1:{port+1}");
        Map<String, String> compacted = Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "200");
        var both = new HashMap<>(compacted);
        both.putAll(TIERED);
        Map<String, Map<String, String>> topics =
                Map.of("tiered", TIERED, "untiered", Map.of(), "compacted", compacted, "both", both);
        try (ProcessCluster cluster = ProcessCluster.start(spec);
                var running = consumer(cluster)) {
            List<TopicPartition> partitions = topics.keySet().stream()
                    .map(name -> new TopicPartition(name, 0))
                    .toList();
            for (var topic : topics.entrySet()) {
                cluster.createTopic(topic.getKey(), 1, 2, topic.getValue());
            }
            write(cluster, partitions, "kept");
            Set<Integer> ids = new HashSet<>(Set.of(register(cluster, "kept")));
            cluster.admin()
                    .alterShareGroupOffsets("workers", Map.of(new TopicPartition("tiered", 0), 1L))
                    .all()
                    .get();
            awaitBackup(cluster.clusterId(), () -> {});
            String backup = BackupKey.parse(backups(cluster.clusterId()).getLast())
                            .orElseThrow()
                            .id() + "";
            write(cluster, partitions, "lost");
            Set<Integer> otherIds = new HashSet<>(Set.of(register(cluster, ":.other:lost")));
            ids.add(register(cluster, "lost"));
            var late = new TopicPartition("late", 0);
            cluster.createTopic(late.topic(), 1, 2, Map.of());
            write(cluster, List.of(late), "lost");
            running.assign(Stream.concat(partitions.stream(), Stream.of(late)).toList());
            running.seekToBeginning(running.assignment());
            awaitRecords(running, "lost");

            byte[] index = Files.readAllBytes(
                    bucket.resolve(backups(cluster.clusterId()).getLast()));
            assertEquals(
                    "63072000000",
                    BackupFormat.decode(ByteBuffer.wrap(index), BackupIndex.parser())
                            .getRetentionDefaultsOrThrow("log.retention.ms"));

            // Topics that the backup lacks, and a partition that it lacks.
            var lateTiered = new TopicPartition("late-tiered", 0);
            var added = new TopicPartition("untiered", 1);
            List<TopicPartition> recreated = List.of(late, lateTiered, added);
            Map<TopicPartition, Long> stored = new HashMap<>();
            recreated.forEach(partition -> stored.put(partition, RECORDS / 2L));

            for (String name : List.of("first", "second")) {
                stored.putAll(running.endOffsets(partitions));
                cluster.killAll();
                cluster.nodes().forEach(ProcessCluster::wipe);
                String[] arguments = {
                    "restore",
                    "-c",
                    config(cluster, 1),
                    "-c",
                    config(cluster, 2),
                    "-t",
                    name,
                    "--source",
                    cluster.clusterId(),
                    "--without-state",
                    "--backup",
                    backup
                };
                Command.script(cluster.distribution(), "kafka-storage.sh", arguments)
                        .run()
                        .ok();
                TransferSteps.start(cluster);
                cluster.createTopic(late.topic(), 1, 2, Map.of());
                cluster.createTopic(lateTiered.topic(), 1, 2, TIERED);
                cluster.admin()
                        .createPartitions(Map.of(added.topic(), NewPartitions.increaseTo(2)))
                        .all()
                        .get();
                try (var seeking = consumer(cluster)) {
                    assertEquals(seeking.endOffsets(recreated), seeking.beginningOffsets(recreated), "they are empty");
                    write(cluster, List.copyOf(stored.keySet()), name);
                    seeking.assign(stored.keySet());
                    stored.forEach(seeking::seek);
                    awaitRecords(seeking, name);
                    stored.putAll(seeking.endOffsets(recreated));
                }
                if (name.equals("first")) {
                    awaitRecords(running, name);
                }
                assertTrue(ids.add(register(cluster, name)), ids::toString);
                assertTrue(otherIds.add(register(cluster, ":.other:" + name)), otherIds::toString);
                awaitBackup(name, () -> {});
            }
            checkLogsWithAGap(cluster, partitions);

            var purged = cluster.admin()
                    .describeTopics(List.of("both"))
                    .topicNameValues()
                    .values()
                    .iterator()
                    .next()
                    .get()
                    .topicId();
            cluster.admin().deleteTopics(List.of("both")).all().get();
            Await.until("the purge says how to erase the old cluster's copy", TIMEOUT, () -> {
                Command.Result purge = Command.tool(
                                cluster.distribution(),
                                "kafka-topics.sh",
                                "--bootstrap-server",
                                cluster.bootstrap(),
                                "--purge",
                                "--topic",
                                "both")
                        .run();
                return purge.err().contains("--erase=" + purged);
            });
            assertErasesCopies(cluster, purged.toString());
        }
    }

    private void assertErasesCopies(ProcessCluster cluster, String topicId) throws IOException {
        List<Path> copies;
        try (Stream<Path> clusters = Files.list(bucket)) {
            copies = clusters.filter(root ->
                            !root.toString().startsWith(bucket.resolve("second").toString()))
                    .map(root -> root.resolve("topics").resolve(topicId))
                    .filter(Files::isDirectory)
                    .toList();
        }
        assertFalse(copies.isEmpty());
        String gone = copies.stream()
                .map(copy -> bucket.relativize(copy).getName(0).toString())
                .collect(Collectors.joining(","));
        Command erase = Command.script(
                cluster.distribution(),
                "kafka-storage.sh",
                "backup",
                "-c",
                config(cluster, 1),
                "--erase=" + topicId,
                "--source=" + gone);
        Await.until(
                "a backup has recorded the purge",
                TIMEOUT,
                () -> erase.run().out().contains("Erased"));
        for (Path copy : copies) {
            try (Stream<Path> left = Files.exists(copy) ? Files.walk(copy) : Stream.empty()) {
                assertEquals(List.of(), left.filter(Files::isRegularFile).toList());
            }
        }
    }

    @Test
    void aStandbyKeepsWhatItsSourceHasLostAndCopiesItsNewTopics() throws Exception {
        var untiered = new TopicPartition("untiered", 0);
        var empty = new TopicPartition("new-empty", 0);
        var written = new TopicPartition("new-written", 0);
        try (ProcessCluster source =
                        ProcessCluster.start(spec("restore-mirrored", 1).with("authorizer.class.name", ""));
                ProcessCluster standby = ProcessCluster.start(ClusterSpec.combined("restore-standby", 1))) {
            source.createTopic("tiered", 1, 1, TIERED);
            source.createTopic(untiered.topic(), 1, 1, Map.of());
            write(source, List.of(untiered), "lost");
            Path config = Files.writeString(
                    standby.node(1).config().dir().resolve("mirror.properties"),
                    "bootstrap.servers=" + source.bootstrap());
            var _ = mirrors(standby, "--create", "--mirror-config=" + config);
            var _ = mirrors(standby, "--start", "--topics=untiered");
            Await.until(
                    "the standby has the records",
                    TIMEOUT,
                    () -> DrillClients.values(standby, untiered.topic()).size() == RECORDS);
            awaitBackup(source.clusterId(), () -> {});
            source.killAll();
            source.nodes().forEach(ProcessCluster::wipe);
            Command.script(
                            source.distribution(),
                            "kafka-storage.sh",
                            "restore",
                            "-c",
                            config(source, 1),
                            "-t",
                            source.clusterId())
                    .run()
                    .ok();
            TransferSteps.start(source);

            source.createTopic(empty.topic(), 1, 1, Map.of());
            source.createTopic(written.topic(), 1, 1, Map.of());
            write(source, List.of(untiered, written), "new");
            var _ = mirrors(standby, "--start", "--topics=new-.*");
            var _ = mirrors(standby, "--stop", "--topics=new-.*", "--timeout-ms=40000");
            assertEquals(Collections.nCopies(RECORDS, "new"), DrillClients.values(standby, written.topic()));
            try (Stream<Path> files = Files.list(standby.node(1).config().dir().resolve("data/" + empty))) {
                assertTrue(files.count() < 50, "the unused offsets take few segments");
            }
            List<String> all = Stream.of("lost", "new")
                    .flatMap(value -> Collections.nCopies(RECORDS, value).stream())
                    .toList();
            Await.until(
                    "the standby has the lost and the new records",
                    TIMEOUT,
                    () -> DrillClients.values(standby, untiered.topic()).equals(all));
        }
    }

    private static String mirrors(ProcessCluster cluster, String... action) {
        String[] line =
                Stream.concat(Stream.of("--mirror=m"), Stream.of(action)).toArray(String[]::new);
        return Tools.of(cluster).command("kafka-cluster-mirrors.sh", line).run().ok();
    }

    /** Share groups, compaction, a recall, a new replica and log recovery all cross the unused offsets. */
    private static void checkLogsWithAGap(ProcessCluster cluster, List<TopicPartition> partitions) throws Exception {
        try (var workers =
                new Workers(1, cluster.client(Map.of("group.id", "workers")), "tiered", _ -> AcknowledgeType.ACCEPT)) {
            Await.until("the share group has all records", TIMEOUT, () -> workers.records() == 2 * RECORDS - 1);
        }
        var off = new AlterConfigOp(new ConfigEntry("remote.storage.enable", "false"), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "tiered"), List.of(off)))
                .all()
                .get();
        var tiered = new TopicPartition("tiered", 0);
        Await.until(
                "the recall is complete",
                TIMEOUT,
                () -> cluster.admin()
                                .listOffsets(Map.of(tiered, OffsetSpec.latestTiered()))
                                .partitionResult(tiered)
                                .get()
                                .offset()
                        < 0);
        Await.until("the restored records are compacted", TIMEOUT, () -> {
            write(cluster, List.of(new TopicPartition("compacted", 0), new TopicPartition("both", 0)), "latest");
            return Stream.of("compacted", "both")
                    .allMatch(topic ->
                            Set.copyOf(DrillClients.values(cluster, topic)).equals(Set.of("latest")));
        });
        cluster.killAll();
        for (TopicPartition partition : partitions) {
            TransferSteps.delete(cluster.node(2).config().dir().resolve("data/" + partition));
        }
        TransferSteps.start(cluster);
        for (TopicPartition partition : partitions) {
            cluster.awaitInSync(partition.topic(), 2, TIMEOUT);
        }
        assertEquals(2 * RECORDS, DrillClients.values(cluster, "tiered").size());
        assertEquals(Collections.nCopies(RECORDS, "second"), DrillClients.values(cluster, "untiered"));
    }

    /** It has the default {@code auto.offset.reset}, so an offset out of range makes it skip records. */
    private static KafkaConsumer<String, String> consumer(ProcessCluster cluster) {
        return new KafkaConsumer<>(
                cluster.client(Map.of("fetch.max.wait.ms", "20")), new StringDeserializer(), new StringDeserializer());
    }

    private static void awaitRecords(KafkaConsumer<String, String> consumer, String value) {
        Map<TopicPartition, Integer> missing = new HashMap<>();
        consumer.assignment().forEach(partition -> missing.put(partition, RECORDS));
        Await.until("the consumer has all records with the value " + value, Duration.ofSeconds(40), () -> {
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                if (record.value().equals(value)) {
                    missing.merge(new TopicPartition(record.topic(), record.partition()), -1, Integer::sum);
                }
            }
            if (missing.values().stream().anyMatch(count -> count != 0)) {
                throw new IllegalStateException("missing: " + missing);
            }
            return true;
        });
    }

    private static void write(ProcessCluster cluster, List<TopicPartition> partitions, String value) throws Exception {
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new StringSerializer(), new StringSerializer())) {
            for (TopicPartition partition : partitions) {
                for (int key = 0; key < RECORDS; key++) {
                    producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "" + key, value))
                            .get();
                }
            }
        }
    }

    /** Registers a schema that no other subject has, and returns its id. */
    private static int register(ProcessCluster cluster, String subject) {
        var registry =
                new RestClient("http://" + cluster.node(1).config().properties().get(REGISTRY));
        Await.until(
                "the registry has loaded",
                TIMEOUT,
                () -> registry.get("/subjects").status() == 200);
        return registry.register(subject, "JSON", "{\"title\": \"" + subject + "\"}");
    }

    private static String config(ProcessCluster cluster, int node) {
        return cluster.node(node).config().file().toString();
    }

    private static void takeOver(ProcessCluster cluster, String... more) {
        String voters = cluster.nodes().stream()
                .map(node -> node.id() + "@" + node.config().site().host() + ":"
                        + node.config().controllerPort())
                .collect(Collectors.joining(","));
        Stream<String> common =
                Stream.of("restore", "-t", "taken", "--take-over", "--brokers=1,2,3", "--controllers=" + voters);
        String[] arguments = Stream.concat(common, Stream.of(more)).toArray(String[]::new);
        Command.script(cluster.distribution(), "kafka-storage.sh", arguments)
                .run()
                .ok();
    }

    private static void createContent(ProcessCluster cluster) throws Exception {
        Admin admin = cluster.admin();
        cluster.createTopic(INPUT.topic(), 1, 3, TIERED);
        cluster.createTopic("output", 2, 3, TIERED);
        cluster.createTopic(UNTIERED.topic(), 1, 3, Map.of());
        RegisteredSchemas.populate(cluster);
        admin.createAcls(List.of(ACL)).all().get();
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("anna", scram, "secret")))
                .all()
                .get();
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, INPUTS).forEach(i -> {
                var _ = producer.send(new ProducerRecord<>(INPUT.topic(), Integer.toString(i)));
            });
            producer.send(new ProducerRecord<>(UNTIERED.topic(), "lost")).get();
        }
        admin.alterConsumerGroupOffsets("readers", Map.of(UNTIERED, new OffsetAndMetadata(1)))
                .all()
                .get();
        admin.alterShareGroupOffsets("workers", Map.of(INPUT, 7L)).all().get();
    }

    private static void checkContent(ProcessCluster cluster) throws Exception {
        Admin admin = cluster.admin();
        assertEquals(
                List.of(ACL),
                List.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()));
        assertEquals(
                List.of("anna"), admin.describeUserScramCredentials().users().get());
        assertEquals(List.of(), DrillClients.values(cluster, UNTIERED.topic()));
        assertEquals(
                admin.listOffsets(Map.of(UNTIERED, OffsetSpec.latest()))
                        .partitionResult(UNTIERED)
                        .get()
                        .offset(),
                committed(cluster, "readers", UNTIERED));
        var shares = admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                .all()
                .get();
        assertEquals(
                7,
                Objects.requireNonNull(
                                Objects.requireNonNull(shares.get("workers")).get(INPUT))
                        .startOffset());
    }

    private void loseAllDisksUnderLoad(ProcessCluster cluster) throws Exception {
        try (var application = new Transformer(cluster)) {
            Await.until("a transaction is committed", TIMEOUT, () -> application.step(1) > 0);
            awaitBackup(cluster.clusterId(), () -> {
                for (int i = 0; i < 3; i++) {
                    var _ = application.step(1);
                }
            });
            cluster.killAll();
        }
        cluster.nodes().forEach(ProcessCluster::wipe);
    }

    /** Waits for the second new backup, because the first may have begun earlier. */
    private void awaitBackup(String clusterId, Runnable meanwhile) {
        Set<String> seen = new HashSet<>(backups(clusterId));
        int before = seen.size();
        Await.until("backups are published", TIMEOUT, () -> {
            meanwhile.run();
            seen.addAll(backups(clusterId));
            return seen.size() >= before + 2;
        });
    }

    private List<String> backups(String clusterId) {
        return files(clusterId).stream()
                .filter(file -> file.endsWith("/complete"))
                .toList();
    }

    private List<String> files(String clusterId) {
        while (true) {
            try (Stream<Path> all = Files.walk(bucket)) {
                return all.filter(Files::isRegularFile)
                        .map(file -> bucket.relativize(file).toString())
                        .filter(file -> file.startsWith(clusterId))
                        .sorted()
                        .toList();
            } catch (UncheckedIOException _) {
                // A file was deleted during the walk.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static long committed(ProcessCluster cluster, String group, TopicPartition partition) throws Exception {
        var offsets = cluster.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
        return Objects.requireNonNull(offsets.get(partition)).offset();
    }

    private static List<List<ConsumerRecord<byte[], byte[]>>> output(ProcessCluster cluster) {
        return TopicReader.readAll(cluster.client(Map.of("isolation.level", "read_committed")), "output", 2);
    }

    /** Both partitions have each of the first inputs exactly once. */
    private static void assertOutput(ProcessCluster cluster, long inputs) {
        List<String> expected =
                LongStream.range(0, inputs).mapToObj(Long::toString).toList();
        for (var records : output(cluster)) {
            assertEquals(
                    expected,
                    records.stream()
                            .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                            .toList());
        }
    }

    /** Copies the input to both output partitions. A transaction is nearly always open, because it ends in the next step. */
    private static final class Transformer implements AutoCloseable {

        private final KafkaConsumer<String, String> consumer;
        private final KafkaProducer<String, String> producer;
        private final ArrayDeque<String> fetched = new ArrayDeque<>();
        private long next;

        Transformer(ProcessCluster cluster) {
            producer = new KafkaProducer<>(
                    cluster.client(Map.of("transactional.id", "transformer")),
                    new StringSerializer(),
                    new StringSerializer());
            producer.initTransactions();
            consumer = new KafkaConsumer<>(
                    cluster.client(Map.of(
                            "group.id", "transformers",
                            "group.protocol", "consumer",
                            "auto.offset.reset", "earliest",
                            "enable.auto.commit", "false",
                            "max.poll.records", Integer.toString(INPUTS))),
                    new StringDeserializer(),
                    new StringDeserializer());
            consumer.subscribe(List.of(INPUT.topic()));
            producer.beginTransaction();
        }

        /** Commits the previous step's records, sends up to {@code count} more, and returns the committed offset. */
        long step(int count) {
            long committed = next;
            if (committed > 0) {
                producer.sendOffsetsToTransaction(
                        Map.of(INPUT, new OffsetAndMetadata(committed)), consumer.groupMetadata());
                producer.commitTransaction();
                producer.beginTransaction();
            }
            consumer.poll(Duration.ofMillis(fetched.isEmpty() ? 100 : 0))
                    .forEach(record -> fetched.add(record.value()));
            for (int i = 0; i < count && !fetched.isEmpty(); i++) {
                String value = fetched.remove();
                var _ = producer.send(new ProducerRecord<>("output", 0, "", value));
                var _ = producer.send(new ProducerRecord<>("output", 1, "", value));
                next = Long.parseLong(value) + 1;
            }
            producer.flush();
            return committed;
        }

        void abort() {
            producer.abortTransaction();
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
