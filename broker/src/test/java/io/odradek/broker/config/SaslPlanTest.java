package io.odradek.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.security.BlockingSteps;
import io.odradek.broker.security.PlainLogin;
import io.odradek.broker.security.SaslMechanism;
import io.odradek.broker.security.TokenLogins;
import io.odradek.controller.image.config.ConfigException;
import io.odradek.log.io.NioDisk;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What server.properties says of who speaks. */
final class SaslPlanTest {
    private static final String USERS = "listener.name.clients.plain.sasl.jaas.config";

    private final Map<String, String> properties = new TreeMap<>(Map.of(
            "process.roles", "broker",
            "node.id", "1",
            "listeners", "INSIDE://127.0.0.1:9091,CLIENTS://127.0.0.1:9092",
            "inter.broker.listener.name", "INSIDE",
            "controller.listener.names", "CONTROLLER",
            "controller.quorum.voters", "9@127.0.0.1:9093",
            "listener.security.protocol.map", "INSIDE:PLAINTEXT,CLIENTS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
            "log.dirs", "/tmp/odradek"));

    private static final TokenLogins TOKENS = new TokenLogins(null, Map::of, () -> 0, new SplittableRandom(1));

    private SaslPlan plan() {
        BrokerConfig config = BrokerConfig.of(properties);
        BlockingSteps steps = new BlockingSteps(Runnable::run, 10_000);
        return new SaslPlan(
                config,
                NodePlan.of(config),
                new SaslRuntime(new SplittableRandom(1), new NioDisk(), steps, steps, (_, _) -> {}));
    }

    private List<String> mechanisms(String listener) {
        return plan().mechanisms(listener, Map::of, TOKENS).stream()
                .map(SaslMechanism::name)
                .toList();
    }

    private String refusal() {
        return String.valueOf(assertThrows(ConfigException.class, () -> {
                    SaslPlan plan = plan();
                    var _ = plan.mechanisms("CLIENTS", Map::of, TOKENS);
                    var _ = plan.login();
                })
                .getMessage());
    }

    @Test
    void onlyListenersWithSaslAskWhoSpeaks() {
        assertEquals(List.of(), mechanisms("INSIDE"));
        assertEquals(List.of("SCRAM-SHA-256", "SCRAM-SHA-512"), mechanisms("CLIENTS"));
        assertNull(plan().login());
    }

    @Test
    void aListenerMayHaveMechanismsOfItsOwnWhateverTheLetterCase() {
        properties.put("sasl.enabled.mechanisms", "scram-sha-512");
        assertEquals(List.of("SCRAM-SHA-512"), mechanisms("CLIENTS"));
        properties.put("listener.name.Clients.sasl.enabled.mechanisms", "plain");
        properties.put(USERS, "PlainLoginModule required user_anna=\"secret\";");
        assertEquals(List.of("PLAIN"), mechanisms("CLIENTS"));
        assertFalse(BrokerConfig.of(properties).warnings().toString().contains("listener.name"), "they have an effect");
    }

    @Test
    void brokersLogInWhereTheirListenerAsks() {
        properties.put("inter.broker.listener.name", "CLIENTS");
        properties.put("sasl.enabled.mechanisms", "PLAIN");
        properties.put(USERS, "PlainLoginModule required username=\"b\" password=\"secret\" user_b=\"secret\";");
        assertEquals(new PlainLogin("b", "secret"), assertInstanceOf(PlainLogin.class, plan().login()));
    }

    /** A broker that took tokens without knowing whose they are would let everybody in. */
    @Test
    void tokensNeedSomebodyWhoSignsThem() {
        properties.put("sasl.enabled.mechanisms", "OAUTHBEARER");
        assertTrue(refusal().contains("set sasl.oauthbearer.jwks.endpoint.url to"), refusal());
        properties.put("listener.name.clients.oauthbearer.sasl.oauthbearer.jwks.endpoint.url", "keys.json");
        assertTrue(refusal().contains("it must be an address as https://host/path"), refusal());
        properties.put("listener.name.clients.oauthbearer.sasl.oauthbearer.jwks.endpoint.url", "file:/tmp/none.json");
        assertTrue(refusal().contains("sasl.oauthbearer.expected.audience is not set"), refusal());
        properties.put("sasl.oauthbearer.expected.audience", "odradek, kafka");
        assertTrue(refusal().contains("sasl.oauthbearer.allow.unverified.issuer=true"), refusal());
        properties.put("listener.name.clients.sasl.oauthbearer.expected.issuer", "https://issuer.test");
        assertEquals(List.of("OAUTHBEARER"), mechanisms("CLIENTS"));
        properties.put("listener.name.clients.oauthbearer.sasl.oauthbearer.jwt.validator.class", "com.example.Mine");
        assertTrue(refusal().contains("custom classes are not supported"), refusal());
    }

    @Test
    void whatIsMissingIsNamed() {
        properties.put("sasl.enabled.mechanisms", "PLAIN");
        assertTrue(refusal().contains("has no users: add " + USERS), refusal());
        properties.put(USERS, "PlainLoginModule required user_anna=\"secret\"");
        assertTrue(refusal().startsWith(USERS + " cannot be read: "), refusal());
        properties.put(USERS, "PlainLoginModule required user_anna=\"secret\";");
        properties.put("inter.broker.listener.name", "CLIENTS");
        assertTrue(refusal().contains("add username=\"...\" password=\"...\" to " + USERS), refusal());
        properties.put("sasl.enabled.mechanisms", "SCRAM-SHA-256");
        assertTrue(refusal().contains("add it to sasl.enabled.mechanisms"), refusal());
    }
}
