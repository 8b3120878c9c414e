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
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.schemas.RegisteredSchemas;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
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
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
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
            assertEquals(INPUTS, committed(cluster, "transformers", INPUT));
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
        assertEquals(0, committed(cluster, "readers", UNTIERED));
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
