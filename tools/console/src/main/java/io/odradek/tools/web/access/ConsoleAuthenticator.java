package io.odradek.tools.web.access;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.odradek.tools.cli.Json;
import io.odradek.tools.web.client.BoundedKafkaClient;
import io.odradek.tools.web.http.ConsoleException;
import io.odradek.tools.web.http.RequestParams;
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

/**
 * Authenticates console users against the cluster and issues session cookies, then maps each cookie to that user's
 * Kafka client configuration. Thread-safe.
 */
public final class ConsoleAuthenticator {
    private static final Logger AUDIT = LoggerFactory.getLogger("audit");

    /** Open connections survive a changed or deleted password, but sessions must not. */
    private static final long RECHECK_MS = 60_000;

    private final Map<String, String> client;
    private final List<String> mechanisms;
    private final String cookie;
    private final LongSupplier clockMs;
    private final ConsoleSessions sessions = new ConsoleSessions();
    private final LoginRateLimiter rateLimiter = new LoginRateLimiter();
    private final Semaphore checkPermits = new Semaphore(2, true);

    /**
     * @param node becomes part of the cookie name, because browsers share cookies between the ports of a host
     */
    public ConsoleAuthenticator(Map<String, String> client, String mechanisms, String node, LongSupplier clockMs) {
        this.client = client;
        this.mechanisms = Stream.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN")
                .filter(mechanisms.toUpperCase(Locale.ROOT)::contains)
                .toList();
        this.cookie = "odradek-console-" + node + "=";
        this.clockMs = clockMs;
        // Without SASL a client ignores its credentials, so any password would be accepted.
        if (this.mechanisms.isEmpty()
                || !client.getOrDefault("security.protocol", "")
                        .strip()
                        .toUpperCase(Locale.ROOT)
                        .startsWith("SASL_")) {
            throw new IllegalArgumentException(
                    "The console's sign-in needs a SASL listener with PLAIN or SCRAM: check security.protocol in console.client.config.");
        }
    }

    /** Tries each mechanism, because users do not know which one their password is stored for. */
    public void signIn(HttpExchange exchange, RequestParams form) throws InterruptedException {
        String user = form.name("user").strip();
        var candidates = mechanisms.stream()
                .map(m -> new ConsoleCredentials(m, user, form.name("password")))
                .toList();
        String address = exchange.getRemoteAddress().getAddress().getHostAddress();
        var attempt = rateLimiter.begin(address, user, clockMs.getAsLong());
        for (ConsoleCredentials credentials : candidates) {
            if (isAccepted(credentials)) {
                rateLimiter.onSuccess(attempt);
                sessions.end(token(exchange));
                setCookie(exchange, sessions.open(credentials, clockMs.getAsLong()));
                AUDIT.info("{} signed in to the console from {}", Json.write(user), address);
                return;
            }
        }
        AUDIT.info("{} failed to sign in to the console from {}", Json.write(user), address);
        throw new ConsoleException(401, "Invalid user name or password: use the SASL credentials of a Kafka client.");
    }

    public void signOut(HttpExchange exchange) {
        sessions.end(token(exchange));
        setCookie(exchange, "; Max-Age=0");
    }

    public Optional<String> user(HttpExchange exchange) {
        return sessions.use(token(exchange), clockMs.getAsLong())
                .map(session -> session.credentials().user());
    }

    /**
     * @throws ConsoleException if the request has no valid session
     */
    public Map<String, String> client(HttpExchange exchange) throws InterruptedException {
        String token = token(exchange);
        long nowMs = clockMs.getAsLong();
        var session = sessions.use(token, nowMs)
                .orElseThrow(() -> new ConsoleException(401, "There is no session, or it has expired: sign in."));
        if (nowMs - session.verifiedMs() >= RECHECK_MS) {
            if (!isAccepted(session.credentials())) {
                sessions.end(token);
                throw new ConsoleException(401, "The cluster no longer accepts this password: sign in again.");
            }
            sessions.markVerified(token, nowMs);
        }
        return session.credentials().applyTo(client);
    }

    private boolean isAccepted(ConsoleCredentials credentials) throws InterruptedException {
        if (!checkPermits.tryAcquire(10, TimeUnit.SECONDS)) {
            throw ConsoleException.busy();
        }
        try (var kafka = new BoundedKafkaClient(credentials.applyTo(client))) {
            kafka.bootstrap();
            return true;
        } catch (SaslAuthenticationException | UnsupportedSaslMechanismException _) {
            return false;
        } finally {
            checkPermits.release();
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
        // The Origin header reveals a proxy that terminates TLS.
        boolean secure = exchange instanceof HttpsExchange
                || Objects.toString(exchange.getRequestHeaders().getFirst("Origin"), "")
                        .startsWith("https:");
        exchange.getResponseHeaders()
                .add("Set-Cookie", cookie + value + "; HttpOnly; SameSite=Strict" + (secure ? "; Secure" : ""));
    }
}
