package io.odradek.it.mirror;

import static io.odradek.it.mirror.VerifyMirrorIT.assertOutput;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.SecureListeners;
import io.odradek.it.cluster.Tools;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.schemas.RestClient;
import io.odradek.it.schemas.SchemaCluster;
import io.odradek.it.transfer.EarlierKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the steps of docs/operate/mirror.md between single nodes. Faults are left to the simulator. */
@ExtendWith(LogTails.class)
@SideBySide
final class ClusterMirrorIT {
    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final String ORDERS = "orders";
    private static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final TopicPartition PARTITION = new TopicPartition(ORDERS, 0);
    private static final AclBinding SHOP_WRITES =
            MigrationIT.acl(ResourceType.TOPIC, ORDERS, PatternType.LITERAL, AclOperation.WRITE);

    private final Path directory;

    ClusterMirrorIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void aGroupContinuesAfterAPlannedSwitchFromApacheKafka() throws Exception {
        var secure = SecureListeners.with(directory.resolve("keys"), Distribution.underTest());
        ClusterSpec spec = ApacheKafka.spec("mirror-apache", 1);
        for (var setting : secure.settings().entrySet()) {
            spec = spec.with(setting.getKey(), setting.getValue());
        }
        spec = spec.with("listener.name.sealed.ssl.client.auth", "required")
                .with("listener.name.named.sasl.enabled.mechanisms", "PLAIN")
                .with("listener.name.named.plain.sasl.jaas.config", PLAIN_MODULE + "user_admin=\"plain-secret\";");
        try (var source = ApacheKafka.start(spec);
                var target = ProcessCluster.start(MigrationIT.withAuthorizer("mirror-of-apache", 1))) {
            createMirrorUser(source, secure.password());
            MigrationDataSet.SMALL.populate(source);
            writeOrders(source);
            String login = Files.readString(secure.client()) + keystore(secure);
            String servers = SecureListeners.bootstrap(source);

            mirrors(target, "--create", config(servers, login.replace(secure.password(), "mistyped")))
                    .ok();
            Command.Result refused = mirrors(target, "--start", "--topics=.*");
            assertOutput(1, refused, "sasl.jaas.config");
            assertFalse(refused.all().contains("mistyped"), refused::toString);
            mirrors(target, "--alter", config(servers, login)).ok();
            assertOutput(1, mirrors(target, "--start", "--topics=typo"), "No topic");
            assertOutput(0, mirrors(target, "--start", "--topics=.*"), "Started topic orders.");
            assertReadOnly(target);
            write(source, 40, 50, Map.of("compression.type", "lz4"));
            assertFalse(mirrors(target, "--describe").ok().contains(secure.password()));
            awaitEqual(source, target);
            logInWithPlain(source, target, login);
            addHiddenGroup(source);

            try (var open = MigrationDataSet.producer(source.bootstrap(), Map.of("transactional.id", "late"))) {
                open.initTransactions();
                open.beginTransaction();
                send(open, 50, 60);
                assertOutput(1, mirrors(target, "--stop", "--timeout-ms=1000"), "--resume cancels it");
                open.commitTransaction();
            }
            assertOutput(0, mirrors(target, "--stop", "--timeout-ms=30000"), "may not describe group 'hidden'");
            assertOutput(0, mirrors(target, "--describe"), "Topic orders is writable after a planned switch.");
            write(target, 60, 70, Map.of());
            assertEquals(
                    List.of(SHOP_WRITES),
                    List.copyOf(target.admin()
                            .describeAcls(SHOP_WRITES.toFilter())
                            .values()
                            .get()));
            assertEquals(numbers(15, 70), consume(target, "shop"));
            assertOutput(0, mirrors(target, "--delete"), "Deleted mirror m.");
        }
    }

