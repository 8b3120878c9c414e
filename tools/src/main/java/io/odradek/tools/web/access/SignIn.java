package io.odradek.tools.web.access;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.odradek.tools.cli.Json;
import io.odradek.tools.web.client.Link;
import io.odradek.tools.web.http.Params;
import io.odradek.tools.web.http.Refusal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a password into a cookie, and a cookie into the settings of that user's clients. Thread-safe, as its parts are. */
public final class SignIn {
    private static final Logger AUDIT = LoggerFactory.getLogger("audit");

    /** Open connections outlive a password that is changed or deleted; sessions shall not. */
    private static final long RECHECK_MS = 60_000;

    private final Map<String, String> client;
    private final List<String> mechanisms;
    private final String cookie;
    private final LongSupplier clockMs;
    private final Sessions sessions = new Sessions();
    private final Guesses guesses = new Guesses();
    private final Semaphore checks = new Semaphore(2, true);

    /** @param node names the cookie: browsers share cookies between the ports of a host */
    public SignIn(Map<String, String> client, String mechanisms, String node, LongSupplier clockMs) {
        this.client = client;
        this.mechanisms = Stream.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN")
                .filter(mechanisms.toUpperCase(Locale.ROOT)::contains)
                .toList();
        this.cookie = "odradek-console-" + node + "=";
        this.clockMs = clockMs;
        // Without SASL a client ignores its credentials, and every password would do.
        if (this.mechanisms.isEmpty()
                || !client.getOrDefault("security.protocol", "")
                        .strip()
                        .toUpperCase(Locale.ROOT)
                        .startsWith("SASL_")) {
            throw new IllegalArgumentException(
                    "The console's sign-in needs a SASL listener with PLAIN or SCRAM: check security.protocol in console.client.config.");
        }
    }

    /** Tries each mechanism, for people do not know which one their password was stored for. */
    public void enter(HttpExchange exchange, Params form) throws InterruptedException {
        String user = form.name("user").strip();
        var candidates = mechanisms.stream()
                .map(m -> new Credentials(m, user, form.name("password")))
                .toList();
        String address = exchange.getRemoteAddress().getAddress().getHostAddress();
        var guess = guesses.begin(address, user, clockMs.getAsLong());
        for (Credentials credentials : candidates) {
            if (isAccepted(credentials)) {
                guesses.wasRight(guess);
                sessions.end(token(exchange));
                setCookie(exchange, sessions.open(credentials, clockMs.getAsLong()));
                AUDIT.info("{} signed in to the console from {}", Json.write(user), address);
                return;
            }
        }
        AUDIT.info("{} failed to sign in to the console from {}", Json.write(user), address);
        throw new Refusal(401, "The cluster knows no such user and password: give those of a Kafka client.");
    }

    public void leave(HttpExchange exchange) {
        sessions.end(token(exchange));
        setCookie(exchange, "; Max-Age=0");
    }

    public Optional<String> user(HttpExchange exchange) {
        return sessions.use(token(exchange), clockMs.getAsLong())
                .map(session -> session.credentials().user());
    }

    /** @throws Refusal where nobody is signed in */
    public Map<String, String> client(HttpExchange exchange) throws InterruptedException {
        String token = token(exchange);
        long nowMs = clockMs.getAsLong();
        var session = sessions.use(token, nowMs)
                .orElseThrow(() -> new Refusal(401, "There is no session, or it has ended: sign in."));
        if (nowMs - session.checkedMs() >= RECHECK_MS) {
            if (!isAccepted(session.credentials())) {
                sessions.end(token);
                throw new Refusal(401, "The cluster no longer accepts this password: sign in again.");
            }
            sessions.checked(token, nowMs);
        }
        return session.credentials().over(client);
    }

    private boolean isAccepted(Credentials credentials) throws InterruptedException {
        if (!checks.tryAcquire(10, TimeUnit.SECONDS)) {
            throw Refusal.busy();
        }
        try (var link = new Link(credentials.over(client))) {
            link.bootstrap();
            return true;
        } catch (SaslAuthenticationException | UnsupportedSaslMechanismException _) {
            return false;
        } finally {
            checks.release();
        }
    }

    private String token(HttpExchange exchange) {
        return Stream.of(Objects.toString(exchange.getRequestHeaders().getFirst("Cookie"), "")
                        .split(";", 200))
                .map(String::strip)
                .filter(pair -> pair.startsWith(cookie))
                .map(pair -> pair.substring(cookie.length()))
                .findFirst()
                .orElse("");
    }

    private void setCookie(HttpExchange exchange, String value) {
        // Origin tells of a proxy that ends TLS.
        boolean secure = exchange instanceof HttpsExchange
                || Objects.toString(exchange.getRequestHeaders().getFirst("Origin"), "")
                        .startsWith("https:");
        exchange.getResponseHeaders()
                .add("Set-Cookie", cookie + value + "; HttpOnly; SameSite=Strict" + (secure ? "; Secure" : ""));
    }
}
