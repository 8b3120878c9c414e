package io.odradek.http.console.access;

import io.odradek.common.http.LoginThrottle;
import io.odradek.http.console.client.BoundedKafkaClient;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.tools.cli.Json;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs console users in with a SASL user name and password, which the cluster checks. Thread-safe.
 */
public final class ConsoleAuthenticator implements SessionAuthenticator {
    private static final Logger AUDIT = LoggerFactory.getLogger("audit");

    /** Open connections survive a changed or deleted password, but sessions must not. */
    private static final long RECHECK_MS = 60_000;

    private final Map<String, String> client;
    private final List<String> mechanisms;
    private final ConsoleCookie cookie;
    private final LongSupplier clockMs;
    private final ConsoleSessions<ConsoleCredentials> sessions = new ConsoleSessions<>();
    private final LoginThrottle throttle;
    private final Semaphore checkPermits = new Semaphore(2, true);

    public ConsoleAuthenticator(
            Map<String, String> client,
            List<String> mechanisms,
            String node,
            LoginThrottle throttle,
            LongSupplier clockMs) {
        this.client = client;
        this.mechanisms = mechanisms;
        this.throttle = throttle;
        this.cookie = ConsoleCookie.ofSession(node, false);
        this.clockMs = clockMs;
        if (!usesSasl(client)) {
            throw new IllegalArgumentException(
                    "The console's sign-in needs a SASL listener with PLAIN or SCRAM: check security.protocol in console.client.config.");
        }
    }

    /** Without SASL a client ignores its credentials, so any would be accepted. */
    static boolean usesSasl(Map<String, String> client) {
        return client.getOrDefault("security.protocol", "")
                .strip()
                .toUpperCase(Locale.ROOT)
                .startsWith("SASL_");
    }

    /** Tries each mechanism, because users do not know which one their password is stored for. */
    @Override
    public void signIn(Exchange exchange, RequestParams form) throws InterruptedException {
        String user = form.name("user").strip();
        var candidates = mechanisms.stream()
                .map(m -> new ConsoleCredentials(m, user, form.name("password")))
                .toList();
        InetAddress from = exchange.clientAddress();
        String address = from.getHostAddress();
        if (!throttle.tryAttempt(from, user)) {
            throw new HttpError(429, "Too many failed sign-in attempts: try again in a few seconds.");
        }
        for (ConsoleCredentials credentials : candidates) {
            if (isAccepted(credentials)) {
                throttle.refund(from, user);
                sessions.end(cookie.read(exchange));
                cookie.set(exchange, sessions.open(credentials, clockMs.getAsLong()));
                AUDIT.info("{} signed in to the console from {}", Json.write(user), address);
                return;
            }
        }
        AUDIT.info("{} failed to sign in to the console from {}", Json.write(user), address);
        throw new HttpError(401, "Invalid user name or password: use the SASL credentials of a Kafka client.");
    }

    @Override
    public Optional<String> signOut(Exchange exchange) {
        sessions.end(cookie.read(exchange));
        cookie.clear(exchange);
        return Optional.empty();
    }

    @Override
    public Optional<String> user(Exchange exchange) {
        return sessions.use(cookie.read(exchange), clockMs.getAsLong())
                .map(session -> session.credentials().user());
    }

    @Override
    public Map<String, String> client(Exchange exchange) throws InterruptedException {
        String token = cookie.read(exchange);
        long nowMs = clockMs.getAsLong();
        var session = sessions.use(token, nowMs).orElseThrow(ConsoleSessions::missing);
        if (nowMs - session.verifiedMs() >= RECHECK_MS) {
            if (!isAccepted(session.credentials())) {
                sessions.end(token);
                throw new HttpError(401, "The cluster no longer accepts this password: sign in again.");
            }
            sessions.markVerified(token, nowMs);
        }
        return session.credentials().applyTo(client);
    }

    private boolean isAccepted(ConsoleCredentials credentials) throws InterruptedException {
        if (!checkPermits.tryAcquire(10, TimeUnit.SECONDS)) {
            throw ConsoleErrors.busy();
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
}
