package io.odradek.it.schemas;

import static io.odradek.it.schemas.SecuredNode.assertStatus;
import static io.odradek.it.schemas.SecuredNode.awaitStatus;
import static io.odradek.it.schemas.SecuredNode.produce;
import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.Certificates;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The HTTP ports of a node whose users have certificates. The proxy connects with the node's, a super user's, so only its
 * own checks stand between a caller and the records.
 */
@ExtendWith(LogTails.class)
@SideBySide
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HttpCertificateIT {
    private final Certificates certificates;
    private final SecuredNode node;
    private final SSLContext anonymous;
    private final SSLContext admin;
    private final SSLContext anna;
    private final RestClient registry;
    private final RestClient proxy;

    HttpCertificateIT(@TempDir Path directory) throws Exception {
        certificates = Certificates.in(directory);
        Path adminStore = certificates.sign("admin", "CN=Admin,O=Odradek", "-1d", 30);
        // The proxy's clients, which are Apache's, cannot read this format themselves.
        Path nodeKeystore = certificates.legacyPem(adminStore);
        anonymous = certificates.clientContext(null);
        admin = certificates.clientContext(adminStore);
        anna = certificates.clientContext(certificates.sign("anna", "CN=Anna,O=Odradek", "-1d", 30));
        node = SecuredNode.start(SecuredNode.spec("http-certificates", "SSL")
                .with("schema.registry.listener", "https://127.0.0.1:{port+5}")
                .with("rest.proxy.listener", "https://127.0.0.1:{port+6}")
                .with("listener.name.users.ssl.keystore.type", "PEM")
                .with("listener.name.users.ssl.keystore.location", nodeKeystore.toString())
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", certificates.caCertificate().toString())
                .with("auto.create.topics.enable", "true")
                .with("ssl.client.auth", "requested")
                .with("ssl.principal.mapping.rules", "RULE:CN=([^,]+),O=Odradek/$1/L"));
        registry = node.schemas().registry(1);
        proxy = node.schemas().proxy(1);
    }

    @BeforeAll
    void createTopics() throws Exception {
        node.cluster().createTopic(SecuredRoutes.SECRET, 1, 1, Map.of());
        node.cluster().createTopic("annas", 1, 1, Map.of());
        RestClient administrator = registry.tls(admin);
        awaitStatus(200, () -> administrator.get("/subjects"));
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void aCertificateHasOnlyThePermissionsAndQuotasOfItsMappedPrincipal() throws Exception {
        for (RestClient port : List.of(registry, proxy)) {
            var routes = new SecuredRoutes(
                    port.tls(admin), registry.tls(admin), node.cluster().clusterId());
            routes.assertAllUnauthenticated(port.tls(anonymous));
            routes.assertAllUnauthenticated(port.tls(admin).basic("anna", "guess"));
            routes.assertAllDenied(port.tls(anna));
        }
        node.awaitLog("Login to odradek-schema-registry by User:anna at 127.0.0.1 with SSL.");

        RestClient client = proxy.tls(anna);
        assertStatus(200, produce(proxy.tls(admin), SecuredRoutes.SECRET, "hidden"));
        node.allow("anna", ALL, GROUP, "annas");
        node.allow("anna", ALL, TOPIC, "annas");
        awaitStatus(200, () -> produce(client, "annas", "mine"));
        assertPatternsAndAssignmentsStayWithinTheAcls(client);
        assertCreatingATopicNeedsItsOwnAcl(client);

        node.setQuota("anna", "producer_byte_rate", 100);
        awaitStatus(429, () -> produce(client, "annas", "x".repeat(5_000)));
        assertStatus(200, produce(proxy.tls(admin), "annas", "not throttled"));
    }

    private void assertCreatingATopicNeedsItsOwnAcl(RestClient client) throws Exception {
        node.allow("anna", WRITE, TOPIC, "missing");
        awaitStatus(404, () -> produce(client, "missing", "refused"));
        assertFalse(node.cluster().admin().listTopics().names().get().contains("missing"));
        node.allow("anna", CREATE, TOPIC, "missing");
        awaitStatus(200, () -> produce(client, "missing", "created"));
    }

    private static void assertPatternsAndAssignmentsStayWithinTheAcls(RestClient client) {
        String instance = "/consumers/annas/instances/one";
        String secret = "{\"topic\":\"" + SecuredRoutes.SECRET + "\",\"partition\":0,\"offset\":0}";
        client.post("/consumers/annas", "{\"name\":\"one\",\"format\":\"json\",\"auto.offset.reset\":\"earliest\"}")
                .ok();
        assertStatus(403, client.post(instance + "/subscription", "{\"topics\":[\"" + SecuredRoutes.SECRET + "\"]}"));
        assertStatus(403, client.post(instance + "/assignments", "{\"partitions\":[" + secret + "]}"));
        assertStatus(403, client.post(instance + "/offsets", "{\"offsets\":[" + secret + "]}"));
        assertStatus(204, client.post(instance + "/subscription", "{\"topic_pattern\":\".*\"}"));
        Await.until("the pattern's record arrives", SecuredNode.DEADLINE, () -> {
            String records = client.get(instance + "/records").body();
            assertFalse(records.contains("hidden"), records);
            return records.contains("mine");
        });
        assertEquals(
                "{\"topics\":[\"annas\"]}",
                client.get(instance + "/subscription").body());
        assertStatus(204, client.delete(instance));
    }

    @Test
    void thePortsFollowTheListenersRotatedKeystore() throws Exception {
        Certificate before = SecuredNode.serverCertificate(registry, anonymous);
        Path renewed = certificates.pem(certificates.sign("renewed", "CN=Admin,O=Odradek", "-1d", 60));
        var change = new AlterConfigOp(
                new ConfigEntry("listener.name.users.ssl.keystore.location", renewed.toString()),
                AlterConfigOp.OpType.SET);
        node.cluster()
                .admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(change)))
                .all()
                .get();
        node.awaitLog("Reloaded the TLS keystore");
        assertNotEquals(before, SecuredNode.serverCertificate(registry, anonymous));
        assertTrue(proxy.tls(admin).get("/topics").body().contains("annas"));
    }
}
