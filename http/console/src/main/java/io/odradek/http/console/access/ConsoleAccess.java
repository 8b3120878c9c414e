package io.odradek.http.console.access;

import io.odradek.common.http.ConsoleHost;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Chooses the way to sign in that fits the cluster's listener, and starts again if that changes. Thread-safe: synchronized. */
public final class ConsoleAccess {
    private static final String SERVERS = "bootstrap.servers";

    /**
     * @param client its bootstrap servers are kept up to date
     * @param sessions null if users do not sign in
     */
    public record Current(
            Map<String, String> client,
            List<String> mechanisms,
            @Nullable SessionAuthenticator sessions) {
        /** The configuration of the Kafka clients that act for the request's user. */
        public Map<String, String> client(Exchange exchange) throws InterruptedException {
            return sessions == null ? Map.copyOf(client) : sessions.client(exchange);
        }

        public SessionAuthenticator requireSessions() {
            if (sessions == null) {
                throw new HttpError(404, "This console has no sign-in: reload the page.");
            }
            return sessions;
        }
    }

    private final ConsoleHost host;
    private final LongSupplier clockMs;
    private @Nullable Current current;

    public ConsoleAccess(ConsoleHost host, LongSupplier clockMs) {
        this.host = host;
        this.clockMs = clockMs;
    }

    public synchronized Current current() {
        try {
            ConsoleHost.Listener listener = host.cluster().listener();
            if (current != null) {
                current.client.put(SERVERS, listener.client().getOrDefault(SERVERS, ""));
            }
            if (current == null
                    || !current.client.equals(listener.client())
                    || !current.mechanisms.equals(listener.signIn())) {
                Map<String, String> client = new ConcurrentHashMap<>(listener.client());
                current = new Current(client, listener.signIn(), sessions(client, listener.signIn()));
            }
            return current;
        } catch (IOException | IllegalArgumentException e) {
            throw new HttpError(503, "The console cannot start: " + e.getMessage());
        }
    }

    /** Whether users signed in at the last request. */
    public synchronized boolean signsIn() {
        return current == null || current.sessions != null;
    }

    private @Nullable SessionAuthenticator sessions(Map<String, String> client, List<String> mechanisms) {
        String node = host.options().getOrDefault("node.id", "");
        var oidc = OidcSettings.of(host.options());
        if (oidc.isEnabled()) {
            return new OidcAuthenticator(client, oidc, node, clockMs);
        }
        return mechanisms.isEmpty()
                ? null
                : new ConsoleAuthenticator(client, mechanisms, node, host.throttle(), clockMs);
    }
}
