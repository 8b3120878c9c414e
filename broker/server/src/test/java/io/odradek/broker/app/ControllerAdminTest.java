package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Eventually;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.DescribeClusterRequest;
import io.odradek.wire.message.DescribeClusterResponse;
import io.odradek.wire.message.DescribeQuorumRequest;
import io.odradek.wire.message.DescribeQuorumResponse;
import io.odradek.wire.message.MetadataRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Apache Kafka's admin client, and raw Kafka requests, at the controller listener (KIP-919). */
final class ControllerAdminTest {
    private static final String AUTHORIZER =
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final ConfigResource DEFAULTS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final DescribeClusterRequest DESCRIBE_CONTROLLERS =
            DescribeClusterRequest.builder().endpointType((byte) 2).build();

    private final Path directory;
    private final List<Admin> clients = new ArrayList<>();

    ControllerAdminTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void closeClients() {
        clients.forEach(client -> client.close(Duration.ZERO));
    }

    private Admin admin(int port, Map<String, Object> security) {
        Map<String, Object> settings = new HashMap<>(security);
        settings.putAll(Map.of(
                "bootstrap.controllers",
                "127.0.0.1:" + port,
                "default.api.timeout.ms",
                20_000,
                "request.timeout.ms",
                10_000));
        clients.add(Admin.create(settings));
        return clients.getLast();
    }

    private static Map<String, Object> tls(String protocol) {
        return new HashMap<>(Map.of(
                "security.protocol",
                protocol,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                SecuredCluster.pem("ca").toString()));
    }

    private static Map<String, Object> certificate(String keystore) {
        Map<String, Object> settings = tls("SSL");
        settings.putAll(Map.of(
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                SecuredCluster.pem(keystore).toString()));
        return settings;
    }

    private static Map<String, Object> login(String user, String password) {
        Map<String, Object> settings = tls("SASL_SSL");
        settings.put("sasl.mechanism", "PLAIN");
        settings.put("sasl.jaas.config", PLAIN + " username=\"%s\" password=\"%s\";".formatted(user, password));
        return settings;
    }

