package io.odradek.tools.web.access;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.web.http.Refusal;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;

final class AccessTest {
    private static Credentials user(String name) {
        return new Credentials("PLAIN", name, "secret");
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
            var settings = new Credentials("SCRAM-SHA-512", text, text).over(Map.of("sasl.login.class", "of.the.Node"));
            String line = requireNonNull(settings.get("sasl.jaas.config"));
            var modules = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(line)))
                    .configurationEntries();
            assertEquals(
                    List.of(Map.of("username", text, "password", text)),
                    modules.stream().map(m -> m.getOptions()).toList());
            assertFalse(line.contains("$"));
            assertFalse(settings.containsKey("sasl.login.class"));
        }
        assertThrows(Refusal.class, () -> user("admin\0admin"));
    }

    @Test
    void thereIsNoSignInWhereNobodyChecksPasswords() {
        assertThrows(
                IllegalArgumentException.class,
                () -> new SignIn(Map.of("security.protocol", "SSL"), "PLAIN", "1", () -> 0));
    }

    @Test
    void wrongGuessesAreLimitedByAddressAndByUserForAMinute() {
        var guesses = new Guesses();
        for (int i = 0; i < Guesses.PER_ADDRESS; i++) {
            guesses.wasRight(guesses.begin("a", "own", 0));
            guesses.begin("a", "admin", 0);
        }
        assertThrows(Refusal.class, () -> guesses.begin("a", "other", 1));
        for (int i = Guesses.PER_ADDRESS; i < Guesses.PER_USER; i++) {
            guesses.begin("b" + i, "admin", 0);
        }
        assertThrows(Refusal.class, () -> guesses.begin("c", "admin", Guesses.WINDOW_MS - 1));
        guesses.begin("a", "admin", Guesses.WINDOW_MS);
    }

    @Test
    void sessionsEndWhenIdleAndWhenOld() {
        var sessions = new Sessions();
        String idle = sessions.open(user("a"), 0);
        String busy = sessions.open(user("a"), 0);
        assertTrue(sessions.use(busy, 1).isPresent());
        assertTrue(sessions.use(idle, Sessions.IDLE_MS).isEmpty());
        for (long now = Sessions.IDLE_MS; now < Sessions.LIFE_MS; now += 60_000) {
            assertTrue(sessions.use(busy, now).isPresent());
        }
        assertTrue(sessions.use(busy, Sessions.LIFE_MS).isEmpty());
    }

    @Test
    void sessionsAreBoundedAndNobodyDisplacesAnotherUser() {
        var sessions = new Sessions();
        String first = sessions.open(user("first"), 0);
        for (int i = 0; i < 2 * Sessions.IN_ALL; i++) {
            sessions.open(user("greedy"), 0);
        }
        for (int i = 1 + Sessions.PER_USER; i < Sessions.IN_ALL; i++) {
            sessions.open(user("u" + i), 0);
        }
        assertThrows(Refusal.class, () -> sessions.open(user("late"), 0));
        assertTrue(sessions.use(first, 0).isPresent());
    }
}
