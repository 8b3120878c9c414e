package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The security variables of Apache's, Confluent's and Bitnami's images are honoured or stop the container. */
final class ImageSecurityTest {
    private static final String SSL = "KAFKA_ADVERTISED_LISTENERS=SSL://kafka:9092";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String BITNAMI_SASL = """
            KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092,CONTROLLER://:9093,OUTSIDE://:9094
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:SASL_PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,OUTSIDE:SASL_PLAINTEXT
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME=SASL_PLAINTEXT
            KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN
            KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=PLAIN""";

    private final Path directory;

    ImageSecurityTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void aSecuredLoneNodeKeepsItsControllerOnLoopback() throws IOException {
        expect(
                settings(SSL),
                "listeners=SSL://:9092,CONTROLLER://localhost:9093",
                "listener.security.protocol.map=SSL:SSL,CONTROLLER:PLAINTEXT",
                "controller.quorum.voters=1@localhost:9093");
        expect(
                settings(SSL, "KAFKA_NODE_ID=1", "KAFKA_CONTROLLER_QUORUM_VOTERS=1@127.0.0.1:9095"),
                "listeners=SSL://:9092,CONTROLLER://127.0.0.1:9095");
        expect(
                settings("KAFKA_AUTHORIZER_CLASS_NAME=org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                "listeners=PLAINTEXT://:9092,CONTROLLER://localhost:9093");
    }

    @Test
    void creatingTopicsOpensNoListener() throws IOException {
        String topics = "KAFKA_CREATE_TOPICS=orders:1:1";
        expect(settings(SSL, topics), "listeners=SSL://:9092,CONTROLLER://localhost:9093", "initial.topics=orders:1:1");
        expect(
                settings(SSL + ",PLAINTEXT://kafka:9094", topics),
                "listeners=SSL://:9092,PLAINTEXT://:9094,CONTROLLER://localhost:9093");
    }

    @Test
    void aSecuredClusterMustChooseTheControllersProtocol() throws IOException {
        String voters = "KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka-1:9093,2@kafka-2:9093";
        assertRejected("controller listener CONTROLLER has no protocol", SSL, voters);
        assertRejected("controller listener CONTROLLER has no protocol", SSL, voters, "KAFKA_NODE_ID=7");
        expect(
                settings(SSL, voters, "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=SSL:SSL,CONTROLLER:SSL"),
                "listeners=SSL://:9092,CONTROLLER://:9093",
                "listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL");
    }

    @Test
    void clientAuthenticationVariablesBecomeKeys() throws IOException {
        expect(
                settings(
                        SSL + ",SASL_SSL://kafka:9094",
                        "KAFKA_TLS_CLIENT_AUTH=Required\r",
                        "KAFKA_TLS_SASL_SSL_CLIENT_AUTH=requested"),
                "ssl.client.auth=required",
                "listener.name.sasl_ssl.ssl.client.auth=requested");
        assertRejected("KAFKA_TLS_CLIENT_AUTH must be none, requested or required", SSL, "KAFKA_TLS_CLIENT_AUTH=true");
        assertRejected("listener OUTSIDE", SSL, "KAFKA_TLS_OUTSIDE_CLIENT_AUTH=required");
        assertRejected("KAFKA_TLS_CLIENTAUTH is not supported", SSL, "KAFKA_TLS_CLIENTAUTH=required");
        assertNull(settings(SSL, "KAFKA_TLS_SERVICE_HOST=10.96.0.5", "KAFKA_TLS_PORT=tcp://10.96.0.5:9092")
                .get("ssl.client.auth"));
    }

    @Test
    void listenerNamesKeepTheirUnderscores() throws IOException {
        expect(
                settings(
                        "KAFKA_LISTENERS=SASL_SSL://:9092,SASL://:9094",
                        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=SASL_SSL:SASL_SSL,SASL:SASL_SSL",
                        "KAFKA_CFG_LISTENER_NAME_SASL_SSL_SSL_CLIENT_AUTH=required",
                        "KAFKA_LISTENER_NAME_SASL_SSL_CLIENT_AUTH=requested",
                        "KAFKA_LISTENER_NAME_SASL_SSL_SCRAM_SHA_256_SASL_JAAS_CONFIG=entry"),
                "listener.name.sasl_ssl.ssl.client.auth=required",
                "listener.name.sasl.ssl.client.auth=requested",
                "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=entry");
    }

    @Test
    void storesAndCredentialFilesOfApacheAndConfluent() throws IOException {
        write("node.jks", "");
        write("trust.jks", "");
        write("store", "\uFEFFstore secret\r\n");
        write("key", "k\\ey\r\n");
        String variables = """
                KAFKA_SSL_KEYSTORE_FILENAME=node.jks
                KAFKA_SSL_KEYSTORE_CREDENTIALS=store
                KAFKA_SSL_KEY_CREDENTIALS=key
                KAFKA_SSL_TRUSTSTORE_FILENAME=trust.jks
                KAFKA_SSL_TRUSTSTORE_CREDENTIALS=store""";
        Properties settings = settings(SSL, variables);
        expect(
                settings,
                "ssl.keystore.location=" + directory.resolve("node.jks"),
                "ssl.keystore.password=store secret",
                "ssl.key.password=k\\ey",
                "ssl.truststore.location=" + directory.resolve("trust.jks"),
                "ssl.truststore.password=store secret");
        assertNull(settings.get("ssl.keystore.filename"));
        assertNull(settings.get("ssl.client.auth"));
        assertRejected(
                "KAFKA_SSL_KEY_CREDENTIALS names " + directory.resolve("gone"), SSL, "KAFKA_SSL_KEY_CREDENTIALS=gone");
        assertRejected("KAFKA_SSL_KEYSTORE_FILENAME names", SSL, "KAFKA_SSL_KEYSTORE_FILENAME=gone");
    }

    @Test
    void bitnamisStoresRequireClientCertificatesByDefault() throws IOException {
        assertRejected("Mount kafka.keystore.jks", SSL, "KAFKA_CERTIFICATE_PASSWORD=secret");
        Path keystore = write("certs/kafka.keystore.jks", "");
        assertRejected("no truststore", SSL);
        Path truststore = write("certs/kafka.truststore.jks", "");
        expect(
                settings(SSL, "KAFKA_CERTIFICATE_PASSWORD_FILE=" + write("password", "secret\n")),
                "ssl.client.auth=required",
                "ssl.keystore.location=" + keystore,
                "ssl.truststore.location=" + truststore,
                "ssl.keystore.password=secret",
                "ssl.key.password=secret",
                "ssl.truststore.password=secret");
        expect(settings(SSL, "KAFKA_TLS_CLIENT_AUTH=none"), "ssl.client.auth=none");
        assertRejected(
                "KAFKA_CERTIFICATE_PASSWORD_FILE names", SSL, "KAFKA_CERTIFICATE_PASSWORD_FILE=" + directory + "/gone");
        assertRejected("KAFKA_TLS_TYPE must be", SSL, "KAFKA_TLS_TYPE=DER");
    }

    @Test
    void bitnamisPemFiles() throws IOException {
        write("certs/kafka.keystore.pem", "first\r\nsecond\r\n");
        write("certs/kafka.keystore.key", "key\n");
        Path authority = write("ca.pem", "");
        expect(
                settings(SSL, "KAFKA_TLS_TYPE=pem", "KAFKA_TLS_TRUSTSTORE_FILE=" + authority),
                "ssl.keystore.type=PEM",
                "ssl.keystore.certificate.chain=first\nsecond",
                "ssl.keystore.key=key",
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + authority);
    }

    @Test
    void bitnamisAccounts() throws IOException {
        String accounts = """
                KAFKA_CLIENT_USERS=anna, a@example.com
                KAFKA_CLIENT_PASSWORDS=one;t\\wo
                KAFKA_INTER_BROKER_USER=broker
                KAFKA_INTER_BROKER_PASSWORD=three
                KAFKA_CONTROLLER_USER=node
                KAFKA_CONTROLLER_PASSWORD=four""";
        Properties settings = settings(BITNAMI_SASL, accounts);
        expect(
                settings,
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                "listener.name.controller.sasl.enabled.mechanisms=PLAIN",
                "listener.name.controller.plain.sasl.jaas.config=" + PLAIN
                        + "username=\"node\" password=\"four\" user_node=\"four\";");
        String outside = settings.getProperty("listener.name.outside.plain.sasl.jaas.config");
        assertTrue(outside.contains(" user_anna=\"one\"") && !outside.contains("three"), outside);
        assertTrue(outside.contains(" \"user_a@example.com\"=\"t\\\\wo\""), outside);
        String inside = settings.getProperty("listener.name.sasl_plaintext.plain.sasl.jaas.config");
        assertTrue(inside.startsWith(PLAIN + "username=\"broker\" password=\"three\""), inside);
        assertTrue(inside.endsWith(" user_broker=\"three\";"), inside);
        assertEquals(
                Set.of(
                        "SCRAM-SHA-256=[name=\"anna\",password=\"one\"]",
                        "SCRAM-SHA-512=[name=\"anna\",password=\"one\"]",
                        "SCRAM-SHA-256=[name=\"a@example.com\",password=\"t\\wo\"]",
                        "SCRAM-SHA-512=[name=\"a@example.com\",password=\"t\\wo\"]"),
                Set.copyOf(Files.readAllLines(directory.resolve("users"))));
        assertRejected("has 2 entries", BITNAMI_SASL, "KAFKA_CLIENT_USERS=a,b", "KAFKA_CLIENT_PASSWORDS=secret");

        write("kafka_jaas.conf", "");
        assertFalse(settings(BITNAMI_SASL, accounts).toString().contains("jaas"));
    }

    @Test
    void noAccountHasADefaultPassword() throws IOException {
        assertFalse(settings(BITNAMI_SASL).toString().contains("bitnami"));
        assertFalse(Files.exists(directory.resolve("users")));
        String client = "KAFKA_CLIENT_USERS=anna\nKAFKA_CLIENT_PASSWORDS=one";
        String broker = "KAFKA_INTER_BROKER_PASSWORD=two";
        String controller = "KAFKA_CONTROLLER_PASSWORD=three";
        assertRejected("KAFKA_CLIENT_PASSWORDS", BITNAMI_SASL, "KAFKA_CLIENT_USERS=anna", broker, controller);
        assertRejected("KAFKA_INTER_BROKER_PASSWORD", BITNAMI_SASL, client, controller);
        assertRejected("KAFKA_CONTROLLER_PASSWORD", BITNAMI_SASL, client, broker);

        assertFalse(settings(BITNAMI_SASL, broker, controller).toString().contains("bitnami"));
        assertEquals("", Files.readString(directory.resolve("users")));

        write("kafka_jaas.conf", "");
        var _ = settings(BITNAMI_SASL, client, "KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-512");
        assertEquals(2, Files.readAllLines(directory.resolve("users")).size());
    }

    @Test
    void plaintextCanBeForbidden() {
        assertRejected("ALLOW_PLAINTEXT_LISTENER", "ALLOW_PLAINTEXT_LISTENER=no");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve("certs"));
        return Files.writeString(directory.resolve(name), text);
    }

    /** Each argument has one variable per line. */
    private Command.Result run(String... variables) {
        var line = new ArrayList<>(List.of("-i", "HOSTNAME=kafka-2", "PATH=" + System.getenv("PATH")));
        line.add("ODRADEK_SECRETS_DIR=" + directory);
        line.add("KAFKA_MOUNTED_CONF_DIR=" + directory);
        line.add("ODRADEK_USERS_FILE=" + directory.resolve("users"));
        line.addAll(List.of(String.join("\n", variables).split("\n")));
        line.add("../deploy/docker/settings.sh");
        return Command.of("env", line.toArray(String[]::new)).run();
    }

    private Properties settings(String... variables) throws IOException {
        var settings = new Properties();
        settings.load(new StringReader(run(variables).ok()));
        return settings;
    }

    private void assertRejected(String message, String... variables) {
        Command.Result result = run(variables);
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.err().contains(message), result::toString);
    }

    private static void expect(Properties settings, String... pairs) {
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            assertEquals(parts[1], settings.get(parts[0]), () -> parts[0] + " in " + settings);
        }
    }
}