    private static AclBinding clusterAcl(String principal, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    private static KafkaFuture<Void> set(Admin admin, ConfigResource resource, String key, String value) {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        return admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all();
    }

    private static <T extends Exception> T assertFails(Class<T> type, KafkaFuture<?> result) {
        return assertInstanceOf(
                type, assertThrows(ExecutionException.class, result::get).getCause());
    }

    private static int leader(Admin admin) throws Exception {
        return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
    }

    private static ErrorCode createTopic(int port, String name) throws IOException {
        var topic = CreateTopicsRequest.CreatableTopic.builder()
                .name(name)
                .numPartitions(1)
                .replicationFactor((short) 1)
                .build();
        try (RawKafkaClient client = new RawKafkaClient(port)) {
            return ErrorCode.forCode(
                    client.call(new CreateTopicsRequest(List.of(topic), 5_000, false), 7, CreateTopicsResponse.class)
                            .topics()
                            .getFirst()
                            .errorCode());
        }
    }

    @Test
    void standbysRedirectAndTheClientFollowsAFailover() throws Exception {
        try (var cluster = new SecuredCluster(directory, 3)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(
                        id,
                        "process.roles=controller",
                        "listeners=CONTROLLER://127.0.0.1:" + cluster.controllerPort(id));
            }
            Eventually.await("a controller is active", () -> {
                try (RawKafkaClient client = new RawKafkaClient(cluster.controllerPort())) {
                    return client.call(DESCRIBE_CONTROLLERS, 1, DescribeClusterResponse.class)
                                    .controllerId()
                            > 0;
                }
            });
            Admin admin = admin(cluster.controllerPort(), Map.of());
            int first = leader(admin);
            int standby = first % 3 + 1;
            assertEquals(3, admin.describeCluster().nodes().get().size());
            try (RawKafkaClient client = new RawKafkaClient(cluster.controllerPort(standby))) {
                assertEquals(
                        ErrorCode.NOT_CONTROLLER.code(),
                        client.call(new DescribeQuorumRequest(List.of()), 2, DescribeQuorumResponse.class)
                                .errorCode());
            }
            assertEquals(ErrorCode.NOT_CONTROLLER, createTopic(cluster.controllerPort(standby), "wool"));

            // A voter that is still blank does not vote.
            Eventually.await("every voter has the log", () -> {
                var quorum = admin.describeMetadataQuorum().quorumInfo().get();
                return quorum.voters().stream()
                        .allMatch(voter -> voter.logEndOffset() >= Math.max(1, quorum.highWatermark()));
            });
            cluster.stop(first);
            set(admin, DEFAULTS, "max.connections", "999").get();
            int second = leader(admin);
            assertNotEquals(first, second);
            assertEquals(
                    List.of("999"),
                    admin.describeConfigs(List.of(DEFAULTS)).all().get().values().stream()
                            .map(config -> config.get("max.connections").value())
                            .toList());

            // Without a quorum, a controller still describes itself.
            cluster.stop(second);
            int last = 6 - first - second;
            var own = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, String.valueOf(last));
            assertEquals(
                    1,
                    admin(cluster.controllerPort(last), Map.of())
                            .describeConfigs(List.of(own))
                            .all()
                            .get()
                            .size());
        }
    }

    @Test
    void onAPlaintextListenerAclsAndLimitsApply() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(
                    1,
                    AUTHORIZER,
                    "super.users=User:admin",
                    "allow.everyone.if.no.acl.found=true",
                    "socket.request.max.bytes=200000");
            cluster.awaitReady();
            int port = cluster.controllerPort();
            try (RawKafkaClient client = new RawKafkaClient(port)) {
                // Pipelined, and larger in all than the budget, which each request must therefore give back.
                var large = ApiVersionsRequest.builder()
                        .clientSoftwareName("a")
                        .clientSoftwareVersion("1")
                        .build();
                byte[] frame = client.frame(large, 3);
                client.raw(padded(frame, 150_000));
                client.send(DESCRIBE_CONTROLLERS, 2);
                List<Short> keys = ((ApiVersionsResponse) client.receive())
                        .apiKeys().stream()
                                .map(ApiVersionsResponse.ApiVersion::apiKey)
                                .toList();
                assertTrue(keys.contains(ApiKey.ELECT_LEADERS.id()) && !keys.contains(ApiKey.METADATA.id()));
                assertEquals(1, ((DescribeClusterResponse) client.receive()).controllerId());
                for (int i = 0; i < 120; i++) {
                    client.raw(padded(client.frame(large, 3), 150_000));
                    assertInstanceOf(ApiVersionsResponse.class, client.receive());
                }
                client.raw(ByteBuffer.allocate(4).putInt(200_001).array());
                assertTrue(client.isClosedByPeer());
            }
            try (RawKafkaClient client = new RawKafkaClient(port)) {
                client.send(MetadataRequest.builder().build(), 12);
                assertTrue(client.isClosedByPeer());
            }
            assertEquals(ErrorCode.NONE, createTopic(port, "wool"));

            Admin admin = admin(port, Map.of());
            var denyTopics = new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
                    new AccessControlEntry("User:*", "*", AclOperation.CREATE, AclPermissionType.DENY));
            admin.createAcls(List.of(denyTopics, clusterAcl("User:ANONYMOUS", AclOperation.DESCRIBE)))
                    .all()
                    .get();
            assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED, createTopic(port, "silk"));
            assertFails(
                    ClusterAuthorizationException.class,
                    admin(port, Map.of()).describeCluster().nodes());
        }
    }

    /** Bytes after a request's body are ignored. */
    private static byte[] padded(byte[] frame, int length) {
        return ByteBuffer.allocate(4 + length).put(frame).putInt(0, length).array();
    }

    @Test
    void withoutAnAuthorizerATrustedCertificateIsNotEnough() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(
                    1,
                    SecuredCluster.MAP + "CONTROLLER:SSL",
                    "ssl.keystore.location=" + SecuredCluster.pem("host-1"),
                    "ssl.principal.mapping.rules=RULE:^CN=host-1$/node-1/,DEFAULT",
                    "node.principal=User:node-{id}");
            cluster.awaitReady();
            int port = cluster.controllerPort();
            assertEquals(1, leader(admin(port, certificate("host-1"))));
            String refusal = assertFails(
                            ClusterAuthorizationException.class,
                            set(admin(port, certificate("host-2")), DEFAULTS, "max.connections", "1"))
                    .getMessage();
            assertTrue(String.valueOf(refusal).contains("'User:CN=host-2' is neither a node nor an admin"), refusal);
            assertFails(
                    SslAuthenticationException.class,
                    admin(port, certificate("host-1-self-signed"))
                            .describeCluster()
                            .nodes());
            try (RawKafkaClient client = new RawKafkaClient(port)) {
                assertThrows(
                        IOException.class, () -> client.call(DESCRIBE_CONTROLLERS, 2, DescribeClusterResponse.class));
            }
        }
    }

    private static String[] saslSettings(String protocol) {
        return new String[] {
            SecuredCluster.MAP + "CONTROLLER:" + protocol,
            "ssl.keystore.location=" + SecuredCluster.pem("host-1"),
            "sasl.mechanism.controller.protocol=PLAIN",
            "listener.name.controller.sasl.enabled.mechanisms=PLAIN",
            "listener.name.controller.plain.sasl.jaas.config=" + PLAIN
                    + " username=\"node-1\" password=\"n\" user_node-1=\"n\" user_admin=\"s\" user_anna=\"a\";",
            "node.principal=User:node-{id}",
            "connections.max.reauth.ms=1000",
            AUTHORIZER,
            "allow.everyone.if.no.acl.found=true",
            "super.users=User:admin"
        };
    }

    @Test
    void aSaslUserNeedsAnAlterAclAndGetsOnlyWhatAclsAllow() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(1, saslSettings("SASL_SSL"));
            cluster.awaitReady();
            int port = cluster.controllerPort();
            assertFails(
                    SaslAuthenticationException.class,
                    admin(port, login("admin", "a")).describeCluster().nodes());
            // allow.everyone.if.no.acl.found does not admit her.
            assertFails(
                    ClusterAuthorizationException.class,
                    admin(port, login("anna", "a")).describeCluster().nodes());

            Admin admin = admin(port, login("admin", "s"));
            AclBinding alter = clusterAcl("User:anna", AclOperation.ALTER);
            admin.createAcls(List.of(alter)).all().get();
            Admin anna = admin(port, login("anna", "a"));
            // Longer than a SASL session, so the client re-authenticates.
            long endNanos = System.nanoTime() + Duration.ofMillis(1_300).toNanos();
            Eventually.await("a second session", () -> {
                assertEquals(
                        List.of(alter),
                        List.copyOf(
                                anna.describeAcls(AclBindingFilter.ANY).values().get()));
                return System.nanoTime() > endNanos;
            });
            assertFails(ClusterAuthorizationException.class, set(anna, DEFAULTS, "max.connections", "1"));
            var loggers = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");
            assertFails(ClusterAuthorizationException.class, set(anna, loggers, "root", "TRACE"));

            admin.deleteAcls(List.of(alter.toFilter())).all().get();
            assertFails(
                    ClusterAuthorizationException.class,
                    anna.describeAcls(AclBindingFilter.ANY).values());
        }
    }

    @Test
    void beforeTheSaslLoginOnlyApiVersionsIsServed() throws Exception {
        try (var cluster = new SecuredCluster(directory, 1)) {
            cluster.start(1, saslSettings("SASL_PLAINTEXT"));
            cluster.awaitReady();
            try (RawKafkaClient client = new RawKafkaClient(cluster.controllerPort())) {
                assertEquals(
                        0,
                        client.call(ApiVersionsRequest.builder().build(), 0, ApiVersionsResponse.class)
                                .errorCode());
                client.send(DESCRIBE_CONTROLLERS, 2);
                assertTrue(client.isClosedByPeer());
            }
            try (RawKafkaClient client = new RawKafkaClient(cluster.controllerPort())) {
                client.raw(ByteBuffer.allocate(4).putInt(1 << 20).array());
                assertTrue(client.isClosedByPeer());
            }
        }
    }
}