    @Test
    void failoverAndFailbackBetweenOdradekClusters() throws Exception {
        try (var first = SchemaCluster.start(ApacheKafka.spec("mirror-primary", 1));
                var second = SchemaCluster.start(ApacheKafka.spec("mirror-standby", 1))) {
            ProcessCluster primary = first.cluster();
            ProcessCluster standby = second.cluster();
            int id = first.registry(1).register("orders-value", "AVRO", "\"string\"");
            writeOrders(primary);
            mirrors(standby, "--create", config(primary.bootstrap(), "")).ok();
            assertOutput(0, mirrors(standby, "--start", "--topics=orders"), "Started topic _schemas.");
            awaitEqual(primary, standby);
            assertEquals(200, second.registry(1).get("/schemas/ids/" + id).status());
            RestClient.Response refused =
                    second.registry(1).post("/subjects/other/versions", "{\"schema\":\"\\\"int\\\"\"}");
            assertEquals(50001, refused.errorCode(), refused::toString);
            assertTrue(refused.body().contains("mirror 'm' copies it"), refused::toString);
            Await.until(
                    "a cut is recorded",
                    DEADLINE,
                    () -> mirrors(standby, "--describe", "--json").ok().contains("\"hasCut\":true"));

            // The standby misses these records, as if the link had failed.
            mirrors(standby, "--pause").ok();
            write(primary, 1_000, 1_005, Map.of());
            int missed = first.registry(1).register("missed", "AVRO", "\"bytes\"");
            assertOutput(
                    0,
                    mirrors(standby, "--stop", "--force"),
                    "Topic orders is writable after a failover. Transactions are whole.");
            assertEquals(id + 1_001, second.registry(1).register("other", "AVRO", "\"int\""));
            assertEquals(id + 1_002, second.registry(1).register("another", "AVRO", "\"float\""));
            assertEquals(404, second.registry(1).get("/schemas/ids/" + missed).status());
            write(standby, 40, 50, Map.of());
            assertEquals(numbers(15, 50), consume(standby, "shop"));

            assertOutput(
                    0,
                    Tools.of(primary)
                            .command("kafka-cluster-mirrors.sh", "--describe")
                            .run(),
                    "These topics refuse writes");
            mirrors(primary, "--create", config(standby.bootstrap(), "")).ok();
            assertOutput(1, mirrors(primary, "--start", "--topics=orders"), "With --force they move to quarantine");
            mirrors(primary, "--start", "--topics=orders", "--force").ok();
            awaitEqual(standby, primary);
            assertOutput(0, mirrors(primary, "--stop"), "orders-0: offsets 47 to 51 were moved to quarantine");
            assertTrue(quarantined(primary).contains("payload: 1004"));
            write(primary, 50, 60, Map.of());
            assertOutput(1, mirrors(standby, "--reverse", "--force"), "Topic orders has since moved to cluster");
            assertEquals(numbers(50, 60), consume(primary, "shop"));
            // The failback has discarded a schema, which starts a new range of ids.
            assertEquals(10_100_001, first.registry(1).register("third", "AVRO", "\"long\""));
        }
    }

    /** Needs the libraries that the soak's step {@code import} fetches. */
    @Test
    @Soak
    @EnabledIfSystemProperty(named = "it.import", matches = "true")
    void anOldMessageFormatIsConvertedOnTheWayFromApacheKafka28() throws Exception {
        try (var source = ProcessCluster.laidOut(MigrationIT.withAuthorizer("mirror-28", 1), Distribution.underTest());
                var kafka = new EarlierKafka("2.8.2", source);
                var target = ProcessCluster.start(MigrationIT.withAuthorizer("mirror-of-28", 1))) {
            kafka.withZooKeeper();
            kafka.start();
            MigrationDataSet.SMALL.populate(source);
            source.createTopic(ORDERS, 1, 1, Map.of("message.format.version", "0.10.2"));
            write(source, 0, 20, Map.of("enable.idempotence", "false", "compression.type", "gzip"));
            write(source, 20, 30, Map.of("enable.idempotence", "false"));
            commit(source, 15);

            mirrors(target, "--create", config(source.bootstrap(), "")).ok();
            mirrors(target, "--start", "--topics=.*").ok();
            write(source, 30, 40, Map.of("enable.idempotence", "false", "compression.type", "snappy"));
            awaitEqual(source, target);
            mirrors(target, "--stop").ok();
            write(target, 40, 50, Map.of());
            assertEquals(numbers(15, 50), consume(target, "shop"));
        }
    }

    private static String keystore(SecureListeners secure) {
        return secure.settings().entrySet().stream()
                .filter(setting -> setting.getKey().startsWith("ssl.keystore."))
                .map(setting -> "\n" + setting)
                .collect(Collectors.joining());
    }

    /** Replaces TLS and SCRAM. */
    private void logInWithPlain(ProcessCluster source, ProcessCluster target, String login) throws IOException {
        String tls = login.lines()
                .filter(line -> line.startsWith("ssl."))
                .map(line -> line.substring(0, line.indexOf('=')))
                .collect(Collectors.joining(","));
        String plain = """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=PLAIN
                sasl.jaas.config=%susername="admin" password="plain-secret";
                """.formatted(PLAIN_MODULE);
        mirrors(target, "--alter", config(SecureListeners.plaintextBootstrap(source), plain), "--delete-config=" + tls)
                .ok();
    }

