package io.odradek.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.StoreProperties;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.config.SchemaKeys;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Ports;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the repository's docker-compose.yml with a test-specific image name and published ports. */
final class ComposeIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final String project = "odradek-compose-" + ProcessHandle.current().pid();
    private final int consolePort = Ports.free();

    @TempDir
    private Path directory;

    @Test
    void theFirstUpGivesThreeHealthyBrokersAndABrokerWithoutAQuorumIsUnhealthy() throws IOException {
        TestImage.require();
        Files.writeString(
                directory.resolve("docker-compose.yml"),
                Files.readString(ROOT.resolve("docker-compose.yml"))
                        .replace("context: .", "context: " + ROOT)
                        .replace("image: odradek", "image: " + project)
                        .replaceAll(":909\\d:9092\"", "::9092\""));
        try {
            compose("up", "-d");
            for (String broker : List.of("broker-1", "broker-2", "broker-3")) {
                awaitHealth(broker, "healthy");
            }
            compose(
                    "exec",
                    "-T",
                    "broker-1",
                    "kafka-topics.sh",
                    "--bootstrap-server",
                    "broker-1:19092",
                    "--create",
                    "--topic",
                    "t",
                    "--replication-factor",
                    "3");

            assertEquals(
                    "127.0.0.1:" + consolePort,
                    compose("port", "broker-1", "8080").strip());
            String cluster = console("localhost");
            assertTrue(cluster.contains(" 200 ") && cluster.contains("broker-3"), cluster);
            assertTrue(console("rebound.test").contains("DNS rebinding"));

            compose("kill", "broker-2", "broker-3");
            awaitHealth("broker-1", "unhealthy");
        } finally {
            compose("down", "--volumes", "--timeout", "0", "--rmi", "all");
        }
    }

    /** Starts no container, because the S3 server's image would have to be pulled. */
    @Test
    void theTieredProfileConfiguresTheBrokersForItsS3Server() throws IOException {
        requireCompose();
        Files.writeString(
                directory.resolve("docker-compose.yml"),
                Files.readString(ROOT.resolve("docker-compose.yml")).replace("context: .", "context: " + ROOT));
        String resolved = compose("--profile", "tiered", "config");
        Map<String, String> environment = new HashMap<>();
        Pattern.compile("(?m)^ +((?:KAFKA_REMOTE|MINIO)_\\w+): ['\"]?([^'\"\\n]*)")
                .matcher(resolved)
                .results()
                .forEach(variable -> environment.put(variable.group(1), variable.group(2)));
        environment.put("KAFKA_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY", "generated");

        Map<String, String> properties = Command.of(ROOT + "/deploy/docker/settings.sh")
                .environment(environment)
                .run()
                .ok()
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        var store = new ObjectStoreConfig(properties);
        assertTrue(StoreProperties.isTieredStorageEnabled(properties));
        assertTrue(resolved.contains(store.location().toString().replace("s3://", "mkdir -p /data/")), resolved);
        assertEquals("http://s3:9000", store.get(StoreSetting.ENDPOINT));
        assertEquals(environment.get("MINIO_ROOT_USER"), store.get(StoreSetting.ACCESS_KEY_ID));
    }

    @Test
    void theSchemasProfileEnablesBothListenersOnThePortsThatItPublishes() throws IOException {
        requireCompose();
        String file = Files.readString(ROOT.resolve("docker-compose.yml"));
        Files.writeString(directory.resolve("docker-compose.yml"), file.replace("context: .", "context: " + ROOT));
        Map<String, String> environment = new HashMap<>();
        Pattern.compile("(?m)^ +(KAFKA_(?:SCHEMA|REST)_\\w+): ['\"]?([^'\"\\n]*)")
                .matcher(compose("--profile", "schemas", "config"))
                .results()
                .forEach(variable -> environment.put(variable.group(1), variable.group(2)));

        List<String> properties = Command.of(ROOT + "/deploy/docker/settings.sh")
                .environment(environment)
                .run()
                .ok()
                .lines()
                .toList();
        assertTrue(properties.contains(SchemaKeys.REGISTRY.listener().name() + "=0.0.0.0:8081"), properties::toString);
        assertTrue(properties.contains(SchemaKeys.PROXY.listener().name() + "=0.0.0.0:8082"), properties::toString);
        assertTrue(file.contains("\"127.0.0.1:8081:8081\", \"127.0.0.1:8082:8082\""));
    }

    @Test
    void theIcebergProfileGivesTheWorkerTheBrokersStore() throws IOException {
        requireCompose();
        String file = Files.readString(ROOT.resolve("docker-compose.yml"));
        Files.writeString(directory.resolve("docker-compose.yml"), file.replace("context: .", "context: " + ROOT));
        // Compose 1 prints a text's line breaks as blank lines or as escapes, and may fold it anywhere.
        String resolved = compose("--profile", "iceberg", "config").replaceAll("\\\\\n +", "");
        assertTrue(resolved.contains("KAFKA_ICEBERG_CATALOG_LISTENER: 0.0.0.0:8181"), resolved);
        for (StoreSetting setting : List.of(StoreSetting.ENDPOINT, StoreSetting.REGION, StoreSetting.ACCESS_KEY_ID)) {
            String variable = "KAFKA_" + setting.key().toUpperCase(Locale.ROOT).replace('.', '_');
            var brokers = Pattern.compile("(?ms)^  iceberg-1:$.*?" + variable + ": (\\S+)")
                    .matcher(resolved);
            assertTrue(
                    brokers.find() && resolved.contains(setting.key() + "=" + brokers.group(1)),
                    setting + " in " + resolved);
        }

        String services = file.substring(file.indexOf("\n  iceberg-s3:"));
        assertTrue(services.contains("\"127.0.0.1:8181:8181\"") && services.contains("\"127.0.0.1:9000:9000\""));
    }

    @Test
    void everyPortIsPublishedOnLoopbackOnly() throws IOException {
        String file = Files.readString(ROOT.resolve("docker-compose.yml"));
        assertEquals(
                List.of(),
                file.lines()
                        .filter(line -> line.strip().startsWith("ports:"))
                        .filter(line -> !line.matches(" *ports: \\[(\"127\\.0\\.0\\.1:[^\"]+\"(, )?)+]"))
                        .toList());
    }

    /** A script stands in for the S3 server, whose image would have to be pulled. */
    @Test
    void theS3ServerAndItsClientsShareAGeneratedSecretKey() throws IOException {
        TestImage.require();
        Path minio = Files.writeString(
                directory.resolve("minio"), "#!/bin/sh\necho \"key=$MINIO_ROOT_PASSWORD\"\nexec sleep 600\n");
        assertTrue(minio.toFile().setExecutable(true, false));
        Files.writeString(
                directory.resolve("docker-compose.yml"),
                Files.readString(ROOT.resolve("docker-compose.yml"))
                        .replaceAll("(?m)^ +build: .*\n", "")
                        .replaceAll("image: (odradek:tiered|\\$\\{S3_IMAGE.*)", "image: " + TestImage.NAME)
                        .replace(
                                "volumes: [\"s3:/data\"",
                                "user: root\n    volumes: [\"" + minio + ":/usr/bin/minio\""));
        try {
            String settings =
                    compose("--profile", "tiered", "run", "--rm", "-T", "tiered-1", "/opt/odradek/docker/settings.sh");
            var key = Pattern.compile("key=(\\S{32,})")
                    .matcher(compose("--profile", "tiered", "logs", "--no-color", "s3"));
            assertTrue(key.find());
            assertTrue(settings.contains(StoreSetting.SECRET_ACCESS_KEY.key() + "=" + key.group(1)), settings);
        } finally {
            compose("--profile", "tiered", "down", "--volumes", "--timeout", "0");
        }
    }

    @Test
    void everyProfilePublishesItsConsoleOnLoopbackAndTheSecureOneRequiresSignIn() throws IOException {
        String file = Files.readString(ROOT.resolve("docker-compose.yml"));
        for (String service : List.of("broker-1", "secure-1", "tiered-1", "schemas-1", "iceberg-1")) {
            String block = file.split("(?m)^  " + service + ":\n", -1)[1].split("(?m)^  \\S", -1)[0];
            assertTrue(block.contains("\"127.0.0.1:${ODRADEK_CONSOLE_PORT:-8080}:8080\""), block);
            if (service.equals("secure-1")) {
                assertTrue(block.contains("KAFKA_CONSOLE_LISTENER: https://"), block);
                assertFalse(block.contains("*console") || block.contains("UNAUTHENTICATED"), block);
            } else {
                assertTrue(block.contains("*console"), block);
            }
        }
    }

    /** Uses a socket, because the JDK's HTTP client cannot set {@code Host}. */
    private String console(String host) throws IOException {
        try (var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), consolePort)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            String request = "GET /api/cluster HTTP/1.0\r\nHost: " + host + "\r\nX-Odradek-Console: 1\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private void awaitHealth(String service, String status) {
        String id = compose("ps", "-q", service).strip();
        var inspect = Command.of("docker", "inspect", "--format", "{{.State.Health.Status}}", id);
        Await.until(
                service + " is " + status,
                TIMEOUT,
                () -> inspect.run().ok().strip().equals(status));
    }

    private String compose(String... args) {
        boolean plugin = Command.of("docker", "compose", "version").run().status() == 0;
        var line = new ArrayList<String>(plugin ? List.of("compose") : List.of());
        line.addAll(List.of(
                "-p", project, "-f", directory.resolve("docker-compose.yml").toString()));
        line.addAll(List.of(args));
        return Command.of(plugin ? "docker" : "docker-compose", line.toArray(String[]::new))
                .environment(Map.of(
                        "ODRADEK_TARGET",
                        "prebuilt",
                        "ODRADEK_CONSOLE_PORT",
                        String.valueOf(consolePort),
                        "RUNTIME_IMAGE",
                        System.getenv().getOrDefault("ODRADEK_BASE_IMAGE", "")))
                .within(Duration.ofMinutes(5))
                .run()
                .ok();
    }

    private static void requireCompose() {
        var version = Command.of("bash", "-c", "docker compose version || docker-compose version")
                .run();
        Prerequisite.require(version.status() == 0, "Docker Compose is not installed");
    }
}
