package io.odradek.broker.sasl.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.controller.image.BrokerImage;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConsoleOidcConfigurerTest {
    private static final String SECRET = "hunter2";
    private static final InternalClientConfig.ListenerInfo OPEN = listener("OPEN", "PLAINTEXT");
    private static final InternalClientConfig.ListenerInfo PASSWORDS = listener("PASSWORDS", "SASL_SSL", "PLAIN");
    private static final InternalClientConfig.ListenerInfo TOKENS = listener("TOKENS", "SASL_SSL", "OAUTHBEARER");

    private static InternalClientConfig.ListenerInfo listener(String name, String protocol, String... mechanisms) {
        return new InternalClientConfig.ListenerInfo(
                new BrokerImage.Endpoint(name, name, 1, protocol), List.of(mechanisms));
    }

    private static BrokerConfig config(String key, String value) {
        Map<String, String> properties = new HashMap<>(Map.of(
                "console.oidc.issuer.url", " https://login.example.com/realms/a\r",
                "console.oidc.client.id", "console",
                "console.oidc.client.secret", SECRET,
                "console.oidc.redirect.url", "http://localhost:8080"));
        properties.put(key, value);
        return BrokerConfig.of(properties);
    }

    private static void assertRefused(String key, String fix, Executable start) {
        String message =
                String.valueOf(assertThrows(ConfigException.class, start).getMessage());
        assertTrue(message.contains(key) && message.contains(fix), message);
        assertFalse(message.contains(SECRET), message);
    }

    @Test
    void completeSettingsBecomeTheConsolesOptions() {
        var options = ConsoleOidcConfigurer.options(config("console.oidc.scopes", "email"), new NioDisk());
        assertEquals("https://login.example.com/realms/a", options.get("oidc.issuer.url"));
        assertEquals(SECRET, options.get("oidc.client.secret"));
        assertEquals(Map.of(), ConsoleOidcConfigurer.options(BrokerConfig.of(Map.of()), new NioDisk()));
    }

    @ParameterizedTest
    @CsvSource({
        "console.oidc.issuer.url, '', set it",
        "console.oidc.client.id, ' ', set it",
        "console.oidc.redirect.url, '', set it",
        "console.oidc.issuer.url, http://login.example.com, use https",
        "console.oidc.issuer.url, login.example.com, https://HOST",
        "console.oidc.issuer.url, https://a b, not a URL",
        "console.oidc.issuer.url, https://user:hunter2@login.example.com, without a user",
        "console.oidc.issuer.url, https://login.example.com/.well-known/openid-configuration, remove /.well-known",
        "console.oidc.redirect.url, http://localhost.example.com/, use https",
        "console.oidc.redirect.url, https://kafka.example.com/callback, start page",
        "console.oidc.truststore.location, missing.pem, does not exist",
        "console.oidc.truststore.location, pom.xml, no PEM certificate",
        "console.oidc.clientsecret, hunter2, did you mean console.oidc.client.secret",
        "listener.name.tokens.console.oidc.client.secret, other, cannot have a prefix"
    })
    void settingThatCannotBeEnforcedIsRefusedWithItsFix(String key, String value, String fix) {
        assertRefused(key, fix, () -> ConsoleOidcConfigurer.options(config(key, value), new NioDisk()));
    }

    private static InternalClientConfig client(
            Map<String, String> overrides, InternalClientConfig.ListenerInfo... listeners) {
        var config = config("listener.name.tokens.sasl.oauthbearer.sub.claim.name", "email");
        var client = InternalClientConfig.of(config, "OPEN", List.of(listeners), overrides, true);
        ConsoleOidcConfigurer.requireTokenListener(client);
        return client;
    }

    private static void startOnController(InternalClientConfig.ListenerInfo listener) {
        var broker = new BrokerImage(1, 0, new UUID(0, 1), List.of(listener.endpoint()), "", false, false, List.of());
        ConsoleOidcConfigurer.requireTokenListener(
                InternalClientConfig.ofController(config("console.oidc.scopes", ""), List.of(broker), Map.of())
                        .orElseThrow());
    }

    @Test
    void controllersConsoleNeedsASaslListener() {
        startOnController(TOKENS);
        assertRefused("console.oidc.issuer.url", "SASL listener", () -> startOnController(OPEN));
    }

    @Test
    void consoleUsesAListenerThatChecksTokensOrDoesNotStart() {
        var client = client(Map.of(), OPEN, PASSWORDS, TOKENS);
        assertEquals("TOKENS:1", client.servers());
        assertEquals("email", client.settings().get("sasl.oauthbearer.sub.claim.name"));
        String key = "console.oidc.issuer.url";
        assertRefused(key, "add OAUTHBEARER", () -> client(Map.of(), OPEN, PASSWORDS));
        assertRefused(key, "security.protocol", () -> client(Map.of("security.protocol", "PLAINTEXT"), OPEN, TOKENS));
        assertRefused(key, "remove sasl.jaas.config", () -> client(Map.of("sasl.jaas.config", SECRET), TOKENS));
    }

    @Test
    void anOversizedTruststoreIsRefused(@TempDir Path directory) throws IOException {
        String key = "console.oidc.truststore.location";
        Path file = Files.write(directory.resolve("large.pem"), new byte[10 << 20]);
        assertRefused(
                key,
                "exceeds the limit",
                () -> ConsoleOidcConfigurer.options(config(key, file.toString()), new NioDisk()));
    }
}
