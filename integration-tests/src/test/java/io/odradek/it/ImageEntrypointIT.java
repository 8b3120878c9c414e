package io.odradek.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image's entry point, without a container, starts a node that enforces Bitnami's accounts, a JMX password file and a scraper's token. */
@SideBySide
final class ImageEntrypointIT {
    private static final String VARIABLES = """
            KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://127.0.0.1:{ports}1,CONTROLLER://127.0.0.1:{ports}0
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:SASL_PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME=SASL_PLAINTEXT
            KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN
            KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-256
            KAFKA_CFG_LOG_DIRS={image}/data
            KAFKA_CLIENT_USERS=anna@example.com
            KAFKA_CLIENT_PASSWORDS=a=]secret
            KAFKA_INTER_BROKER_USER=broker
            KAFKA_INTER_BROKER_PASSWORD=with, comma
            KAFKA_CONTROLLER_PASSWORD=third
            KAFKA_CREATE_TOPICS=orders:3:1
            KAFKA_METRICS_LISTENER=127.0.0.1:{ports}3
            KAFKA_METRICS_TOKEN_LOCATION={image}/token
            KAFKA_JMX_PORT={ports}2
            KAFKA_JMX_HOSTNAME=127.0.0.1
            KAFKA_JMX_OPTS={jmx}.host=127.0.0.1 {jmx}.ssl=false {jmx}.password.file={image}/jmx.password {jmx}.access.file={image}/jmx.access
            ODRADEK_CONFIG_DIR={image}/work""";

    private final int ports = Ports.freeTen();

    @Test
    void onlyTheConfiguredPasswordsAreAccepted(@TempDir Path image) throws Exception {
        Command.of("cp", "-r", "../deploy/docker", image.toString()).run().ok();
        Files.createSymbolicLink(
                image.resolve("bin"), Distribution.underTest().home().resolve("bin"));
        Files.setPosixFilePermissions(
                Files.writeString(image.resolve("jmx.password"), "monitor jmx-secret\n"),
                PosixFilePermissions.fromString("rw-------"));
        Files.writeString(image.resolve("jmx.access"), "monitor readonly\n");
        Files.writeString(image.resolve("token"), "scraper-secret\n");
        var line = new ArrayList<>(List.of("env"));
        VARIABLES
                .replace("{ports}", Integer.toString(ports))
                .replace("{image}", image.toString())
                .replace("{jmx}", "-Dcom.sun.management.jmxremote")
                .lines()
                .forEach(line::add);
        line.add(image.resolve("docker/entrypoint.sh").toString());
        try (var node = BackgroundProcess.start(line, image, Map.of(), image.resolve("console.log"))) {
            Await.until(
                    "the node to start or exit",
                    Duration.ofMinutes(3),
                    () -> !node.isAlive() || node.output().contains("Kafka Server started"));
            assertTrue(node.isAlive(), node::output);
            for (String mechanism : List.of("PLAIN", "SCRAM-SHA-512")) {
                assertEquals(1, countBrokers(mechanism, "anna@example.com", "a=]secret"));
                var rejected = assertThrows(ExecutionException.class, () -> countBrokers(mechanism, "user", "bitnami"));
                assertInstanceOf(SaslAuthenticationException.class, rejected.getCause());
            }
            assertTrue(countBeans(Map.of(JMXConnector.CREDENTIALS, new String[] {"monitor", "jmx-secret"})) > 0);
            assertThrows(SecurityException.class, () -> countBeans(Map.of()));

            Await.until(
                    "orders",
                    Duration.ofMinutes(1),
                    () -> scrape("127.0.0.1", "Host: localhost").contains("topic=\"orders\""));
            assertTrue(scrape("127.0.0.2", "Host: localhost").startsWith("HTTP/1.1 403"));
            assertTrue(
                    scrape("127.0.0.2", "Authorization: Bearer scraper-secret").contains("orders"));
        }
    }

    private String scrape(String from, String header) throws IOException {
        try (var socket =
                new Socket(InetAddress.ofLiteral("127.0.0.1"), ports * 10 + 3, InetAddress.ofLiteral(from), 0)) {
            socket.getOutputStream().write(("GET /metrics HTTP/1.0\r\n" + header + "\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private int countBrokers(String mechanism, String user, String password) throws Exception {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        String jaas = "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";"
                .formatted(module, user, password);
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + ports + "1",
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                jaas))) {
            return admin.describeCluster().nodes().get().size();
        }
    }

    @SuppressWarnings("BanJNDI") // The port is that of this test's own node.
    private int countBeans(Map<String, ?> environment) throws IOException {
        var address = new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + ports + "2/jmxrmi");
        try (JMXConnector connector = JMXConnectorFactory.connect(address, environment)) {
            return connector.getMBeanServerConnection().getMBeanCount();
        }
    }
}