    /** With only the permissions that the manual lists. */
    private static void createMirrorUser(ProcessCluster source, String password) throws Exception {
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        source.admin()
                .alterUserScramCredentials(
                        List.of(new UserScramCredentialUpsertion(SecureListeners.USER, scram, password)))
                .all()
                .get();
        source.admin()
                .createAcls(List.of(
                        allow(ResourceType.TOPIC, "*", AclOperation.READ),
                        allow(ResourceType.TOPIC, "*", AclOperation.DESCRIBE_CONFIGS),
                        allow(ResourceType.GROUP, "*", AclOperation.DESCRIBE),
                        allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE),
                        SHOP_WRITES))
                .all()
                .get();
    }

    /** With Describe on the cluster, the mirror's user sees this group listed, but may not fetch its offsets. */
    private static void addHiddenGroup(ProcessCluster source) throws Exception {
        var denial = new AclBinding(
                new ResourcePattern(ResourceType.GROUP, "hidden", PatternType.LITERAL),
                new AccessControlEntry("User:" + SecureListeners.USER, "*", AclOperation.ALL, AclPermissionType.DENY));
        source.admin().createAcls(List.of(denial)).all().get();
        source.admin()
                .alterConsumerGroupOffsets("hidden", Map.of(PARTITION, new OffsetAndMetadata(20)))
                .all()
                .get();
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + SecureListeners.USER, "*", operation, AclPermissionType.ALLOW));
    }

    private String config(String servers, String more) throws IOException {
        String text = "bootstrap.servers=%s\nsync.interval.ms=300\nswitch.quiet.ms=500\n%s".formatted(servers, more);
        return "--mirror-config=" + Files.writeString(directory.resolve("mirror.properties"), text);
    }

    static Command.Result mirrors(ProcessCluster cluster, String... args) {
        String[] line = Stream.concat(Stream.of("--mirror=m"), Stream.of(args)).toArray(String[]::new);
        Command.Result result =
                Tools.of(cluster).command("kafka-cluster-mirrors.sh", line).run();
        System.out.println(result);
        return result;
    }

    /** The comparison waits for records, but not for group offsets. */
    static void awaitEqual(ProcessCluster source, ProcessCluster target) {
        String[] line = {
            "--same-batches",
            "--skip=acls",
            "--source-bootstrap-server",
            source.bootstrap(),
            "--target-bootstrap-server",
            target.bootstrap()
        };
        Await.until("the clusters are equal", DEADLINE, () -> {
            Command.Result result = Command.tool(Distribution.underTest(), "kafka-verify-mirror.sh", line)
                    .run();
            System.out.println(result);
            return result.status() == 0;
        });
    }

    private static void assertReadOnly(ProcessCluster target) {
        var refusal = assertThrows(ExecutionException.class, () -> write(target, 0, 1, Map.of()));
        assertTrue(refusal.toString().contains("read-only, because mirror 'm' copies it"), refusal::toString);
    }

    /** The numbers 10 to 39 in 47 offsets, with an aborted transaction. The log starts inside a batch, and the group at 15. */
    private static void writeOrders(ProcessCluster cluster) throws Exception {
        cluster.createTopic(ORDERS, 1, 1, Map.of("retention.ms", "999999999"));
        write(cluster, 0, 30, Map.of("compression.type", "zstd", "linger.ms", "1000"));
        try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of("transactional.id", ORDERS))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, -5, 0);
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, 30, 40);
            producer.commitTransaction();
        }
        cluster.admin()
                .deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(10)))
                .all()
                .get();
        commit(cluster, 15);
    }

    private static void commit(ProcessCluster cluster, long offset) throws Exception {
        cluster.admin()
                .alterConsumerGroupOffsets("shop", Map.of(PARTITION, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static void write(ProcessCluster cluster, int from, int to, Map<String, String> settings) throws Exception {
        try (var producer = MigrationDataSet.producer(cluster.bootstrap(), settings)) {
            send(producer, from, to);
        }
    }

    private static void send(KafkaProducer<String, String> producer, int from, int to) throws Exception {
        var sent = numbers(from, to).stream()
                .map(value -> producer.send(new ProducerRecord<>(ORDERS, value)))
                .toList();
        producer.flush();
        for (var future : sent) {
            future.get();
        }
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }

    /** Reads from the group's offset to the end, and commits. */
    private static List<String> consume(ProcessCluster cluster, String group) {
        var settings = cluster.client(
                Map.of("group.id", group, "isolation.level", "read_committed", "auto.offset.reset", "none"));
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(ORDERS));
            Await.until("the group has read everything", DEADLINE, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return !consumer.assignment().isEmpty()
                        && consumer.currentLag(PARTITION).orElse(1) == 0;
            });
            consumer.commitSync();
        }
        return values;
    }

    private static String quarantined(ProcessCluster cluster) throws IOException {
        try (Stream<Path> tree = Files.walk(cluster.node(1).config().dir())) {
            List<String> files = tree.map(Path::toString)
                    .filter(name -> name.matches(".*/[.]quarantine/.*/orders-0/.*[.]log"))
                    .toList();
            return Command.tool(
                            cluster.distribution(),
                            "kafka-dump-log.sh",
                            "--print-data-log",
                            "--files",
                            String.join(",", files))
                    .run()
                    .ok();
        }
    }
}
