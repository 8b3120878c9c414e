package io.odradek.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;

final class SchemaRegistryIT {
    private static final String SCHEMA = "{\"schema\":\"\\\"string\\\"\"}";
    private static final String RECORDS = "{\"records\":[{\"value\":\"tea\"}]}";
    private static final String JSON = "application/json";
    private static final String V2_JSON = "application/vnd.kafka.json.v2+json";

    @Test
    @OdradekTest(brokers = 2, topics = "orders", schemaRegistry = true)
    void theRegistryAndTheProxyFollowTheFaultsOfTheirBroker(OdradekCluster cluster) throws Exception {
        Broker first = cluster.broker(1);
        Broker second = cluster.broker(2);
        assertEquals(
                first.schemaRegistryUrl() + "," + second.schemaRegistryUrl(),
                cluster.clientConfig().get("schema.registry.url"));
        try (var http = HttpClient.newHttpClient()) {
            assertOk(http, post(first.schemaRegistryUrl() + "/subjects/a/versions", JSON, SCHEMA), "\"id\":1");
            assertOk(http, post(cluster.restProxyUrl() + "/topics/orders", V2_JSON, RECORDS), "\"offset\":0");
            assertEquals(List.of("\"tea\""), KitClients.readAll(cluster.clientConfig(), "orders"));

            first.kill();
            assertThrows(IOException.class, () -> send(http, get(first.schemaRegistryUrl() + "/subjects")));
            assertOk(http, get(second.schemaRegistryUrl() + "/subjects"), "[\"a\"]");
            first.start();
            assertOk(http, get(first.schemaRegistryUrl() + "/schemas/ids/1"), "string");

            cluster.partitionNetwork(List.of(1), OdradekCluster.Peer.CLIENTS);
            assertHeld(http, first);
            cluster.healNetwork();
            second.pause();
            assertHeld(http, second);
            second.resume();
            assertOk(http, get(second.schemaRegistryUrl() + "/schemas/ids/1"), "string");
        }
    }

    private static void assertHeld(HttpClient http, Broker broker) {
        var request = get(broker.schemaRegistryUrl() + "/schemas/types").timeout(Duration.ofMillis(300));
        assertThrows(HttpTimeoutException.class, () -> send(http, request));
    }

    @Test
    void aSecuredClusterRequiresTheCredentialsOfItsClientConfig() throws Exception {
        var builder = OdradekCluster.builder().topic("orders", 1).sasl("SCRAM-SHA-256");
        try (var cluster = builder.tls().schemaRegistry().start()) {
            Map<String, Object> config = cluster.clientConfig();
            byte[] user = String.valueOf(config.get("basic.auth.user.info")).getBytes(UTF_8);
            String basic = "Basic " + Base64.getEncoder().encodeToString(user);
            try (var http = HttpClient.newBuilder().sslContext(tls(config)).build()) {
                var register = post(cluster.schemaRegistryUrl() + "/subjects/a/versions", JSON, SCHEMA);
                var produce = post(cluster.restProxyUrl() + "/topics/orders", V2_JSON, RECORDS);
                assertEquals(401, send(http, register).statusCode());
                assertEquals(401, send(http, produce).statusCode());
                assertOk(http, register.header("Authorization", basic), "\"id\":1");
                assertOk(http, produce.header("Authorization", basic), "\"offset\":0");
            }
        }
    }

    @Test
    void theClientCertificateWorksAtTheProxyOfAClusterWithAcls() throws Exception {
        var builder = OdradekCluster.builder()
                .topic("orders", 1)
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        try (var cluster = builder.mutualTls().schemaRegistry().start();
                var http = HttpClient.newBuilder()
                        .sslContext(tls(cluster.clientConfig()))
                        .build()) {
            assertOk(http, post(cluster.schemaRegistryUrl() + "/subjects/a/versions", JSON, SCHEMA), "\"id\":1");
            assertOk(http, post(cluster.restProxyUrl() + "/topics/orders", V2_JSON, RECORDS), "\"offset\":0");
        }
    }

    @Test
    void withoutTheOptionThereIsNoUrlButTopicsAreStillValidated() {
        Map<String, String> validated = Map.of("confluent.value.schema.validation", "true");
        try (var cluster =
                OdradekCluster.builder().topic("orders", 1, 1, validated).start()) {
            String message = String.valueOf(assertThrows(IllegalStateException.class, cluster::schemaRegistryUrl)
                    .getMessage());
            assertTrue(message.contains("schemaRegistry()"), message);
            var refusal = assertThrows(
                    ExecutionException.class, () -> KitClients.send(cluster.clientConfig(), "orders", "no schema"));
            assertInstanceOf(InvalidRecordException.class, refusal.getCause());
        }
    }

    @Test
    void settingsThatTheKitCannotHonourAreRefused() {
        Map.of("schema.registry.listener", ":8081", "log.flush.policy", " Sync").forEach((key, value) -> {
            var builder = OdradekCluster.builder().config(key, value);
            String message = String.valueOf(
                    assertThrows(IllegalArgumentException.class, builder::start).getMessage());
            assertTrue(message.contains(key), message);
        });
    }

    private static HttpRequest.Builder get(String url) {
        return HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(60));
    }

    private static HttpRequest.Builder post(String url, String type, String body) {
        return get(url).header("Content-Type", type).POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void assertOk(HttpClient http, HttpRequest.Builder request, String expected) throws Exception {
        HttpResponse<String> response = send(http, request);
        assertTrue(response.statusCode() == 200 && response.body().contains(expected), response + response.body());
    }

    /** The context that Confluent's serializers build from these settings. */
    private static SSLContext tls(Map<String, Object> config) {
        Map<String, Object> settings = new HashMap<>();
        config.forEach((key, value) -> {
            if (key.startsWith("schema.registry.ssl.")) {
                settings.put(key.substring("schema.registry.".length()), value);
            }
        });
        var engines = new DefaultSslEngineFactory();
        engines.configure(new ConfigDef().withClientSslSupport().parse(settings));
        return engines.sslContext();
    }
}
