package io.odradek.testkit.node;

import static io.odradek.testkit.node.HostedCluster.assertConsumes;
import static io.odradek.testkit.node.HostedCluster.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class ClusterSecurityTest {
    private static final String AUTHORIZER =
            "config.authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String PASSWORD = "a \"quoted\\\" pass; wörd";

    private static void assertRejected(Class<? extends Exception> type, Map<String, Object> config) {
        Map<String, Object> plain = new HashMap<>(config);
        plain.put("enable.idempotence", "false");
        assertInstanceOf(
                type,
                assertThrows(ExecutionException.class, () -> send(plain, "t", "rejected"))
                        .getCause());
    }

    @Test
    void usersAuthenticateWithEveryMechanismAndNeedAcls() throws Exception {
        try (var cluster = new HostedCluster(
                "brokers=2",
                "sasl= scram_sha_512",
                "tls=true",
                "user.0.name=root",
                "user.0.password=" + PASSWORD,
                "user.1.name=anna@example.com",
                "user.1.password=anna-secret",
                AUTHORIZER,
                "log.level=debug",
                "topic.0.name=t")) {
            Map<String, Object> root = cluster.clientConfig();
            assertEquals("SASL_SSL", root.get("security.protocol"));
            String jaas = String.valueOf(root.get("sasl.jaas.config"));
            send(root, "t", "512");
            send(cluster.clientConfig("sasl.mechanism=SCRAM-SHA-256"), "t", "256");
            send(
                    cluster.clientConfig(
                            "sasl.mechanism=PLAIN", "sasl.jaas.config=" + jaas.replace("scram.Scram", "plain.Plain")),
                    "t",
                    "plain");
            assertRejected(
                    SaslAuthenticationException.class,
                    cluster.clientConfig("sasl.jaas.config=" + jaas.replace("quoted", "wrong")));

            Map<String, Object> anna = new HashMap<>(cluster.call("client-config", "user=anna@example.com"));
            assertRejected(TopicAuthorizationException.class, anna);
            try (Admin admin = Admin.create(root)) {
                var topic = new ResourcePattern(ResourceType.TOPIC, "t", PatternType.LITERAL);
                var write = new AccessControlEntry(
                        "User:anna@example.com", "*", AclOperation.WRITE, AclPermissionType.ALLOW);
                admin.createAcls(List.of(new AclBinding(topic, write))).all().get();
            }
            send(anna, "t", "anna");

            // Replication and the kit's own commands need no ACL.
            int follower = 3 - cluster.broker("leader", "topic=t", "partition=0");
            cluster.call("restart-broker", "broker=" + follower);
            cluster.call("move-leader", "topic=t", "partition=0", "broker=" + follower);
            assertConsumes(root, "g", "t", "512", "256", "plain", "anna");
            assertTrue(cluster.log.stream()
                    .noneMatch(line ->
                            line.contains("quoted") || line.contains("anna-secret") || line.contains("PRIVATE")));
        }
    }

    @Test
    void clientCertificateIsRequiredAndIdentifiesASuperUser() throws Exception {
        try (var cluster = new HostedCluster("tls.client.auth=true", AUTHORIZER, "topic.0.name=t")) {
            Map<String, Object> config = cluster.clientConfig();
            send(config, "t", "signed");
            assertConsumes(config, "g", "t", "signed");

            config.keySet().removeIf(key -> key.startsWith("ssl.keystore."));
            assertRejected(SslAuthenticationException.class, config);
        }
    }

    @Test
    void saslWithoutUsersHasAnAdministrator() throws Exception {
        try (var cluster = new HostedCluster("sasl=plain", "topic.0.name=t")) {
            assertEquals("SASL_PLAINTEXT", cluster.clientConfig().get("security.protocol"));
            send(cluster.clientConfig(), "t", "admin");
            assertEquals(cluster.call("client-config"), cluster.call("client-config", "user=admin"));
        }
    }
}
