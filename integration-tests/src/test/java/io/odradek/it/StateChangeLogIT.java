package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An incident can be read in the server log: with the shipped configuration, as JSON, and with a user's own loggers. */
@ExtendWith(LogTails.class)
@SideBySide
final class StateChangeLogIT {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String FORGED = "x\n[2026-01-01 00:00:00,000] INFO Fenced broker 9";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path directory;

    private static ClusterSpec small(ClusterSpec spec) {
        return spec.withoutJvmReuse()
                .with("offsets.topic.num.partitions", "1")
                .with("offsets.topic.replication.factor", "1")
                .with("transaction.state.log.num.partitions", "1")
                .with("transaction.state.log.replication.factor", "1")
                .with("transaction.state.log.min.isr", "1")
                .with("group.initial.rebalance.delay.ms", "0")
                .with("min.insync.replicas", "1");
    }

    private static Path serverLog(NodeProcess node) {
        return node.config().dir().resolve("logs/server.log");
    }

    /** Waits for a line for each text, in which {@code *} stands for anything. Returns the log. */
    private static String awaitLines(Path log, String... texts) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        while (true) {
            String content = Files.exists(log) ? Files.readString(log) : "";
            List<String> missing = Stream.of(texts)
                    .filter(text -> !glob(text).matcher(content).find())
                    .toList();
            if (missing.isEmpty()) {
                return content;
            }
            assertTrue(System.nanoTime() < deadline, () -> "missing " + missing + " in\n" + content);
            Thread.sleep(50);
        }
    }

    private static Pattern glob(String text) {
        return Pattern.compile(
                Stream.of(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    private static void set(Admin admin, ConfigResource.Type type, String name, String key, String value)
            throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(set)))
                .all()
                .get();
    }

    private static void joinAndLeave(ProcessCluster cluster, String group, String protocol) {
        Map<String, Object> config =
                cluster.client(Map.of("group.id", group, "group.protocol", protocol, "client.id", "app"));
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(ORDERS.topic()));
            Await.until(group + " gets its partition", DEADLINE, () -> {
                consumer.poll(Duration.ofMillis(50));
                return !consumer.assignment().isEmpty();
            });
        }
    }

    private static KafkaProducer<String, String> producer(ProcessCluster cluster, Map<String, ?> config) {
        return new KafkaProducer<>(cluster.client(config), new StringSerializer(), new StringSerializer());
    }

    @Test
    void theShippedConfigurationTellsTheStoryOnControllersAndBrokers() throws Exception {
        try (var cluster = ProcessCluster.start(small(ClusterSpec.separate("state-log", 2, 1)))) {
            Admin admin = cluster.admin();
            NodeProcess victim = cluster.brokers().getFirst();
            NodeProcess survivor = cluster.brokers().getLast();
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(victim.id(), survivor.id())))))
                    .all()
                    .get();
            victim.kill();
            survivor.awaitLog("Fenced broker " + victim.id());
            set(admin, ConfigResource.Type.TOPIC, "orders", "retention.ms", "3600000");
            joinAndLeave(cluster, "billing", "classic");
            joinAndLeave(cluster, "shipping", "consumer");
            admin.deleteTopics(List.of("orders")).all().get();

            for (NodeProcess node : List.of(cluster.activeController(), survivor)) {
                awaitLines(
                        serverLog(node),
                        "Created topic orders with id *, 1 partition, replication factor 2; principal: User:ANONYMOUS;"
                                + " cause: admin-request (CreateTopics request from 127.*ReplicationControlManager)",
                        "Fenced broker %d; cause: session-closed".formatted(victim.id()),
                        "Changed the leader of orders-0 from %d to %d in leader epoch 1; cause: session-closed*(state.change.logger)"
                                .formatted(victim.id(), survivor.id()),
                        "Changed a config of topic orders from retention.ms=(default) to retention.ms=3600000; principal:",
                        "Deleted topic orders *; principal: User:ANONYMOUS; cause: admin-request (DeleteTopics");
            }
            awaitLines(serverLog(cluster.activeController()), "Changed the active controller from none to");
            for (String group : List.of("billing", "shipping")) {
                awaitLines(
                        serverLog(survivor),
                        "Added a member to group '" + group + "': *client id app*principal: User:ANONYMOUS",
                        "Started a rebalance of group '" + group + "'*cause: member-joined",
                        "Completed the rebalance of group '" + group + "': *1 member",
                        "Removed a member from group '" + group + "'*cause: member-left");
            }
        }
    }

    @Test
    void jsonLinesHaveTheFieldsOfDeletionsAndAborts() throws Exception {
        ClusterSpec spec = small(ClusterSpec.combined("state-log-json", 1))
                .with("log.retention.check.interval.ms", "100")
                .with("log.initial.task.delay.ms", "0")
                .withEnvironment("ODRADEK_LOG_FORMAT", " JSON\r");
        try (var cluster = ProcessCluster.start(spec)) {
            Admin admin = cluster.admin();
            cluster.createTopic("orders", 1, 1, Map.of());
            cluster.createTopic("aged", 1, 1, Map.of("retention.ms", "1", "retention.bytes", "1000000"));
            cluster.createTopic("full", 1, 1, Map.of("retention.bytes", "0"));
            try (var plain = producer(cluster, Map.of())) {
                for (String topic : List.of("orders", "aged", "full")) {
                    plain.send(new ProducerRecord<>(topic, "v")).get();
                }
            }
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets(FORGED, Map.of(ORDERS, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            abandonTransaction(cluster, "hanging", 600_000);
            ProducerState open =
                    admin.describeProducers(List.of(ORDERS)).partitionResult(ORDERS).get().activeProducers().stream()
                            .filter(state ->
                                    state.currentTransactionStartOffset().isPresent())
                            .findFirst()
                            .orElseThrow();
            admin.abortTransaction(new AbortTransactionSpec(ORDERS, open.producerId(), (short) open.producerEpoch(), 0))
                    .all()
                    .get();
            abandonTransaction(cluster, "tx", 2_000);

            Path log = serverLog(cluster.node(1));
            awaitLines(log, "retention-time", "retention-size", "transaction-marker-forced", "transaction-aborted");
            cluster.node(1).stop(DEADLINE);
            List<String> events = Files.readAllLines(log).stream()
                    .map(line -> JsonParser.parseString(line).getAsJsonObject())
                    .filter(line -> line.has("subject"))
                    .map(line -> fields(line, "event", "subject", "cause", "principal"))
                    .toList();
            for (String expected : List.of(
                    "log-start-advanced orders delete-records User:ANONYMOUS",
                    "log-start-advanced aged retention-time",
                    "log-start-advanced full retention-size",
                    "transaction-aborted tx transaction-timeout",
                    "transaction-marker-forced orders admin-request User:ANONYMOUS",
                    "offsets-reset " + FORGED.replace("\n", "\\n") + " admin-request User:ANONYMOUS",
                    "topic-created orders admin-request User:ANONYMOUS")) {
                assertEquals(1, events.stream().filter(expected::equals).count(), () -> expected + " in " + events);
            }

            cluster.node(1).start();
            String restarted = awaitLines(log, "Registered broker 1 *\"old\":\"epoch ");
            assertEquals(
                    1,
                    restarted
                            .lines()
                            .filter(line -> line.contains("Created topic orders"))
                            .count(),
                    "a replay logs nothing");
        }
    }

    private static void abandonTransaction(ProcessCluster cluster, String id, int timeoutMs) throws Exception {
        var producer = producer(cluster, Map.of("transactional.id", id, "transaction.timeout.ms", timeoutMs));
        try {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "v")).get();
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private static String fields(JsonObject line, String... names) {
        return Stream.of(names)
                .filter(line::has)
                .map(name -> line.get(name).getAsString())
                .collect(Collectors.joining(" "));
    }

    @Test
    void aUsersOwnConfigurationRoutesTheLoggersAndCannotBeForged() throws Exception {
        Path stateChanges = directory.resolve("state-change.log");
        Path file = Files.writeString(directory.resolve("log4j2.properties"), """
                appender.out.type=Console
                appender.out.name=out
                appender.out.layout.type=PatternLayout
                appender.out.layout.pattern=[%%d] %%p %%m %%X{subject}%%n
                appender.state.type=File
                appender.state.name=state
                appender.state.fileName=%s
                appender.state.layout.type=PatternLayout
                appender.state.layout.pattern=%%m%%n
                rootLogger.level=INFO
                rootLogger.appenderRef.out.ref=out
                logger.state.name=state.change.logger
                logger.state.additivity=false
                logger.state.appenderRef.state.ref=state
                """.formatted(stateChanges));
        ClusterSpec spec = small(ClusterSpec.combined("state-log-own", 1))
                .withEnvironment("KAFKA_LOG4J_OPTS", "-Dlog4j2.configurationFile=" + file);
        try (var cluster = ProcessCluster.start(spec);
                Admin admin = Admin.create(cluster.client(Map.of("client.id", FORGED)))) {
            NodeProcess node = cluster.node(1);
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            awaitLines(stateChanges, "Created orders-0 with replicas [1]");
            node.awaitLog("Created topic orders");
            set(admin, ConfigResource.Type.BROKER_LOGGER, "1", "org.apache.kafka.controller", "WARN");
            admin.createTopics(List.of(new NewTopic("silent", 1, (short) 1)))
                    .all()
                    .get();
            joinAndLeave(cluster, FORGED, "classic");
            String log = node.awaitLog("Removed a member from group 'x\\n[2026");
            assertFalse(log.lines().anyMatch(line -> line.startsWith("[2026-01-01")), log);
            assertFalse(log.contains("Created orders-0") || log.contains("Created topic silent"), log);
        }
    }
}
