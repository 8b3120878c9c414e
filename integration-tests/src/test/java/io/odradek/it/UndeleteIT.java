package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/** The drill of docs/operate/undelete.md, with the commands of that page, on three nodes. */
@ExtendWith(LogTails.class)
@SideBySide
final class UndeleteIT {
    private static final Path MANUAL = Path.of("../docs/operate/undelete.md");
    private static final String EXAMPLE_ID = "3kCxbVx0RmKq1Zb7c9d2Ew";
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("undelete", 3)
            .with("auto.create.topics.enable", "false")
            .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("allow.everyone.if.no.acl.found", "true")
            // A coordinator that moves while a consumer closes misses its leaving.
            .with("auto.leader.rebalance.enable", "false")
            .with("offsets.topic.num.partitions", "1")
            .with("transaction.state.log.num.partitions", "1")
            .with("share.coordinator.state.topic.num.partitions", "1"));
    private final Admin admin = cluster.admin();
    private final DeletedTopicsCalls deleted = new DeletedTopicsCalls();
    private String topicId = "";

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void theManualRestoresATopicUnderLoadAndPurgesIt() throws Exception {
        manual("deleted.topic.retention.ms=86400000").ok();
        cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2", "segment.ms", "777000"));
        topicId = admin.describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .topicId()
                .toString();

        Map<TopicPartition, Long> offsets = restoreUnderLoad();
        transactionsEndAsTheirCoordinatorDecided();
        restoreAfterTheNameWasTaken(offsets);
        aclsOfTheOldNameApply();

        admin.deleteTopics(List.of(TOPIC)).all().get();
        assertTrue(manual("--purge --topic orders").ok().contains("Purged topic orders with id " + topicId + "."));
        Await.until(
                "the replicas are gone",
                TIMEOUT,
                () -> cluster.nodes().stream()
                        .noneMatch(node -> Files.exists(
                                node.config().dataDir().resolve(".deleted").resolve(topicId))));
        assertTrue(manual("--restore --topic orders").all().contains("There is no deleted topic 'orders'"));
    }

    /** A broker is killed between the deletion and the restore, and the producer runs throughout. */
    private Map<TopicPartition, Long> restoreUnderLoad() throws Exception {
        Map<TopicPartition, Long> offsets;
        List<ProduceResults> results;
        try (var producer = new SteadyProducer(cluster.client(Map.of()), TOPIC, PARTITIONS, 100, 200)) {
            Await.until("600 records are acknowledged", TIMEOUT, () -> producer.acknowledged() > 600);
            offsets = consume("billing", TOPIC);
            admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition(TOPIC, 0), 17L))
                    .all()
                    .get();

            admin.deleteTopics(List.of(TOPIC)).all().get();
            NodeProcess victim = cluster.nodes().stream()
                    .filter(node -> node.id() != cluster.activeController().id())
                    .findFirst()
                    .orElseThrow();
            victim.kill();
            assertEquals(Map.of(), committed("billing"));
            String listing = manual("--list-deleted").ok();
            assertTrue(listing.matches("(?s).*orders\\s+" + topicId + "\\s+3\\s+[1-9].*restorable\\s*"), listing);
            assertEquals(
                    "Restored topic orders.",
                    manual("--restore --topic orders").ok().strip());

            long restored = producer.acknowledged();
            victim.start();
            Await.until("the producer continues", TIMEOUT, () -> producer.acknowledged() > restored + 300);
            results = producer.finish();
        }
        cluster.awaitInSync(TOPIC, 3, TIMEOUT);
        Verdict verdict = Verdict.of(results, TopicReader.readAll(cluster.client(Map.of()), TOPIC, PARTITIONS));
        System.out.println("UndeleteIT: " + verdict);
        assertTrue(verdict.clean(), verdict::toString);

        String group = manual("--describe --group billing").ok();
        offsets.forEach((partition, offset) -> assertTrue(
                group.matches("(?s).*orders\\s+%d\\s+%d\\s.*".formatted(partition.partition(), offset)), group));
        assertResumesAt(offsets);
        var shares = admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("workers")
                .get();
        assertEquals(
                17,
                Objects.requireNonNull(shares.get(new TopicPartition(TOPIC, 0))).startOffset());
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        var configs = admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .values()
                .iterator()
                .next();
        assertEquals("777000", configs.get("segment.ms").value());
        return offsets;
    }

    /** One commits and one aborts while another topic has the name, and one commits after the restore under a new name. */
    private void transactionsEndAsTheirCoordinatorDecided() throws Exception {
        cluster.createTopic("payments", 1, 3, Map.of());
        try (var commits = openTransaction("committed");
                var aborts = openTransaction("aborted");
                var late = openTransaction("committed late")) {
            var position = Map.of(new TopicPartition("payments", 0), new OffsetAndMetadata(2));
            try (var member = consumer("ledger")) {
                commits.sendOffsetsToTransaction(position, member.groupMetadata());
            }
            admin.deleteTopics(List.of("payments")).all().get();
            cluster.createTopic("payments", 1, 3, Map.of());
            commits.commitTransaction();
            aborts.abortTransaction();
            aborts.beginTransaction();
            aborts.send(new ProducerRecord<>("payments", "in the new topic")).get();
            aborts.commitTransaction();

            deleted.restore("payments", "payments-old");
            late.commitTransaction();
        }
        assertEquals(List.of("committed", "committed late"), readCommitted("payments-old"));
        assertEquals(List.of("in the new topic"), readCommitted("payments"));
        Await.until(
                "the transaction's offset has moved",
                TIMEOUT,
                () -> committed("ledger").equals(Map.of(new TopicPartition("payments-old", 0), 2L)));
    }

    private void restoreAfterTheNameWasTaken(Map<TopicPartition, Long> offsets) throws Exception {
        admin.deleteTopics(List.of(TOPIC)).all().get();
        cluster.createTopic(TOPIC, 1, 3, Map.of());
        assertEquals(Map.of(), committed("billing"));
        var successor = new TopicPartition(TOPIC, 0);
        admin.alterConsumerGroupOffsets("billing", Map.of(successor, new OffsetAndMetadata(0)))
                .all()
                .get();
        assertTrue(manual("--restore --topic orders").all().contains("--restore-as"));

        manual("--restore-as orders-restored").ok();
        Map<TopicPartition, Long> both = new HashMap<>(Map.of(successor, 0L));
        offsets.forEach((at, offset) -> both.put(new TopicPartition("orders-restored", at.partition()), offset));
        assertEquals(both, committed("billing"));

        manual("--delete --topic orders").ok();
        admin.deleteTopics(List.of("orders-restored")).all().get();
        deleted.restore("orders-restored", TOPIC);
        admin.deleteTopics(List.of(TOPIC)).all().get();
        assertTrue(manual("--restore --topic orders").all().contains("2 deleted topics have this name"));
        manual("--restore --topic-id").ok();
        assertEquals(offsets, committed("billing"));
    }

    private void aclsOfTheOldNameApply() throws Exception {
        cluster.createTopic("secret", 1, 3, Map.of());
        admin.deleteTopics(List.of("secret")).all().get();
        String address = deleted.address("secret").orElseThrow();

        // Without an ACL on the cluster, everyone may delete every topic.
        grant(ResourceType.CLUSTER, "kafka-cluster", "User:ANONYMOUS", AclOperation.ALTER);
        grant(ResourceType.TOPIC, "secret", "User:anna", AclOperation.READ);
        assertEquals(Optional.empty(), deleted.address("secret"));
        assertFails(TopicAuthorizationException.class, () -> deleted.restoreFrom(address, "open"));
        assertFails(
                TopicAuthorizationException.class,
                () -> admin.deleteTopics(List.of(address)).all().get());
        grant(ResourceType.TOPIC, "secret", "User:ANONYMOUS", AclOperation.READ);
        assertFails(PolicyViolationException.class, () -> deleted.restoreFrom(address, "open"));
        grant(ResourceType.TOPIC, "secret", "User:ANONYMOUS", AclOperation.CREATE);
        deleted.restoreFrom(address, "secret");
    }

    private void grant(ResourceType type, String name, String principal, AclOperation operation) throws Exception {
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    private static void assertFails(Class<? extends Exception> expected, Executable call) {
        assertInstanceOf(expected, assertThrows(ExecutionException.class, call).getCause());
    }

    /** Runs the manual's first command that contains {@code part}, with this cluster's address and topic id. */
    private Command.Result manual(String part) throws IOException {
        String command = Files.readAllLines(MANUAL).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("$ bin/") && line.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the manual has no command with " + part));
        List<String> words = List.of(command.substring("$ bin/".length())
                .replace("localhost:9092", cluster.bootstrap())
                .replace(EXAMPLE_ID, topicId)
                .split(" "));
        return Command.script(
                        cluster.distribution(),
                        words.getFirst(),
                        words.subList(1, words.size()).toArray(String[]::new))
                .run();
    }

    private KafkaConsumer<String, String> consumer(String group) {
        var settings = cluster.client(Map.of(
                "group.id", group,
                "group.protocol", "consumer",
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "fetch.max.wait.ms", "20"));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** Reads some records of every partition as a member of the group, and commits. */
    private Map<TopicPartition, Long> consume(String group, String topic) throws Exception {
        try (var consumer = consumer(group)) {
            consumer.subscribe(List.of(topic));
            Set<TopicPartition> read = new HashSet<>();
            Await.until("every partition is read", TIMEOUT, () -> {
                read.addAll(consumer.poll(Duration.ofMillis(100)).partitions());
                return read.size() == PARTITIONS;
            });
            consumer.commitSync();
        }
        return committed(group);
    }

    private void assertResumesAt(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, Long> first = new HashMap<>();
        try (var consumer = consumer("billing")) {
            consumer.subscribe(List.of(TOPIC));
            Await.until("every partition is read again", TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record ->
                                first.putIfAbsent(new TopicPartition(TOPIC, record.partition()), record.offset()));
                return first.size() == PARTITIONS;
            });
        }
        assertEquals(offsets, first);
    }

    private Map<TopicPartition, Long> committed(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    private KafkaProducer<String, String> openTransaction(String value) throws Exception {
        var producer = new KafkaProducer<>(
                cluster.client(Map.of("transactional.id", value)), new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("payments", value)).get();
        return producer;
    }

    /** Reads to the log end, which a hanging transaction would prevent. */
    private List<String> readCommitted(String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        cluster.awaitInSync(topic, 3, TIMEOUT);
        List<String> values = new ArrayList<>();
        try (var consumer = consumer("reader")) {
            consumer.assign(List.of(partition));
            Await.until("no transaction is open in " + topic, TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get()
                        .offset();
                return end > 0 && consumer.position(partition) == end;
            });
        }
        return values;
    }

    /** The requests of the manual's section "From any admin client". */
    private final class DeletedTopicsCalls {
        Optional<String> address(String name) throws Exception {
            var listing = new ConfigResource(ConfigResource.Type.TOPIC, "deleted:*");
            return admin.describeConfigs(List.of(listing)).all().get().values().iterator().next().entries().stream()
                    .map(ConfigEntry::name)
                    .filter(entry -> entry.startsWith("deleted:" + name + ":"))
                    .findFirst();
        }

        void restore(String name, String newName) throws Exception {
            restoreFrom(address(name).orElseThrow(), newName);
        }

        void restoreFrom(String address, String name) throws Exception {
            var topic =
                    new NewTopic(name, Optional.empty(), Optional.empty()).configs(Map.of("undelete.from", address));
            admin.createTopics(List.of(topic)).all().get();
        }
    }
}
