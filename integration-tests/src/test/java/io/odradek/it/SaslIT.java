package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a SASL listener with ACLs, used by several client libraries and by the brokers themselves, which are not super
 * users.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class SaslIT {
    private static final String PASSWORD = "Odradek's thread; 1=2";

    /** The listener's port without its last digit, which is the node id. */
    private final int portPrefix = Ports.freeTen();

    private final JwtIssuer issuer = new JwtIssuer();

    private final ProcessCluster cluster = startCluster(ClusterSpec.combined("sasl", 3)
            .with(
                    "listeners",
                    "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},SHY://127.0.0.1:%d{node}"
                            .formatted(portPrefix))
            .with("advertised.listeners", "PLAINTEXT://127.0.0.1:{port},SHY://127.0.0.1:%d{node}".formatted(portPrefix))
            .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SHY:SASL_PLAINTEXT")
            .with("inter.broker.listener.name", "SHY")
            .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER")
            .with("sasl.oauthbearer.jwks.endpoint.url", issuer.jwksUrl())
            .with("sasl.oauthbearer.expected.audience", "odradek")
            .with("sasl.oauthbearer.expected.issuer", "https://issuer.test")
            .with("listener.name.shy.scram-sha-512.connections.max.reauth.ms", "4000")
            .with("sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512")
            .with(
                    "listener.name.shy.scram-sha-512.sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"broker\" password=\"b\";")
            .with(
                    "listener.name.shy.plain.sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=\"%s\" user_otto=\"o\";"
                            .formatted(PASSWORD))
            .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("super.users", "User:ANONYMOUS"));

    /** The brokers' SCRAM user must exist before the first broker authenticates. */
    private static ProcessCluster startCluster(ClusterSpec spec) {
        var cluster = ProcessCluster.laidOut(spec, Distribution.underTest());
        cluster.nodes().parallelStream()
                .forEach(node ->
                        node.format(cluster.clusterId(), "--add-scram", "SCRAM-SHA-512=[name=\"broker\",password=b]"));
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        return cluster;
    }

    private static AclBinding allowAcl(String user, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "shy", PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    @BeforeAll
    void addUser() throws Exception {
        for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
            cluster.admin()
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "anna", new ScramCredentialInfo(mechanism, 4096), PASSWORD)))
                    .all()
                    .get();
        }
        cluster.createTopic("shy", 1, 3, Map.of("min.insync.replicas", "3"));
        cluster.admin()
                .createAcls(List.of(allowAcl("anna", AclOperation.ALL)))
                .all()
                .get();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private String bootstrap() {
        return "127.0.0.1:%d1,127.0.0.1:%d2".formatted(portPrefix, portPrefix);
    }

    private Map<String, Object> client(String mechanism, String password) {
        return client("anna", mechanism, password);
    }

    private Map<String, Object> client(String user, String mechanism, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram";
        return Map.of(
                "bootstrap.servers",
                bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "org.apache.kafka.common.security.%sLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(module, user, password));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void clientWithTheRightPasswordWritesAndReads(String mechanism) throws Exception {
        Map<String, Object> settings = client(mechanism, PASSWORD);
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(settings, text, text)) {
            producer.send(new ProducerRecord<>("shy", "by " + mechanism)).get();
        }
        assertTrue(TopicReader.readAll(settings, "shy", 1).getFirst().stream()
                .anyMatch(record -> new String(record.value(), StandardCharsets.UTF_8).equals("by " + mechanism)));
    }

    @Test
    void wrongPasswordGetsApacheKafkasErrorMessage() {
        assertEquals(
                "Authentication failed: Invalid username or password", authenticationError(client("PLAIN", "guess")));
        assertEquals(
                "Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512",
                authenticationError(client("SCRAM-SHA-512", "guess")));
    }

    /** The revocation applies immediately, even to a consumer that only keeps fetching. */
    @Test
    void consumerStopsReadingWhileItsAclIsRevoked() throws Exception {
        var text = new StringSerializer();
        var read = new StringDeserializer();
        Admin admin = cluster.admin();
        AclBinding acl = allowAcl("otto", AclOperation.READ);
        admin.createAcls(List.of(acl)).all().get();
        try (var producer = new KafkaProducer<>(client("PLAIN", PASSWORD), text, text);
                var consumer = new KafkaConsumer<>(client("otto", "PLAIN", "o"), read, read)) {
            var partition = new TopicPartition("shy", 0);
            consumer.assign(List.of(partition));
            long first =
                    producer.send(new ProducerRecord<>("shy", "for otto")).get().offset();
            consumer.seek(partition, first);
            assertEquals("for otto", next(consumer));
            consumer.poll(Duration.ofMillis(100)); // The poll above leaves a fetch waiting for the next record.

            admin.deleteAcls(List.of(acl.toFilter())).all().get();
            producer.send(new ProducerRecord<>("shy", "not for otto")).get();
            assertThrows(TopicAuthorizationException.class, () -> next(consumer));
            assertThrows(TopicAuthorizationException.class, () -> next(consumer));

            admin.createAcls(List.of(acl)).all().get();
            assertEquals("not for otto", next(consumer));
        }
    }

    private static String next(KafkaConsumer<String, String> consumer) {
        long end = System.nanoTime() + 20_000_000_000L;
        while (System.nanoTime() < end) {
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                return record.value();
            }
        }
        throw new AssertionError("no record arrived within 20 s");
    }

    /** The client's token and the inter-broker SASL sessions expire several times during the test. */
    @Test
    void oauthClientKeepsWritingBeyondTheTokenLifetime() throws Exception {
        var settings = new HashMap<>(client("OAUTHBEARER", ""));
        settings.put(
                "sasl.jaas.config", "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;");
        settings.put("sasl.login.callback.handler.class", TokenLogin.class.getName());
        settings.put(TokenLogin.ISSUER, issuer);
        settings.put("retries", 0); // Without retries, a connection closed during re-authentication fails the test.
        settings.put("sasl.login.refresh.min.period.seconds", (short) 0);
        settings.put("sasl.login.refresh.buffer.seconds", (short) 0);
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(settings, text, text)) {
            long end = System.nanoTime() + 9_000_000_000L;
            while (System.nanoTime() < end) {
                producer.send(new ProducerRecord<>("shy", "by token")).get();
                Thread.sleep(20);
            }
            double renewed = producer.metrics().entrySet().stream()
                    .filter(metric -> metric.getKey().name().equals("successful-reauthentication-total"))
                    .mapToDouble(metric -> ((Number) metric.getValue().metricValue()).doubleValue())
                    .sum();
            assertTrue(renewed >= 2, "the client re-authenticated " + renewed + " times");
        }
    }

    private static String authenticationError(Map<String, Object> settings) {
        try (Admin admin = Admin.create(settings)) {
            var failure = assertThrows(
                    ExecutionException.class, () -> admin.listTopics().names().get());
            return String.valueOf(assertInstanceOf(SaslAuthenticationException.class, failure.getCause())
                    .getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void kcatAuthenticates(String mechanism) throws Exception {
        DebianClients.requireKcat();
        String listed = Command.of(
                        DebianClients.KCAT,
                        "-b",
                        bootstrap(),
                        "-X",
                        "security.protocol=SASL_PLAINTEXT",
                        "-X",
                        "sasl.mechanism=" + mechanism,
                        "-X",
                        "sasl.username=anna",
                        "-X",
                        "sasl.password=" + PASSWORD,
                        "-L")
                .run()
                .ok();
        assertTrue(listed.contains("3 brokers:"), listed);
    }

    /** kafka-python sends raw SASL tokens in their own frames, as clients did before SaslAuthenticate. */
    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void kafkaPythonAuthenticates(String mechanism) {
        DebianClients.roundTripInPython(bootstrap(), "shy", """
                {"security_protocol": "SASL_PLAINTEXT", "sasl_mechanism": "%s", "sasl_plain_username": "anna", "sasl_plain_password": "%s"}""".formatted(mechanism, PASSWORD));
    }
}
