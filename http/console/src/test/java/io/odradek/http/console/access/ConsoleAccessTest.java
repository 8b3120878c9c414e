package io.odradek.http.console.access;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.http.ConsoleHost;
import io.odradek.common.http.LoginThrottle;
import io.odradek.http.server.HttpError;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;

final class ConsoleAccessTest {
    private static ConsoleCredentials user(String name) {
        return new ConsoleCredentials("PLAIN", name, "secret");
    }

    @Test
    void namesAndPasswordsStayInsideTheirQuotes() {
        for (String text : List.of(
                "a\" tokenauth=\"true",
                "\"; other.Module required;",
                "back\\",
                "two\r\nlines",
                "${env:HOME}",
                "/* 1 */ //7",
                "Žižkov 🪲")) {
            var settings = new ConsoleCredentials("SCRAM-SHA-512", text, text)
                    .applyTo(Map.of("sasl.login.class", "of.the.Node"));
            String line = requireNonNull(settings.get("sasl.jaas.config"));
            var modules = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(line)))
                    .configurationEntries();
            assertEquals(
                    List.of(Map.of("username", text, "password", text)),
                    modules.stream().map(m -> m.getOptions()).toList());
            assertFalse(line.contains("$"));
            assertFalse(settings.containsKey("sasl.login.class"));
        }
        assertThrows(HttpError.class, () -> user("admin\0admin"));
    }

    @Test
    void signInRequiresASaslListener() {
        assertThrows(
                IllegalArgumentException.class,
                () -> new ConsoleAuthenticator(
                        Map.of("security.protocol", "SSL"),
                        List.of("PLAIN"),
                        "1",
                        new LoginThrottle(() -> 0),
                        () -> 0));
    }

    @Test
    void sessionsExpireWhenIdleAndWhenOld() {
        var sessions = new ConsoleSessions<ConsoleCredentials>();
        String idle = sessions.open(user("a"), 0);
        String busy = sessions.open(user("a"), 0);
        assertTrue(sessions.use(busy, 1).isPresent());
        assertTrue(sessions.use(idle, ConsoleSessions.IDLE_MS).isEmpty());
        for (long now = ConsoleSessions.IDLE_MS; now < ConsoleSessions.MAX_AGE_MS; now += 60_000) {
            assertTrue(sessions.use(busy, now).isPresent());
        }
        assertTrue(sessions.use(busy, ConsoleSessions.MAX_AGE_MS).isEmpty());
    }

    @Test
    void sessionsAreBoundedAndNoUserEvictsAnother() {
        var sessions = new ConsoleSessions<ConsoleCredentials>();
        String first = sessions.open(user("first"), 0);
        for (int i = 0; i < 2 * ConsoleSessions.TOTAL; i++) {
            sessions.open(user("greedy"), 0);
        }
        for (int i = 1 + ConsoleSessions.PER_USER; i < ConsoleSessions.TOTAL; i++) {
            sessions.open(user("u" + i), 0);
        }
        assertThrows(HttpError.class, () -> sessions.open(user("late"), 0));
        assertTrue(sessions.use(first, 0).isPresent());
    }

    @Test
    void sessionsOutlastAMoveOfTheBrokersButNotAChangeOfTheirListener() throws IOException {
        var client = new HashMap<>(Map.of("bootstrap.servers", "a:1", "security.protocol", "SASL_SSL"));
        try (var port = ServerSocketChannel.open()) {
            var access = new ConsoleAccess(
                    new ConsoleHost(
                            port,
                            null,
                            new LoginThrottle(() -> 0),
                            Map.of(),
                            () -> new ConsoleHost.Listener(client, List.of("PLAIN"))),
                    () -> 0);
            ConsoleAccess.Current first = access.current();
            client.put("bootstrap.servers", "b:1");
            assertSame(first, access.current());
            assertEquals(client, first.client());
            client.put("security.protocol", "SASL_PLAINTEXT");
            assertNotSame(first.sessions(), access.current().sessions());
        }
    }
}
