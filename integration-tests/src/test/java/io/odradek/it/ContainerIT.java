package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Ports;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the container image with one node: configured by environment variables or a file, killed, restarted, and run
 * with a read-only root file system.
 */
final class ContainerIT {
    private static final Duration START = Duration.ofSeconds(60);

    @BeforeAll
    static void requireImage() {
        TestImage.require();
    }

    @Test
    void containerKeepsItsRecordsAcrossAKill() throws Exception {
        int port = Ports.free();
        Map<String, String> variables = Map.of(
                "KAFKA_NODE_ID", "1",
                "KAFKA_PROCESS_ROLES", "broker,controller",
                "KAFKA_LISTENERS", "PLAINTEXT://:9092,CONTROLLER://:9093",
                "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://localhost:" + port,
                "KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER",
                "KAFKA_CONTROLLER_QUORUM_VOTERS", "1@localhost:9093");
        try (var container = TestImage.container(port, variables)) {
            container.start();
            Map<String, Object> client = client(port);
            try (var admin = Admin.create(client)) {
                awaitReady(admin);
                admin.createTopics(List.of(new NewTopic("boxed", 1, (short) 1)))
                        .all()
                        .get();
                List<ProduceResults> results;
                try (var producer = new SteadyProducer(client, "boxed", 1, 500, 100)) {
                    Await.until("1000 records are acknowledged", START, () -> producer.acknowledged() >= 1_000);
                    results = producer.finish();
                }
                var docker = container.getDockerClient();
                docker.killContainerCmd(container.getContainerId()).exec();
                docker.startContainerCmd(container.getContainerId()).exec();
                awaitReady(admin);
                var verdict = Verdict.of(results, TopicReader.readAll(client, "boxed", 1));
                assertTrue(verdict.clean(), verdict::toString);
            }
        }
    }

    /** Runs as on OpenShift, in a pod next to Services whose names begin with kafka. */
    @Test
    void arbitraryUserWithReadOnlyRootFileSystemServesGroups() throws Exception {
        int port = Ports.free();
        try (var container = TestImage.container(port, TestImage.environment("bitnami-alone", 0, port, ""))) {
            container
                    .withCreateContainerCmdModifier(command -> Objects.requireNonNull(
                                    command.withUser("1000660000:0").getHostConfig())
                            .withReadonlyRootfs(true))
                    .start();
            Map<String, Object> client = client(port);
            try (var admin = Admin.create(client)) {
                awaitReady(admin);
                admin.createTopics(List.of(new NewTopic("pod", 1, (short) 1)))
                        .all()
                        .get();
            }
            try (var producer = new SteadyProducer(client, "pod", 1, 10, 100);
                    var member = new CommittingMember(client, "readers", "classic", "pod")) {
                Await.until("a group reads", START, () -> !member.acknowledged().isEmpty());
                producer.finish();
            }
            String log = LoadWarnings.removeFrom(container.getLogs());
            assertFalse(log.contains("WARN") || log.contains("KAFKA_"), log);
        }
    }

    @Test
    void topicsFromTheEnvironmentAreCreatedOnce() throws Exception {
        int port = Ports.free();
        try (var container = TestImage.container(port, TestImage.environment("zookeeper-era", 0, port, ""))) {
            container.start();
            try (var admin = Admin.create(client(port))) {
                Await.until(
                        "topics", START, () -> admin.listTopics().names().get().size() == 2);
                var topics = admin.describeTopics(List.of("orders", "log"))
                        .allTopicNames()
                        .get();
                assertEquals(
                        3,
                        Objects.requireNonNull(topics.get("orders"))
                                .partitions()
                                .size());
                var log = new ConfigResource(ConfigResource.Type.TOPIC, "log");
                var config = admin.describeConfigs(List.of(log)).values().get(log);
                assertEquals(
                        "compact",
                        Objects.requireNonNull(config)
                                .get()
                                .get("cleanup.policy")
                                .value());

                var docker = container.getDockerClient();
                docker.restartContainerCmd(container.getContainerId())
                        .withTimeout(30)
                        .exec();
                awaitReady(admin);
                assertEquals(Set.of("orders", "log"), admin.listTopics().names().get());
            }
            String output = container.getLogs();
            assertTrue(output.contains("ZooKeeper is not needed"), output);
        }
    }

    /**
     * Covers the paths where other Kafka images look for the file, and whether environment variables then apply too.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/mnt/shared/config/server.properties",
                "/opt/kafka/config/server.properties",
                "/etc/kafka/kafka.properties",
                "/bitnami/kafka/config/server.properties",
                "/opt/bitnami/kafka/config/server.properties"
            })
    void aMountedFileIsRead(String mountPath, @TempDir Path directory) throws Exception {
        Path file = directory.resolve("server.properties");
        // With a byte order mark and CRLF, as Notepad saves it.
        Files.writeString(file, "\uFEFFbroker.id=0\r\n");
        String show = "/opt/odradek/docker/configure.sh /tmp/made && cat /tmp/made";
        List<String> generated = Command.of(
                        "docker",
                        "run",
                        "--rm",
                        "--volume=" + file + ":" + mountPath + ":ro",
                        "--env=KAFKA_NUM_PARTITIONS=8",
                        TestImage.NAME,
                        "bash",
                        "-c",
                        show)
                .run()
                .ok()
                .lines()
                .toList();
        assertEquals("broker.id=0", generated.getFirst());
        assertEquals(!mountPath.contains("bitnami"), generated.contains("num.partitions=8"), generated::toString);
        assertTrue(generated.contains("node.id=0"), generated::toString);
    }

    @ParameterizedTest
    @CsvSource({"rwxr-xr-x, ---------", "---------, rw-r--r--"})
    void aMountedFileThatCannotBeReadStopsTheContainer(String ofDirectory, String ofFile, @TempDir Path directory)
            throws Exception {
        Path mounted = Files.createDirectory(directory.resolve("config"));
        Path file = Files.writeString(mounted.resolve("server.properties"), "broker.id=0\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(ofFile));
        Files.setPosixFilePermissions(mounted, PosixFilePermissions.fromString(ofDirectory));
        var result = Command.of(
                        "docker",
                        "run",
                        "--rm",
                        "--volume=" + mounted + ":/mnt/shared/config:ro",
                        TestImage.NAME,
                        "/opt/odradek/docker/configure.sh",
                        "/tmp/made")
                .run();
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.err().contains("cannot read /mnt/shared/config/server.properties"), result::toString);
    }

    private static Map<String, Object> client(int port) {
        return Map.of("bootstrap.servers", "localhost:" + port);
    }

    private static void awaitReady(Admin admin) {
        Await.until(
                "the container's broker is registered",
                START,
                () -> admin.describeCluster().nodes().get().size() == 1);
    }
}
