package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.config.ClientFileKeys;
import io.odradek.config.MirrorKeys;
import io.odradek.testing.Eventually;
import io.odradek.testing.FreePort;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mirrors that are created from the properties files of clients. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
final class MirrorClientFilesTest {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String TLS = "../network/src/test/resources/tls/";

    private Path directory;
    private IdentityProvider provider;
    private Node copy;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        provider = new IdentityProvider(directory);
        TestNode.format(directory.resolve("copy"), TestNode.CLUSTER_ID, 1);
        Map<String, String> properties = TestNode.properties(directory.resolve("copy"), FreePort.next());
        properties.put("mirror.login.allowed.files", provider.certificate().toString());
        copy = TestNode.start(properties);
    }

    @AfterAll
    void stop() throws Exception {
        copy.close();
        provider.close();
    }

    /** Returns the error message; empty for none. */
    private String alter(String mirror, String action, String topics, String file) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(file));
        List<AlterMirrorsRequest.MirrorConfig> configs = properties.stringPropertyNames().stream()
                .map(key -> new AlterMirrorsRequest.MirrorConfig(key, properties.getProperty(key)))
                .toList();
        try (var client = new RawKafkaClient(copy.kafkaPort("PLAINTEXT"))) {
            var request = new AlterMirrorsRequest(mirror, action, topics, false, configs);
            var response = client.call(request, 0, AlterMirrorsResponse.class);
            return response.errorCode() == 0 ? "" : Objects.requireNonNull(response.errorMessage());
        }
    }

    private String describe() throws IOException {
        try (var client = new RawKafkaClient(copy.kafkaPort("PLAINTEXT"))) {
            return client.call(DescribeMirrorsRequest.builder().build(), 0, DescribeMirrorsResponse.class)
                    .toString();
        }
    }

    @Test
    void whatCannotMatterIsAcceptedAndNotStored() throws Exception {
        assertEquals("", alter("consumer", "CREATE", "", """
                bootstrap.servers=SASL_SSL://127.0.0.1:1, sasl_ssl://[::1]:1
                security.protocol=SASL_SSL
                sasl.mechanism=PLAIN
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username='key' password='hunter2';
                ssl.protocol=TLSv1.2
                ssl.endpoint.identification.algorithm=https
                ssl.truststore.type=PEM
                ssl.truststore.location=%sca.pem
                client.dns.lookup=use_all_dns_ips
                session.timeout.ms=45000
                acks=all
                group.id=billing
                key.deserializer=com.example.Missing
                schema.registry.url=https://user:hunter2@registry.invalid
                basic.auth.credentials.source=USER_INFO
                basic.auth.user.info=user:hunter2
                """.formatted(TLS)));
        Eventually.await("the mirror is described", () -> describe().contains("127.0.0.1:1,[::1]:1"));
        String description = describe();
        assertTrue(description.contains("TLSv1.2"), description);
        assertFalse(description.contains("hunter2") || description.contains("billing"), description);
    }

    @Test
    void everyKeyOfApachesClientsIsHonouredIgnoredOrRefusedWithAReason() {
        Stream.of(ConsumerConfig.configNames(), ProducerConfig.configNames(), AdminClientConfig.configNames())
                .flatMap(Set::stream)
                .forEach(name -> assertEquals(
                        1,
                        Stream.of(
                                        MirrorKeys.all().containsKey(name),
                                        ClientFileKeys.isIgnored(name),
                                        ClientFileKeys.refusal(name).isPresent())
                                .filter(Boolean::booleanValue)
                                .count(),
                        name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bootstrap.servers=SASL_SSL://127.0.0.1:1       | security.protocol is PLAINTEXT: set it to SASL_SSL
            bootstrap.servers=SASL_PLAINTEXT://127.0.0.1:1 | security.protocol is PLAINTEXT: set it to SASL_PLAINTEXT
            security.protocl=SSL                           | did you mean security.protocol
            config.providers=file                          | do not resolve placeholders
            sasl.oauthbearer.assertion.file=/token         | only the client credentials grant
            ssl.engine.factory.class=com.example.Factory   | it must be org.apache.kafka.common.security.ssl.DefaultSslEngineFactory
            sasl.login.class=com.example.Login             | custom classes are not supported
            """)
    void whatCannotBeEnforcedIsRefused(String line, String reason) throws IOException {
        String message = alter("refused", "CREATE", "", "bootstrap.servers=PLAINTEXT://127.0.0.1:1\n" + line);
        assertTrue(message.contains(reason), message);
    }

    /** The source ends a session when its token expires. */
    @Test
    void aMirrorWithOAuthCopiesAcrossTokenRenewals() throws Exception {
        try (Node source = startSource();
                Admin sourceAdmin = Admin.create(plaintext(source));
                Admin copyAdmin = Admin.create(plaintext(copy));
                var producer = new KafkaProducer<>(plaintext(source), new StringSerializer(), new StringSerializer())) {
            sourceAdmin
                    .createTopics(List.of(new NewTopic("t", 1, (short) 1)))
                    .all()
                    .get();
            String file = """
                    bootstrap.servers=SASL_PLAINTEXT://127.0.0.1:%d
                    security.protocol=SASL_PLAINTEXT
                    sasl.mechanism=OAUTHBEARER
                    sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
                    sasl.oauthbearer.token.endpoint.url=%s
                    sasl.oauthbearer.client.credentials.client.id=broker
                    sasl.oauthbearer.client.credentials.client.secret=secret
                    sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required \\
                        scope=cluster extension_logicalCluster="lkc-1" %s;
                    """.formatted(source.kafkaPort("OAUTH"), provider.url("/token"), provider.trust());
            String refusal = alter("oauth", "CREATE", "", file);
            assertTrue(refusal.contains(ALLOWED_URLS), refusal);
            assertEquals(0, provider.issued.get());

            System.setProperty(ALLOWED_URLS, provider.url("/token"));
            refusal = alter("oauth", "CREATE", "", file.replace("=secret", "=guess"));
            assertTrue(refusal.contains("HTTP status 401") && !refusal.contains("guess"), refusal);
            assertEquals("", alter("oauth", "CREATE", "", file));
            assertEquals("", alter("oauth", "START", "t", ""));
            assertFalse(describe().contains("=secret"));
            var partition = new TopicPartition("t", 0);
            long end = System.nanoTime() + (IdentityProvider.TOKEN_SECONDS + 2) * 1_000_000_000L;
            for (boolean last = false; !last; ) {
                Thread.sleep(200);
                last = System.nanoTime() > end;
                long offset =
                        producer.send(new ProducerRecord<>("t", "v")).get().offset();
                Eventually.await(
                        "the copy of offset " + offset,
                        () -> copyAdmin
                                        .listOffsets(Map.of(partition, OffsetSpec.latest()))
                                        .partitionResult(partition)
                                        .get()
                                        .offset()
                                > offset);
            }
        } finally {
            System.clearProperty(ALLOWED_URLS);
        }
    }

    private Node startSource() throws Exception {
        TestNode.format(directory.resolve("source"), "bWlycm9yLXNvdXJjZS0wMQ", 1);
        Map<String, String> properties = TestNode.properties(directory.resolve("source"), FreePort.next());
        properties.merge("listeners", ",OAUTH://127.0.0.1:0", String::concat);
        properties.put(
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,OAUTH:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT");
        properties.put("sasl.enabled.mechanisms", "OAUTHBEARER");
        properties.put("sasl.oauthbearer.jwks.endpoint.url", provider.url("/keys"));
        properties.put("sasl.oauthbearer.expected.audience", "kafka");
        properties.put("sasl.oauthbearer.expected.issuer", "idp");
        properties.put("sasl.oauthbearer.clock.skew.seconds", "1");
        properties.put(
                "listener.name.oauth.oauthbearer.sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required " + provider.trust()
                        + ";");
        return TestNode.start(properties);
    }

    private static Map<String, Object> plaintext(Node node) {
        return Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT"));
    }
}
