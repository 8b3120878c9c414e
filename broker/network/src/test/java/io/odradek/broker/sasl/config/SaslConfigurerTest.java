package io.odradek.broker.sasl.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.broker.sasl.BlockingAuthExecutor;
import io.odradek.broker.sasl.DelegationTokenCredentials;
import io.odradek.broker.sasl.PlainLogin;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.sasl.SaslMechanism.SaslResult;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the SASL settings of server.properties become mechanisms and logins. */
final class SaslConfigurerTest {
    private static final String USERS = "listener.name.clients.plain.sasl.jaas.config";

    private static final String JAAS_FILE = "java.security.auth.login.config";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String DISALLOWED_MODULES = "org.apache.kafka.disallowed.login.modules";

    private final Map<String, String> properties = new TreeMap<>(Map.of(
            "process.roles", "broker",
            "node.id", "1",
            "listeners", "INSIDE://127.0.0.1:9091,CLIENTS://127.0.0.1:9092",
            "inter.broker.listener.name", "INSIDE",
            "controller.listener.names", "CONTROLLER",
            "controller.quorum.voters", "9@127.0.0.1:9093",
            "listener.security.protocol.map", "INSIDE:PLAINTEXT,CLIENTS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
            "log.dirs", "/tmp/odradek"));

    private static final DelegationTokenCredentials TOKENS =
            new DelegationTokenCredentials(null, Map::of, () -> 0, new SplittableRandom(1));

    private SaslConfigurer plan() {
        BrokerConfig config = BrokerConfig.of(properties);
        BlockingAuthExecutor steps = new BlockingAuthExecutor(Runnable::run, 10_000);
        return new SaslConfigurer(
                config,
                NodeTopology.of(config),
                new SaslRuntime(new SplittableRandom(1), new NioDisk(), steps, steps, (_, _) -> {}));
    }

    private List<String> mechanisms(String listener) {
        return plan().mechanisms(listener, Map::of, TOKENS).stream()
                .map(SaslMechanism::name)
                .toList();
    }

    private String configError() {
        return String.valueOf(assertThrows(ConfigException.class, () -> {
                    SaslConfigurer plan = plan();
                    var _ = plan.mechanisms("CLIENTS", Map::of, TOKENS);
                    var _ = plan.login();
                })
                .getMessage());
    }

    @Test
    void onlySaslListenersOfferMechanisms() {
        assertEquals(List.of(), mechanisms("INSIDE"));
        assertEquals(List.of("SCRAM-SHA-256", "SCRAM-SHA-512"), mechanisms("CLIENTS"));
        assertNull(plan().login());
    }

    @Test
    void aListenerMayHaveMechanismsOfItsOwnWhateverTheLetterCase() {
        properties.put("sasl.enabled.mechanisms", "scram-sha-512");
        assertEquals(List.of("SCRAM-SHA-512"), mechanisms("CLIENTS"));
        properties.put("listener.name.Clients.sasl.enabled.mechanisms", "plain");
        properties.put(USERS, "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=\"secret\";");
        assertEquals(List.of("PLAIN"), mechanisms("CLIENTS"));
        assertFalse(BrokerConfig.of(properties).warnings().toString().contains("listener.name"), "they have an effect");
    }

    @Test
    void brokersLogInIfTheInterBrokerListenerUsesSasl() {
        properties.put("inter.broker.listener.name", "CLIENTS");
        properties.put("sasl.enabled.mechanisms", "PLAIN");
        properties.put(
                USERS,
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"b\" password=\"secret\" user_b=\"secret\";");
        assertEquals(new PlainLogin("b", "secret"), assertInstanceOf(PlainLogin.class, plan().login()));
    }

    /** A broker that accepted tokens without verifying their issuer would admit any client. */
    @Test
    void oauthBearerRequiresAnIssuerAndItsKeys() {
        properties.put("sasl.enabled.mechanisms", "OAUTHBEARER");
        assertTrue(configError().contains("set sasl.oauthbearer.jwks.endpoint.url to"), configError());
        properties.put("listener.name.clients.oauthbearer.sasl.oauthbearer.jwks.endpoint.url", "keys.json");
        assertTrue(configError().contains("it must be a URL such as https://host/path"), configError());
        properties.put("listener.name.clients.oauthbearer.sasl.oauthbearer.jwks.endpoint.url", "file:/tmp/none.json");
        assertTrue(configError().contains("sasl.oauthbearer.expected.audience is not set"), configError());
        properties.put("sasl.oauthbearer.expected.audience", "odradek, kafka");
        assertTrue(configError().contains("sasl.oauthbearer.allow.unverified.issuer=true"), configError());
        properties.put("listener.name.clients.sasl.oauthbearer.expected.issuer", "https://issuer.test");
        assertEquals(List.of("OAUTHBEARER"), mechanisms("CLIENTS"));
        properties.put("listener.name.clients.oauthbearer.sasl.oauthbearer.jwt.validator.class", "com.example.Mine");
        assertTrue(configError().contains("custom classes are not supported"), configError());
    }

    @AfterEach
    void clearSystemProperties() {
        List.of(JAAS_FILE, ALLOWED_URLS, DISALLOWED_MODULES).forEach(System::clearProperty);
    }

    private SaslResult logIn(String user, String password) {
        return plan().mechanisms("CLIENTS", Map::of, TOKENS)
                .getFirst()
                .begin()
                .next(ByteString.copyFromUtf8("\0" + user + "\0" + password));
    }

    private List<String> users(String... candidates) {
        return Stream.of(candidates)
                .filter(user -> logIn(user, "p") instanceof SaslResult.Accepted)
                .toList();
    }

