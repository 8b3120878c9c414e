package io.odradek.broker.app.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Status;
import io.odradek.broker.app.SecuredCluster;
import io.odradek.broker.app.TestNode;
import io.odradek.broker.control.ControllerConnector;
import io.odradek.broker.sasl.PlainLogin;
import io.odradek.broker.sasl.ScramLogin;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.ScramHash;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.io.NioDisk;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which peers a controller listener admits, with TLS and with SASL. */
final class ControllerListenerTest {
    private static final String SSL = SecuredCluster.MAP + "CONTROLLER:SSL";
    private static final String AUTHORIZER =
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private final Path directory;

    ControllerListenerTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private static String keystore(String name) {
        return "ssl.keystore.location=" + SecuredCluster.pem(name);
    }

    private static void assertOutcome(Status.Code code, String text, SecuredCluster.Stream stream) throws Exception {
        Status status = stream.outcome();
        assertEquals(code, status.getCode(), status::toString);
        assertTrue(status.toString().contains(text), status::toString);
    }

    private static void assertAdmitted(SecuredCluster.Stream stream) throws Exception {
        assertOutcome(Status.Code.OK, "", stream);
    }

    private static void assertClosed(SecuredCluster.Stream stream) throws Exception {
        assertOutcome(Status.Code.UNAVAILABLE, "", stream);
    }

