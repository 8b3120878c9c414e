package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.ExplainCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** {@code kafka-explain.sh --history} on real clusters. */
@ExtendWith(LogTails.class)
@SideBySide
final class HistoryIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private final List<Executable> checks = new ArrayList<>();

    @Test
    void anIncidentIsExplainedFromAnyBrokerAfterAllNodesRestarted() throws Exception {
        var spec = ClusterSpec.separate("history", 2, 1)
                .with("offsets.topic.replication.factor", "2")
                .with("offsets.topic.num.partitions", "1");
        try (var cluster = ProcessCluster.start(spec)) {
            NodeProcess first = cluster.node(1);
            NodeProcess second = cluster.node(2);
            cluster.createTopic("orders", 2, 2, Map.of());
            cluster.createTopic("gone", 1, 1, Map.of());
            setRetention(cluster.admin(), "gone");
            cluster.admin().deleteTopics(List.of("gone")).all().get();
            joinAndLeave(cluster.client(Map.of()), "billing\nforged", "orders");
            expect(history(first, "--group", "billing\nforged"), "group billing\\?forged  member-joined");
            expect(history(second, "--group", "billing\nforged"), "member-left");

            second.kill();
            Await.until(
                    "broker 1 leads both partitions",
                    DEADLINE,
                    () -> cluster.leaders("orders").equals(Map.of(0, 1, 1, 1)));
            expect(
                    history(first, "--broker", "2"),
                    "broker 2  broker-fenced.*\\[session-closed]",
                    "orders-.  leader-changed: 2 -> 1, epoch \\d+  \\[session-closed]",
                    "WARNING history-gap: The events on node 2 are missing: it did not respond");

            // Only the dedicated controller sees the last broker die, and the first one return.
            first.kill();
            // So soon after another broker, a refused connection alone is no proof.
            cluster.node(101).awaitLog("Fenced broker 1;");
            second.start();
            first.start();
            cluster.awaitInSync("orders", 2, DEADLINE);
            cluster.brokers().forEach(broker -> broker.stop(DEADLINE));
            cluster.node(101).stop(DEADLINE);
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitInSync("orders", 2, DEADLINE);

            String orders = history(second, "--topic", "orders", "--partition", "0", "--from", "1h");
            expect(
                    orders,
                    "leader-changed: 1 -> none, epoch \\d+  \\[session-closed]",
                    "leader-changed: . -> .*\\[controlled-shutdown]",
                    "Node 2 stopped uncleanly");
            expectNone(orders, "orders-1", "Metadata changes", "topic-created(?s:.*)topic-created");
            expect(
                    history(first, "--topic", "gone"),
                    "topic-created(?s:.*)config-changed.*retention.ms=12345678(?s:.*)topic-deleted.*by User:ANONYMOUS");
            expect(history(first, "--group", "billing\nforged"), "member-joined(?s:.*)member-left");
            expect(history(first, "--from", "3h", "--to", "2h"), "No events were found");
            expect(
                    history(first, "--limit", "1", "--json"),
                    "\"truncated\":true.*\"events\":\\[\\{\"time\":\"[^{]*}]}");
            expect(history(first, "--from", "1h", "--to", "2h"), "--from .* is after --to", "exit status 1");
            expect(history(first, "--from", "noon"), "--from 'noon' is not a time", "exit status 1");
            expect(history(first, "--topic", "a", "--group", "b"), "only one of", "exit status 1");
        }
        assertAll(checks);
    }

    @Test
    void aClientSeesOnlyWhatItMayDescribe(@TempDir Path directory) throws Exception {
        int port = Ports.free();
        String guarded = "127.0.0.1:" + port;
        var spec = ClusterSpec.combined("history-acls", 1)
                .with(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},GUARDED://" + guarded)
                .with("advertised.listeners", "PLAINTEXT://127.0.0.1:{port},GUARDED://" + guarded)
                .with(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,GUARDED:SASL_PLAINTEXT")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("listener.name.guarded.sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.guarded.plain.sasl.jaas.config",
                        PLAIN + "user_admin=\"admin\" user_anna=\"anna\" user_ops=\"ops\";")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:admin")
                .with("offsets.topic.replication.factor", "1")
                .with("offsets.topic.num.partitions", "1");
        try (var _ = ProcessCluster.start(spec);
                var admin = Admin.create(login(guarded, "admin"))) {
            List<String> topics = List.of("shared", "tuned", "hidden");
            admin.createTopics(topics.stream()
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all()
                    .get();
            for (String topic : topics) {
                setRetention(admin, topic);
            }
            admin.createAcls(List.of(
                            allow("anna", AclOperation.READ, ResourceType.TOPIC, "shared"),
                            allow("anna", AclOperation.ALL, ResourceType.TOPIC, "tuned"),
                            allow("anna", AclOperation.DESCRIBE, ResourceType.GROUP, "open"),
                            allow("ops", AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster")))
                    .all()
                    .get();
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "carl", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "carls-secret")))
                    .all()
                    .get();
            joinAndLeave(login(guarded, "admin"), "private", "hidden");
            var start = new OffsetAndMetadata(0);
            admin.alterConsumerGroupOffsets(
                            "open",
                            Map.of(new TopicPartition("hidden", 0), start, new TopicPartition("tuned", 0), start))
                    .all()
                    .get();
            admin.deleteTopics(List.of("shared")).all().get();
            admin.deleteTopics(List.of("hidden")).all().get();

            String all = historyAs(directory, guarded, "admin");
            expect(all, "topic hidden  topic-deleted.*by User:admin", "group private", "acl-created", "carl");
            expectNone(all, "carls-secret");
            String annas = historyAs(directory, guarded, "anna");
            expect(
                    annas,
                    "topic shared  topic-deleted",
                    "topic tuned  config-changed",
                    "group open  offsets-reset: tuned",
                    "group open  offsets-reset  .* they require Describe on a topic");
            expectNone(annas, "hidden[^:]", "private", "acl-created", "broker-registered", "shared  config-changed");
            expect(
                    historyAs(directory, guarded, "anna", "--limit", "3"),
                    "topic shared  topic-",
                    "Only the newest 3 events");
            String operators = historyAs(directory, guarded, "ops", "--broker", "1");
            expect(operators, "broker-registered");
            expectNone(operators, "hidden", "private", "tuned");
            for (String[] denied : List.of(
                    new String[] {"--topic", "hidden"},
                    new String[] {"--topic", "never-existed"},
                    new String[] {"--group", "private"},
                    new String[] {"--transactional-id", "payments"},
                    new String[] {"--broker", "1"})) {
                expect(historyAs(directory, guarded, "anna", denied), "--operation Describe --", "exit status 1");
            }
            expect(historyAs(directory, guarded, "stranger"), "Authentication failed", "exit status 1");
        }
        assertAll(checks);
    }

    private static AclBinding allow(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private static Map<String, Object> login(String address, String user) {
        return Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"%s\" password=\"%s\";".formatted(user, user));
    }

    private static void setRetention(Admin admin, String topic) throws Exception {
        var set = new AlterConfigOp(new ConfigEntry("retention.ms", "12345678"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(set)))
                .all()
                .get();
    }

    private static void joinAndLeave(Map<String, Object> client, String group, String topic) {
        Map<String, Object> configs = new HashMap<>(client);
        configs.putAll(Map.of("group.id", group, "group.protocol", "consumer"));
        try (var consumer = new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            Await.until("the consumer has partitions", DEADLINE, () -> {
                var _ = consumer.poll(Duration.ofMillis(100));
                return !consumer.assignment().isEmpty();
            });
        }
    }

    private static String history(NodeProcess broker, String... options) {
        return run(List.of("--bootstrap-server", broker.config().kafkaAddress()), options);
    }

    private static String historyAs(Path directory, String address, String user, String... options) throws IOException {
        Path file = directory.resolve(user + ".properties");
        var properties = new Properties();
        login(address, user).forEach((key, value) -> properties.setProperty(key, value.toString()));
        try (var out = Files.newBufferedWriter(file)) {
            properties.store(out, null);
        }
        return run(List.of("--bootstrap-server", address, "--command-config", file.toString()), options);
    }

    private static String run(List<String> connection, String... options) {
        var output = new StringWriter();
        var out = new PrintWriter(output, true);
        String[] arguments = Stream.of(connection, List.of("--history"), List.of(options))
                .flatMap(List::stream)
                .toArray(String[]::new);
        int status = Launcher.run(new ExplainCommand(), out, out, arguments);
        return output + "exit status " + status;
    }

    private void expect(String output, String... patterns) {
        for (String pattern : patterns) {
            checks.add(() ->
                    assertTrue(Pattern.compile(pattern).matcher(output).find(), pattern + " is not in\n" + output));
        }
        if (!List.of(patterns).contains("exit status 1")) {
            checks.add(
                    () -> assertEquals("exit status 0", output.lines().toList().getLast(), output));
        }
    }

    private void expectNone(String output, String... patterns) {
        for (String pattern : patterns) {
            checks.add(
                    () -> assertFalse(Pattern.compile(pattern).matcher(output).find(), pattern + " is in\n" + output));
        }
    }
}