    private static void jaasFile(Path directory, String text) throws IOException {
        System.setProperty(
                JAAS_FILE,
                Files.writeString(directory.resolve("jaas.conf"), text).toString());
    }

    @Test
    void theKeyOverridesTheListenersSectionWhichOverridesKafkaServer(@TempDir Path directory) throws IOException {
        properties.put("sasl.enabled.mechanisms", "PLAIN");
        String general =
                "\uFEFFKafkaServer {\r\n %s required user_scram=p;\r\n %s required \"user_a@example.com\"=p;\r\n};\r\n"
                        .formatted(JaasContext.SCRAM, JaasContext.PLAIN);
        String[] all = {"scram", "a@example.com", "section", "key"};
        jaasFile(directory, general + "Client { org.apache.zookeeper.server.auth.DigestLoginModule required; };");
        assertEquals(List.of("a@example.com"), users(all));
        jaasFile(
                directory,
                general + "clients.KafkaServer { %s required user_section=p; };".formatted(JaasContext.PLAIN));
        assertEquals(List.of("section"), users(all));
        properties.put(USERS, JaasContext.PLAIN + " required user_key=p;");
        assertEquals(List.of("key"), users(all));
    }

    @Test
    void anUnusableJaasFileStopsTheStartWithoutShowingSecrets(@TempDir Path directory) throws IOException {
        jaasFile(directory, "KafkaServer {\n M \"hunter2\"; };");
        assertFalse(configError().contains("hunter2"), configError());
        jaasFile(directory, "KafkaServer {\n M required a \"hunter2\"; };");
        assertTrue(configError().contains("Line 2") && !configError().contains("hunter2"), configError());
        jaasFile(directory, "KafkaServer { com.example.LdapLoginModule required; };");
        assertTrue(configError().contains("com.example.LdapLoginModule in the section KafkaServer"), configError());
        jaasFile(directory, "KafkaServer { %s required; };".formatted(JaasContext.SCRAM));
        System.setProperty(DISALLOWED_MODULES, "a, " + JaasContext.SCRAM);
        assertTrue(configError().contains(DISALLOWED_MODULES), configError());
        System.setProperty(JAAS_FILE, directory.resolve("missing").toString());
        assertTrue(configError().contains("missing (-D" + JAAS_FILE + ") cannot be read"), configError());
    }

    @Test
    void aListenerAndAMechanismHaveTheirOwnSessionLifetime() {
        properties.put("sasl.enabled.mechanisms", "PLAIN");
        properties.put(
                USERS, "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=p user_empty=\"\";");
        assertInstanceOf(SaslResult.Rejected.class, logIn("empty", ""));
        long hours = 1;
        for (String prefix : List.of("", "listener.name.clients.", "listener.name.clients.plain.")) {
            properties.put(prefix + "connections.max.reauth.ms", Long.toString(hours * 3_600_000));
            long until = assertInstanceOf(SaslResult.Accepted.class, logIn("anna", "p"))
                    .expiryMs();
            assertEquals(hours++, Math.round((until - System.currentTimeMillis()) / 3_600_000.0), prefix);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sasl.login.class, com.example.Mine",
        "listener.name.clients.gssapi.sasl.login.callback.handler.class, com.example.Mine",
        "listener.name.clients.sasl.client.callback.handler.class, com.example.Mine",
        "sasl.oauthbearer.jwt.validator.class, org.apache.kafka.common.security.oauthbearer.ClientJwtValidator",
        "sasl.oauthbearer.jwt.retriever.class, org.apache.kafka.common.security.oauthbearer.JwtBearerJwtRetriever",
        "sasl.server.callback.handler.class, com.example.Mine",
        "listener.name.clients.sasl.server.callback.handler.class, com.example.Mine",
        "connections.max.reauth.ms, 1h",
        "listener.name.clients.connections.max.reauth.ms, 1h",
        "connection.failed.authentication.delay.ms, -1",
        "max.connections.per.ip.overrides, 10.0.0.7",
        "listener.name.clients.max.connections, few"
    })
    void aSettingThatCannotBeEnforcedStopsTheStart(String key, String value) {
        properties.put(key, value);
        assertTrue(configError().contains(key), configError());
    }

    @Test
    void allowedUrlsAreEnforcedOnceSet() {
        properties.put("sasl.enabled.mechanisms", "OAUTHBEARER");
        properties.put("sasl.oauthbearer.jwks.endpoint.url", "file:/keys.json");
        properties.put("sasl.oauthbearer.allow.unverified.audience", "true");
        properties.put("sasl.oauthbearer.allow.unverified.issuer", "true");
        System.setProperty(ALLOWED_URLS, "file:/other.json");
        assertTrue(configError().contains(ALLOWED_URLS), configError());
        System.setProperty(ALLOWED_URLS, "file:/other.json, file:/keys.json");
        assertEquals(List.of("OAUTHBEARER"), mechanisms("CLIENTS"));
    }

    @Test
    void missingSettingIsNamed() {
        properties.put("sasl.enabled.mechanisms", "PLAIN");
        assertTrue(configError().contains("has no users: add " + USERS), configError());
        properties.put(USERS, "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=\"secret\"");
        assertTrue(configError().startsWith(USERS + " cannot be read: "), configError());
        properties.put(USERS, "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=\"secret\";");
        properties.put("inter.broker.listener.name", "CLIENTS");
        assertTrue(configError().contains("add username=\"...\" password=\"...\" to " + USERS), configError());
        properties.put("sasl.enabled.mechanisms", "GSSAPI");
        assertTrue(configError().contains("has no Kerberos login"), configError());
        properties.put("sasl.enabled.mechanisms", "SCRAM-SHA-256");
        assertTrue(configError().contains("add it to sasl.enabled.mechanisms"), configError());
    }
}
