package io.odradek.testkit.node;

import static io.odradek.testkit.node.HostedCluster.assertConsumes;
import static io.odradek.testkit.node.HostedCluster.send;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class ClusterHostTest {
    private static void assertFails(Class<? extends RuntimeException> type, String text, Executable action) {
        String message = String.valueOf(assertThrows(type, action, text).getMessage());
        assertTrue(message.contains(text), message);
    }

    private static TopicPartitionInfo describe(Admin admin, String topic) throws Exception {
        return Objects.requireNonNull(admin.describeTopics(List.of(topic))
                        .allTopicNames()
                        .get()
                        .get(topic))
                .partitions()
                .getFirst();
    }

    private static String setting(Admin admin, ConfigResource.Type type, String name, String key) throws Exception {
        var resource = new ConfigResource(type, name);
        return Objects.requireNonNull(
                        admin.describeConfigs(List.of(resource)).all().get().get(resource))
                .get(key)
                .value();
    }

    @Test
    void settingsReachTheirNodes() throws Exception {
        try (var cluster = new HostedCluster(
                        "brokers=2",
                        "config. num.partitions = 7 ",
                        "config.queued.max.requests=5",
                        "broker.2.config.broker.rack=east",
                        "topic.0.name=orders",
                        "topic.0.partitions=2",
                        "topic.0.config.retention.ms=1234");
                Admin admin = Admin.create(cluster.clientConfig())) {
            admin.createTopics(List.of(new NewTopic("defaults", -1, (short) -1)))
                    .all()
                    .get();
            assertEquals(Map.of("orders", "2", "defaults", "7"), cluster.call("topics"));
            assertEquals(2, describe(admin, "orders").replicas().size());
            assertEquals("1234", setting(admin, ConfigResource.Type.TOPIC, "orders", "retention.ms"));
            assertEquals("east", setting(admin, ConfigResource.Type.BROKER, "2", "broker.rack"));
            assertNotEquals("east", setting(admin, ConfigResource.Type.BROKER, "1", "broker.rack"));
            assertEquals("INFO", setting(admin, ConfigResource.Type.BROKER_LOGGER, "1", "root"));
            assertEquals(
                    cluster.get("cluster.id"),
                    admin.describeCluster().clusterId().get());
            assertTrue(cluster.log.stream().anyMatch(line -> line.matches(".* WARN \\[broker-2] .*queued.max.req.*")));
        }
    }

    @Test
    void movesAreVisibleToClientsAtOnce() throws Exception {
        try (var cluster =
                        new HostedCluster("brokers=3", "topic.0.name=one", "topic.0.replicas=1", "topic.1.name=all");
                Admin admin = Admin.create(cluster.clientConfig())) {
            Map<String, Object> noRetries = cluster.clientConfig("retries=0", "enable.idempotence=false");
            for (int id = 1; id <= 3; id++) {
                String broker = "broker=" + id;
                for (String topic : List.of("one", "all")) {
                    cluster.call("move-leader", "topic=" + topic, "partition=0", broker);
                    send(noRetries, topic, "on " + id);
                    assertEquals(id, describe(admin, topic).leader().id());
                    assertEquals(id, cluster.broker("leader", "topic=" + topic, "partition=0"));
                }
                assertEquals(1, describe(admin, "one").replicas().size());

                cluster.call("move-group-coordinator", "group=g", broker);
                assertConsumes(cluster.clientConfig(), "g", "one", "on " + id);
                assertEquals(id, cluster.broker("group-coordinator", "group=g"));
                var group = admin.describeConsumerGroups(List.of("g")).all().get();
                assertEquals(
                        id, Objects.requireNonNull(group.get("g")).coordinator().id());

                cluster.call("move-transaction-coordinator", "transactional.id=t", broker);
                admin.fenceProducers(List.of("t")).all().get();
                assertEquals(id, cluster.broker("transaction-coordinator", "transactional.id=t"));
                assertEquals(
                        id,
                        admin.describeTransactions(List.of("t"))
                                .description("t")
                                .get()
                                .coordinatorId());
            }

            cluster.call("kill-broker", "broker=3");
            assertNotEquals(3, cluster.broker("leader", "topic=all", "partition=0"));
            assertFails(
                    IllegalStateException.class,
                    "has no leader",
                    () -> cluster.call("leader", "topic=one", "partition=0"));
            assertFails(
                    IllegalStateException.class,
                    "killed",
                    () -> cluster.call("move-leader", "topic=all", "partition=0", "broker=3"));
            cluster.call("create-topic", "name=late");
            cluster.call("move-leader", "topic=all", "partition=0", "broker=2");

            cluster.call("start-broker", "broker=3");
            assertEquals(3, describe(admin, "all").isr().size());
            assertEquals(3, describe(admin, "late").isr().size());
            assertConsumes(cluster.clientConfig(), "new", "one", "on 1", "on 2", "on 3");
        }
    }

    @Test
    @SuppressWarnings("try") // Closes the cluster early, to start another on its port.
    void portAndDataSurviveRestartsInAnyLocale() throws Exception {
        Locale locale = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG-u-nu-arab"));
        try (var cluster = new HostedCluster("topic.0.name=t")) {
            Map<String, Object> config = cluster.clientConfig();
            int port = Integer.parseInt(cluster.get("broker.1.port"));
            send(config, "t", "a");

            cluster.call("stop-broker", "broker=1");
            assertEquals(Map.of("state", "STOPPED"), cluster.call("broker-state", "broker=1"));
            assertThrows(ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
            assertFails(IllegalStateException.class, "another test cluster", () -> new HostedCluster("ports=" + port));
            assertFails(IllegalStateException.class, "fenced", () -> cluster.call("create-topic", "name=u"));
            cluster.call("start-broker", "broker=1");
            send(config, "t", "b");

            cluster.call("kill-broker", "broker=1");
            cluster.call("restart-broker", "broker=1");
            cluster.call("restart-broker", "broker=1");
            assertConsumes(config, "g", "t", "a", "b");

            cluster.close();
            assertFalse(Files.exists(Path.of(cluster.get("directory"))));
            assertFails(IllegalStateException.class, "closed", () -> cluster.call("topics"));
            try (var next = new HostedCluster("ports= " + port)) {
                assertEquals(cluster.get("bootstrap.servers"), next.get("bootstrap.servers"));
            }
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, locale);
        }
    }

    @Test
    void fatalErrorStopsOnlyItsBrokerAndReachesOnlyItsLog() throws Exception {
        try (var other = new HostedCluster();
                var cluster = new HostedCluster("brokers=2", "topic.0.name=t")) {
            ThreadGroup group = Thread.getAllStackTraces().keySet().stream()
                    .flatMap(thread -> Stream.ofNullable(thread.getThreadGroup()))
                    .filter(candidate -> candidate.getName().equals("odradek-broker-2"))
                    .findFirst()
                    .orElseThrow();
            Thread.ofPlatform().group(group).start(() -> {
                throw new OutOfMemoryError("simulated");
            });
            while (!"FAILED".equals(cluster.call("broker-state", "broker=2").get("state"))) {
                Thread.sleep(5);
            }
            assertEquals(
                    Map.of("failures", "Broker 2 stopped after a fatal error: java.lang.OutOfMemoryError: simulated"),
                    cluster.call("failures"));
            assertEquals(1, cluster.broker("leader", "topic=t", "partition=0"));
            cluster.call("start-broker", "broker=2");
            cluster.call("move-leader", "topic=t", "partition=0", "broker=2");

            assertTrue(cluster.log.stream().anyMatch(line -> line.contains("simulated")));
            assertTrue(other.log.stream().anyMatch(line -> line.contains("[broker-1]")));
            assertTrue(other.log.stream().noneMatch(line -> line.contains("simulated") || line.contains("broker-2")));
            assertEquals(Map.of(), other.call("failures"));
        }
    }

    @Test
    void interruptedCallerHarmsNothing() {
        Thread.currentThread().interrupt();
        try (var cluster = new HostedCluster("topic.0.name=t")) {
            cluster.call("restart-broker", "broker=1");
            assertEquals(1, cluster.broker("leader", "topic=t", "partition=0"));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void mistakesInCommandsAreNamed() {
        try (var cluster = new HostedCluster("topic.0.name=t")) {
            List<Executable> checks = new ArrayList<>();
            for (String line : List.of(
                    "already exists|create-topic|name=t",
                    "no topic 'u'|leader|topic=u|partition=0",
                    "0 to 0|leader|topic=t|partition=1",
                    "no broker 2|move-leader|topic=t|partition=0|broker=2",
                    "no broker 0|kill-broker|broker=0",
                    "does not use SASL|client-config|user=anna",
                    "Unknown command|explode")) {
                String[] parts = line.split("\\|", 3);
                String[] arguments = parts.length > 2 ? parts[2].split("\\|", -1) : new String[0];
                checks.add(() ->
                        assertFails(IllegalArgumentException.class, parts[0], () -> cluster.call(parts[1], arguments)));
            }
            assertAll(checks);
        }
    }

    @Test
    void failedStartNamesTheCauseAndLeavesNothing(@TempDir Path parent) throws Exception {
        List<Executable> checks = new ArrayList<>();
        for (String line : List.of(
                "from 1 to 16|brokers=0",
                "number of ports|brokers=2|ports=0",
                "65535|ports=70000",
                "did you mean num.partitions|config.num.partition=3",
                "num.partitions|config.num.partitions=many",
                "listeners cannot be changed|config.listeners=PLAINTEXT://:9092",
                "log.dirs cannot be changed|broker.1.config.log.dirs=elsewhere",
                "ssl.keystore.location cannot be changed|config.listener.name.client.ssl.keystore.location=x",
                "plug-ins|config.authorizer.class.name=com.example.Mine",
                "broker 2|broker.2.config.broker.rack=a",
                "authorizer.audit.only|config.authorizer.audit.only=true",
                "authorizer.audit.only|broker.1.config.authorizer.audit.only=true",
                "Cannot create the topic 'a b'|topic.0.name=a b",
                "retention.ms|topic.0.name=t|topic.0.config.retention.ms=soon",
                "replication factor|topic.0.name=t|topic.0.replicas=2",
                "declared twice|topic.0.name=t|topic.1.name=t",
                "SASL mechanism must be|sasl=GSSAPI",
                "no SASL mechanism|user.0.name=anna|user.0.password=secret",
                "log level|log.level=loud")) {
            String[] parts = line.split("\\|", 2);
            String[] arguments = (parts[1] + "|directory=" + parent).split("\\|", -1);
            checks.add(() -> assertFails(IllegalArgumentException.class, parts[0], () -> new HostedCluster(arguments)));
        }
        assertAll(checks);
        try (var busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertFails(
                    IllegalStateException.class,
                    "Cannot listen on 127.0.0.1:" + busy.getLocalPort(),
                    () -> new HostedCluster("brokers=2", "ports=0," + busy.getLocalPort(), "directory=" + parent));
        }
        try (Stream<Path> left = Files.list(parent)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
