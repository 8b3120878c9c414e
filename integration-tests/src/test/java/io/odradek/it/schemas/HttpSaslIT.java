package io.odradek.it.schemas;

import static io.odradek.it.schemas.SecuredNode.DEADLINE;
import static io.odradek.it.schemas.SecuredNode.assertStatus;
import static io.odradek.it.schemas.SecuredNode.awaitStatus;
import static io.odradek.it.schemas.SecuredNode.produce;
import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.Certificates;
import io.odradek.it.JwtIssuer;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Tools;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The schema registry and the REST proxy of a node with SASL_SSL and ACLs. Each test has users of its own. */
@ExtendWith(LogTails.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SideBySide
final class HttpSaslIT {
    private static final String PASSWORD = "pa\"ss\\:${x} wö";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String INT = "{\"schema\":\"\\\"int\\\"\"}";

    private final JwtIssuer issuer = new JwtIssuer();
    private final Certificates certificates;
    private final SSLContext tls;
    private final SecuredNode node;
    private final RestClient registry;
    private final RestClient proxy;
    private final RestClient admin;

    HttpSaslIT(@TempDir Path directory) throws Exception {
        certificates = Certificates.in(directory);
        tls = certificates.clientContext(null);
        node = SecuredNode.start(SecuredNode.spec("http-sasl", "SASL_SSL")
                .with("rest.proxy.listener", "https://127.0.0.1:{port+6}")
                .with("listener.name.rest_proxy.ssl.keystore.location", keystore("proxy"))
                .with("listener.name.rest_proxy.ssl.keystore.password", Certificates.PASSWORD)
                .with("listener.name.users.ssl.keystore.location", keystore("node"))
                .with("listener.name.users.ssl.keystore.password", Certificates.PASSWORD)
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", certificates.caCertificate().toString())
                .with("sasl.enabled.mechanisms", "SCRAM-SHA-512,PLAIN,OAUTHBEARER")
                .with("listener.name.users.plain.sasl.jaas.config", PLAIN + "user_admin=\"a\" user_paul=\"p\";")
                .with("sasl.oauthbearer.jwks.endpoint.url", issuer.jwksUrl())
                .with("sasl.oauthbearer.expected.audience", "odradek")
                .with("sasl.oauthbearer.expected.issuer", "https://issuer.test")
                .with("sasl.oauthbearer.clock.skew.seconds", "0")
                .with("delegation.token.secret.key", "secret"));
        registry = node.schemas().registry(1);
        proxy = node.schemas().proxy(1).tls(tls);
        admin = registry.basic("admin", "a");
    }

    @BeforeAll
    void createTopics() throws Exception {
        for (String topic : List.of(SecuredRoutes.SECRET, "orders", "events")) {
            node.cluster().createTopic(topic, 1, 1, Map.of());
        }
        awaitStatus(200, () -> admin.get("/subjects"));
    }

    @AfterAll
    void stop() throws IOException {
        try (node) {
            String log = Files.readString(node.cluster().node(1).logFile());
            // Every JWT starts with the Base64 form of '{"a'.
            for (String secret : List.of("${x}", Certificates.PASSWORD, "eyJh")) {
                assertFalse(log.contains(secret), secret + " is logged");
            }
        }
    }

    @Test
    void aPortHasAKeystoreOfItsOwnWhosePasswordIsNotDescribed() throws Exception {
        assertEquals(
                "CN=proxy",
                SecuredNode.serverCertificate(proxy, tls)
                        .getSubjectX500Principal()
                        .getName());
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        node.cluster().admin().describeConfigs(List.of(broker)).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .forEach(entry ->
                        assertFalse(String.valueOf(entry.value()).contains(Certificates.PASSWORD), entry.name()));
    }

    @Test
    void everyRouteRefusesAnonymousCallersWrongPasswordsAndUsersWithoutAcls() throws Exception {
        createUser("nobody");
        for (RestClient port : List.of(registry, proxy)) {
            var routes = new SecuredRoutes(
                    port.basic("admin", "a"), admin, node.cluster().clusterId());
            routes.assertAllUnauthenticated(port);
            routes.assertAllUnauthenticated(port.basic("nobody", "wrong"));
            routes.assertAllUnauthenticated(port.bearer(issuer.token("admin", "another audience", DEADLINE)));
            routes.assertAllDenied(port.basic("nobody", PASSWORD));
        }
        node.awaitLog("Failed login: principal=\"User:nobody\" address=127.0.0.1");
        node.awaitLog("Login to odradek-rest-proxy by User:nobody at 127.0.0.1 with SCRAM-SHA-512.");
        node.awaitLog("to User:nobody at 127.0.0.1: no ACL allows Write on topic 'subject:classified'.");
    }

    @Test
    void theAclsOfKafkaAclsShApplyToSubjects() throws Exception {
        RestClient anna = createUser("anna");
        RestClient otto = createUser("otto");
        addAcls("--allow-principal User:anna --producer --topic orders --topic subject:shared");
        node.add(
                new AccessControlEntry("User:otto", "*", ALL, ALLOW),
                new ResourcePattern(TOPIC, "subject::.team:", PatternType.PREFIXED));
        awaitStatus(200, () -> otto.post("/contexts/.team/subjects/any/versions", INT));
        assertStatus(403, otto.post("/subjects/orders-value/versions", INT));

        // The requests of kafkajs, and then those of a serializer that does not register.
        assertStatus(404, anna.get("/config/orders-value"));
        int id = anna.register("orders-value", "AVRO", "\"int\"");
        anna.put("/config/orders-value", "{\"compatibility\":\"BACKWARD\"}").ok();
        anna.post("/subjects/orders-value", INT).ok();
        anna.get("/subjects/orders-value/versions/latest").ok();
        anna.register("shared", "AVRO", "\"long\"");
        assertStatus(403, anna.put("/config/orders-value", "{\"compatibility\":\"NONE\"}"));
        assertStatus(403, anna.delete("/subjects/orders-value"));
        assertEquals("[\"orders-value\",\"shared\"]", anna.get("/subjects").body());
        node.awaitLog("registerSchema by User:anna at 127.0.0.1 on subject 'orders-value': 'registered version 1");

        assertStatus(403, otto.get("/schemas/ids/" + id));
        node.allow("otto", READ, TOPIC, "orders");
        awaitStatus(200, () -> otto.get("/schemas/ids/" + id));
        node.add(new AccessControlEntry("User:otto", "*", READ, DENY), TOPIC, "subject:orders-value");
        awaitStatus(403, () -> otto.get("/schemas/ids/" + id));

        assertStatus(200, produce(proxy.basic("anna", PASSWORD), "orders", "by SCRAM"));
        assertStatus(403, produce(proxy.basic("anna", PASSWORD), "events", "by SCRAM"));
    }

    @Test
    void realSerializersNeedOnlyTheAclsOfTheirTopics() throws Exception {
        SchemaClient.install();
        for (String topic : List.of("kafkajs", "confluent")) {
            node.allow("writer", WRITE, TOPIC, topic);
            node.allow("reader", READ, TOPIC, topic);
        }
        setPassword("writer", "secret");
        setPassword("reader", "secret");
        awaitStatus(200, () -> registry.basic("reader", "secret").get("/"));
        admin.register("item", "AVRO", "{\"type\":\"enum\",\"name\":\"Item\",\"symbols\":[\"SILK\"]}");
        admin.post("/subjects/confluent-value/versions", """
                {"schema": "{\\"type\\":\\"record\\",\\"name\\":\\"R\\",\\"fields\\":[{\\"name\\":\\"item\\",\\"type\\":\\"Item\\"}]}",
                 "references": [{"name": "Item", "subject": "item", "version": 1}]}""").ok();
        SchemaClient.javaScript("topic-acls.js", registry.url(), "secret").ok();
    }

    @Test
    void hostAclsGoByTheConnectionsAddressAndNamesCannotForgeAuditLines() throws Exception {
        RestClient hanna = createUser("hanna").header("X-Forwarded-For", "10.0.0.7");
        node.add(new AccessControlEntry("User:hanna", "10.0.0.7", ALL, ALLOW), TOPIC, "subject:far");
        node.add(new AccessControlEntry("User:hanna", "127.0.0.1", ALL, ALLOW), TOPIC, "subject:near");
        awaitStatus(200, () -> hanna.post("/subjects/near/versions", "{\"schema\":\"\\\"float\\\"\"}"));
        assertStatus(403, hanna.post("/subjects/far/versions", INT));
        assertStatus(403, hanna.delete("/subjects/a%0Aforged'"));
        node.awaitLog("Delete on topic 'subject:a\\u000aforged\\''.");
    }

    @Test
    void aChangedPasswordEndsRequestsStreamsAndConsumerInstances() throws Exception {
        createUser("rita");
        node.allow("rita", READ, GROUP, "ritas");
        node.allow("rita", READ, TOPIC, "events");
        RestClient old = proxy.basic("rita", PASSWORD);
        awaitStatus(200, () -> old.get("/topics/events"));
        old.post("/consumers/ritas", "{\"name\":\"one\"}").ok();
        try (HttpClient http = HttpClient.newBuilder().sslContext(tls).build()) {
            CompletableFuture<?> tail = tail(http, "rita:" + PASSWORD);
            try {
                assertFalse(tail.isDone());
                setPassword("rita", "new");
                Await.until("the tail has ended", DEADLINE, tail::isDone);
            } finally {
                http.shutdownNow();
            }
        }
        assertStatus(401, old.get("/topics"));
        awaitStatus(404, () -> proxy.basic("rita", "new").get("/consumers/ritas/instances/one/subscription"));
    }

    @Test
    void bearerAndDelegationTokensReachTheBrokersUntilTheyExpire() throws Exception {
        node.allow("paul", WRITE, TOPIC, "events");
        awaitStatus(200, () -> produce(proxy.basic("paul", "p"), "events", "by PLAIN"));

        RestClient first = proxy.bearer(issuer.token("paul", "odradek", Duration.ofSeconds(3)));
        // A slow machine may miss this token's lifetime; its expiry is checked either way.
        int status = produce(first, "events", "by the first token").status();
        assertTrue(status == 200 || status == 401, "status " + status);
        RestClient second = proxy.bearer(issuer.token("paul", "odradek", Duration.ofMinutes(5)));
        second.get("/").ok();
        assertStatus(200, produce(second, "events", "by the second token"));
        awaitStatus(401, () -> first.get("/"));
        assertStatus(200, produce(second, "events", "after the first has expired"));
        assertConsumes(second, "after the first has expired");

        try (Admin paul = Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + (node.cluster().node(1).config().kafkaPort() + 7),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificates.caCertificate().toString(),
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"paul\" password=\"p\";"))) {
            DelegationToken token =
                    paul.createDelegationToken().delegationToken().get();
            RestClient holder = proxy.basic(token.tokenInfo().tokenId(), token.hmacAsBase64String());
            awaitStatus(200, () -> produce(holder, "events", "by a delegation token"));
            paul.expireDelegationToken(token.hmac()).expiryTimestamp().get();
            awaitStatus(401, () -> holder.get("/"));
        }
    }

    @Test
    void theRegistryRefusesAUserAboveItsQuotaAndTheBrokersSlowItsRecords() throws Exception {
        RestClient quinn = createUser("quinn");
        node.setQuota("quinn", "producer_byte_rate", 10_000);
        node.setQuota("quinn", "consumer_byte_rate", 100);
        node.allow("quinn", WRITE, TOPIC, "events");
        awaitStatus(429, () -> quinn.get("/openapi.json"));
        assertTrue(quinn.get("/subjects").headers().firstValue("Retry-After").isPresent());
        admin.get("/subjects").ok();

        RestClient busy = createUser("busy");
        node.setQuota("busy", "request_percentage", 0.01);
        awaitStatus(429, () -> busy.get("/subjects"));

        RestClient records = proxy.basic("quinn", PASSWORD);
        awaitStatus(200, () -> produce(records, "events", "first"));
        long start = System.nanoTime();
        assertStatus(200, produce(records, "events", "x".repeat(125_000)));
        assertStatus(200, produce(records, "events", "throttled once, by the broker"));
        assertTrue(System.nanoTime() - start > Duration.ofSeconds(1).toNanos());
    }

    @Test
    void anAddressThatMayNotConnectToKafkaMayNotConnectOverHttp() throws Exception {
        assertTrue(isServed("127.0.0.9"));
        var block = new AlterConfigOp(
                new ConfigEntry("max.connections.per.ip.overrides", "127.0.0.9:0"), AlterConfigOp.OpType.SET);
        node.cluster()
                .admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(block)))
                .all()
                .get();
        Await.until("the address is refused", DEADLINE, () -> !isServed("127.0.0.9"));
        assertTrue(isServed("127.0.0.8"));
    }

    private void assertConsumes(RestClient paul, String record) throws Exception {
        node.allow("paul", READ, TOPIC, "events");
        node.allow("paul", READ, GROUP, "pauls");
        String options = "{\"name\":\"one\",\"format\":\"json\",\"auto.offset.reset\":\"earliest\"}";
        awaitStatus(200, () -> paul.post("/consumers/pauls", options));
        String instance = "/consumers/pauls/instances/one";
        assertStatus(204, paul.post(instance + "/subscription", "{\"topics\":[\"events\"]}"));
        Await.until(
                "the record is consumed",
                DEADLINE,
                () -> paul.get(instance + "/records").ok().toString().contains(record));
        assertStatus(204, paul.delete(instance));
    }

    private boolean isServed(String localAddress) throws IOException {
        int port = URI.create(registry.url()).getPort();
        try (var socket =
                new Socket(InetAddress.ofLiteral("127.0.0.1"), port, InetAddress.ofLiteral(localAddress), 0)) {
            socket.setSoTimeout((int) DEADLINE.toMillis());
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return socket.getInputStream().read() >= 0;
        } catch (SocketException reset) {
            return false;
        }
    }

    /** Opens a tail, and returns a future that completes when it ends. */
    private CompletableFuture<?> tail(HttpClient http, String credentials) throws Exception {
        String basic = Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
        var response = http.send(
                HttpRequest.newBuilder(URI.create(proxy.url() + "/topics/events/tail"))
                        .header("Authorization", "Basic " + basic)
                        .timeout(DEADLINE)
                        .build(),
                HttpResponse.BodyHandlers.ofInputStream());
        assertEquals(200, response.statusCode());
        return CompletableFuture.runAsync(
                () -> {
                    try (var body = response.body()) {
                        body.transferTo(OutputStream.nullOutputStream());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    private String keystore(String name) {
        return certificates.sign(name, "CN=" + name, "-1d", 30).toString();
    }

    private void addAcls(String arguments) {
        Tools.of(node.cluster())
                .command("kafka-acls.sh", ("--add " + arguments).split(" ", -1))
                .run()
                .ok();
    }

    /** Returns its client of the registry. */
    private RestClient createUser(String user) throws Exception {
        setPassword(user, PASSWORD);
        RestClient client = registry.basic(user, PASSWORD);
        awaitStatus(200, () -> client.get("/"));
        return client;
    }

    private void setPassword(String user, String password) throws Exception {
        var credential = new UserScramCredentialUpsertion(
                user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password);
        node.cluster()
                .admin()
                .alterUserScramCredentials(List.of(credential))
                .all()
                .get();
    }
}