    @Test
    void requestedClientAuthAdmitsOnlyTrustedCertificates() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(1, SSL, keystore("host-1"), "listener.name.controller.ssl.client.auth=requested");
            cluster.awaitReady();
            assertClosed(cluster.follow(InsecureChannelCredentials.create(), 2));
            assertClosed(cluster.follow(SecuredCluster.tls(null), 2));
            assertClosed(cluster.follow(SecuredCluster.tls("host-1-self-signed"), 2));
            assertAdmitted(cluster.follow(SecuredCluster.tls("host-2"), 2));
        }
    }

    @Test
    void aCertificateThatIsNotTheNodePrincipalStopsOnlyANodeThatHasPeers() throws Exception {
        String[] settings = {
            SSL + ",NODES:SSL",
            "listeners={listeners},NODES://127.0.0.1:0",
            "inter.broker.listener.name=NODES",
            "ssl.client.auth=required",
            "node.principal=User:CN=host-{id}",
            keystore("host-1"),
            "listener.name.nodes." + keystore("host-2")
        };
        try (var cluster = new SecuredCluster(directory, 2)) {
            var refusal = assertThrows(ConfigException.class, () -> cluster.start(1, settings));
            assertTrue(
                    String.valueOf(refusal.getMessage()).contains("certificate has another principal"),
                    refusal::toString);
        }
        try (var alone = new SecuredCluster(directory.resolve("alone"), 1)) {
            alone.start(1, settings);
            alone.awaitReady();
        }
    }

    @Test
    void theMigrationKeyAdmitsPlaintextBesideTls() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(1, SSL, keystore("host-1"), "controller.listener.allow.plaintext=true");
            cluster.awaitReady();
            assertAdmitted(cluster.follow(InsecureChannelCredentials.create(), 2));
        }
    }

    @Test
    void anAclAdmitsAnotherHostsCertificateUntilItIsDeleted() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(
                    1,
                    SSL,
                    keystore("host-1"),
                    AUTHORIZER,
                    "super.users=User:ANONYMOUS",
                    "listener.name.controller.ssl.client.auth=required");
            cluster.awaitReady();
            assertOutcome(
                    Status.Code.FAILED_PRECONDITION,
                    "'CN=host-2' is not a node identity",
                    cluster.follow(SecuredCluster.tls("host-2"), 2));
            var acl = new AclBinding(
                    new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                    new AccessControlEntry(
                            "User:CN=host-2", "*", AclOperation.CLUSTER_ACTION, AclPermissionType.ALLOW));
            try (Admin admin = Admin.create(cluster.client(1))) {
                admin.createAcls(List.of(acl)).all().get();
                SecuredCluster.Stream stream = cluster.follow(SecuredCluster.tls("host-2"), 2);
                assertAdmitted(stream);
                admin.deleteAcls(List.of(acl.toFilter())).all().get();
                assertEquals(
                        Status.Code.UNAVAILABLE,
                        stream.end().get(10, TimeUnit.SECONDS).getCode());
            }
        }
    }

    @Test
    void perHostCertificatesForOtherNamesReplicateWithoutEndpointIdentification() throws Exception {
        try (var cluster = new SecuredCluster(directory, 2)) {
            for (int id = 1; id <= 2; id++) {
                cluster.start(
                        id,
                        SSL + ",NODES:SSL",
                        "listeners={listeners},NODES://127.0.0.1:0",
                        "inter.broker.listener.name=NODES",
                        keystore(id == 1 ? "host-1-elsewhere" : "host-2"),
                        "ssl.endpoint.identification.algorithm=");
            }
            cluster.awaitReady();
            try (Admin admin = Admin.create(cluster.client(1));
                    var producer =
                            new KafkaProducer<>(cluster.client(1), new StringSerializer(), new StringSerializer())) {
                admin.createTopics(List.of(new NewTopic("both", Map.of(0, List.of(1, 2)))
                                .configs(Map.of("min.insync.replicas", "2"))))
                        .all()
                        .get();
                assertEquals(
                        0,
                        producer.send(new ProducerRecord<>("both", "x"))
                                .get(20, TimeUnit.SECONDS)
                                .offset());
            }
        }
    }

    @Test
    void aBrokerDoesNotJoinAControllerWhoseCertificateIsForAnotherHost() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(1, SSL, keystore("host-1-elsewhere"), "ssl.endpoint.identification.algorithm=");
            cluster.awaitReady();
            Map<String, String> settings = TestNode.properties(directory, cluster.controllerPort());
            settings.putAll(Map.of(
                    "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL",
                    "ssl.keystore.type", "PEM",
                    "ssl.keystore.location", SecuredCluster.pem("host-2").toString(),
                    "ssl.truststore.type", "PEM",
                    "ssl.truststore.location", SecuredCluster.pem("ca").toString()));
            BrokerConfig config = BrokerConfig.of(settings);
            try (NodeTls verifying = NodeTls.open(config, NodeTopology.of(config), new NioDisk())) {
                assertOutcome(
                        Status.Code.UNAVAILABLE,
                        "TLS handshake failed",
                        cluster.follow(
                                verifying.controllers().channelCredentials().get(), 2));
            }
        }
    }

    private static ChannelCredentials plain(String user, String password) {
        return ControllerConnector.credentials(null, new PlainLogin(user, password));
    }

    @Test
    void plainLoginsAreCheckedBoundToNodesAndRenewedInPlace() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            for (int id = 1; id <= 2; id++) {
                cluster.start(
                        id,
                        SecuredCluster.MAP + "CONTROLLER:SASL_PLAINTEXT",
                        "sasl.mechanism.controller.protocol=PLAIN",
                        "listener.name.controller.sasl.enabled.mechanisms=PLAIN",
                        "listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"node-%d\" password=\"p%d\" user_node-1=\"p1\" user_node-2=\"p2\" user_anna=\"a\";"
                                .formatted(id, id),
                        "connections.max.reauth.ms=3000",
                        "node.principal=User:node-{id}");
            }
            cluster.awaitReady();
            SecuredCluster.Stream renewed = cluster.follow(plain("node-2", "p2"), 2);
            assertAdmitted(renewed);
            long admittedNanos = System.nanoTime();
            try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), cluster.controllerPort())) {
                silent.setSoTimeout(20_000);
                silent.getOutputStream().write("\1\0\0\0\5PLAIN\2\0\0\0\7\0anna\0a".getBytes(UTF_8));
                assertClosed(cluster.follow(InsecureChannelCredentials.create(), 2));
                assertOutcome(
                        Status.Code.UNAUTHENTICATED,
                        "Invalid username or password",
                        cluster.follow(plain("node-2", "p1"), 2));
                assertOutcome(
                        Status.Code.FAILED_PRECONDITION,
                        "'anna' is not a node identity",
                        cluster.follow(plain("anna", "a"), 2));
                assertOutcome(
                        Status.Code.FAILED_PRECONDITION,
                        "not that of node 2",
                        cluster.follow(plain("node-1", "p1"), 2));
                var scram = new ScramLogin(ScramHash.ofMechanism("SCRAM-SHA-256"), "node-2", "p2", new SecureRandom());
                assertOutcome(
                        Status.Code.UNAUTHENTICATED,
                        "the controller listener enables [PLAIN]",
                        cluster.follow(ControllerConnector.credentials(null, scram), 2));
                // It does not re-authenticate, so its connection ends with its session.
                assertEquals(4, silent.getInputStream().readAllBytes()[0]);
            }
            assertTrue(System.nanoTime() - admittedNanos >= TimeUnit.MILLISECONDS.toNanos(2900));
            assertFalse(
                    renewed.end().isDone(), () -> String.valueOf(renewed.end().join()));
        }
    }

    @Test
    void aQuorumFormsAndFailsOverWithScramOverTls() throws Exception {
        ScramCredential credential = new ScramLogin(
                        ScramHash.ofMechanism("SCRAM-SHA-512"), "node", "secret", new SecureRandom())
                .credential()
                .orElseThrow();
        var users = new InitialUsers(List.of(new InitialUsers.User(
                "SCRAM-SHA-512",
                credential.iterations(),
                base64(credential.salt()),
                base64(credential.storedKey()),
                base64(credential.serverKey()),
                "node")));
        try (var cluster = new SecuredCluster(directory, 3)) {
            for (int id = 1; id <= 4; id++) {
                users.write(new NioDisk(), cluster.formatted(id));
                cluster.start(
                        id,
                        SecuredCluster.MAP + "CONTROLLER:SASL_SSL",
                        // The broker-only node needs no keystore: the unprefixed key does not apply to SASL_SSL.
                        id == 4 ? "ssl.keystore.location=" : keystore("host-1"),
                        "ssl.client.auth=required",
                        "sasl.mechanism.controller.protocol=SCRAM-SHA-512",
                        "sasl.enabled.mechanisms=SCRAM-SHA-512",
                        "listener.name.controller.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"node\" password=\"secret\";");
            }
            cluster.awaitReady();
            assertClosed(cluster.follow(SecuredCluster.tls("host-1"), 2));
            try (Admin admin = Admin.create(cluster.client(4))) {
                int leader = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
                cluster.stop(leader);
                admin.createTopics(List.of(new NewTopic("after", 1, (short) 1)))
                        .all()
                        .get();
                assertNotEquals(
                        leader,
                        admin.describeMetadataQuorum().quorumInfo().get().leaderId());
            }
        }
    }

    private static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    @Test
    void anAddressWithALimitOfZeroCannotReachAPlaintextController() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(1, "max.connections.per.ip.overrides=127.0.0.2:0");
            cluster.awaitReady();
            assertAdmitted(cluster.follow(InsecureChannelCredentials.create(), 2));
            try (Socket denied = new Socket(
                    InetAddress.getLoopbackAddress(),
                    cluster.controllerPort(),
                    InetAddress.ofLiteral("127.0.0.2"),
                    0)) {
                denied.setSoTimeout(10_000);
                assertEquals(-1, denied.getInputStream().read());
            }
        }
    }
}
