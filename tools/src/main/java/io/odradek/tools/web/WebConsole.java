package io.odradek.tools.web;

import static io.odradek.tools.cli.Json.object;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.odradek.tools.web.access.SignIn;
import io.odradek.tools.web.client.Visit;
import io.odradek.tools.web.client.Visits;
import io.odradek.tools.web.http.Assets;
import io.odradek.tools.web.http.Exchanges;
import io.odradek.tools.web.http.Guard;
import io.odradek.tools.web.http.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The console's entrance. A node finds it by name, and only types of the JDK cross. Thread-safe, as its parts are. */
public final class WebConsole implements HttpHandler, AutoCloseable {
    private static final int BODY_BYTES_MAX = 512 << 10;
    private static final int SIGN_IN_BYTES_MAX = 4 << 10;

    private final Map<String, String> client;
    private final String node;
    private final @Nullable SignIn signIn;
    private final Assets assets = new Assets();
    private final Routes routes = new Routes();
    private final Visits visits = new Visits(Duration.ofMinutes(1));
    private final Semaphore places = new Semaphore(Visits.AT_ONCE, true);

    /**
     * @param client settings of an Apache client for this cluster; read for each request, for a controller keeps {@code bootstrap.servers} up to date in it
     * @param options {@code node.id}; {@code sign.in}, which only {@code false} turns off; {@code sasl.mechanisms}, with commas
     */
    public WebConsole(Map<String, String> client, Map<String, String> options) {
        this(client, options, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** @param clockMs by which sessions and failed sign-ins age */
    public WebConsole(Map<String, String> client, Map<String, String> options, LongSupplier clockMs) {
        this.client = client;
        this.node = options.getOrDefault("node.id", "");
        this.signIn = "false".equals(options.get("sign.in"))
                ? null
                : new SignIn(this.client, options.getOrDefault("sasl.mechanisms", ""), node, clockMs);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        // Apache's clients and JAAS look for their classes there.
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(WebConsole.class.getClassLoader());
        try {
            serve(exchange);
        } catch (InterruptedException _) {
            thread.interrupt();
        } catch (ExecutionException | RuntimeException e) {
            Refusal refusal = Refusals.of(e);
            Exchanges.json(exchange, refusal.status(), object("error", refusal.getMessage()));
        } finally {
            thread.setContextClassLoader(before);
            exchange.close();
        }
    }

    private void serve(HttpExchange exchange) throws IOException, ExecutionException, InterruptedException {
        if (signIn == null) {
            Guard.requireLoopbackHost(exchange.getRequestHeaders());
        }
        String path = exchange.getRequestURI().getRawPath();
        if (!path.startsWith("/api/")) {
            assets.serve(exchange, path);
            return;
        }
        Guard.requireOwnPage(exchange.getRequestHeaders());
        String request = exchange.getRequestMethod() + " " + path;
        if (request.equals("GET /api/session")) {
            Exchanges.json(
                    exchange,
                    200,
                    object(
                            "node",
                            node,
                            "signIn",
                            signIn != null,
                            "user",
                            signIn == null ? null : signIn.user(exchange).orElse(null)));
        } else if (signIn != null && request.equals("POST /api/sign-in")) {
            signIn.enter(exchange, Exchanges.params(exchange, SIGN_IN_BYTES_MAX));
            Exchanges.json(exchange, 200, Map.of());
        } else if (signIn != null && request.equals("POST /api/sign-out")) {
            signIn.leave(exchange);
            Exchanges.json(exchange, 200, Map.of());
        } else {
            answer(exchange, signIn == null ? Map.copyOf(client) : signIn.client(exchange), routes.find(request));
        }
    }

    /** A place is held from the body's first byte to the answer's last, for both take memory. */
    private void answer(HttpExchange exchange, Map<String, String> as, Routes.Route route)
            throws IOException, ExecutionException, InterruptedException {
        if (!places.tryAcquire(Visit.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw Refusal.busy();
        }
        try (var lease = visits.lease(as)) {
            Exchanges.json(exchange, 200, route.answer(lease.visit(), Exchanges.params(exchange, BODY_BYTES_MAX)));
        } finally {
            places.release();
        }
    }

    @Override
    public void close() {
        visits.close();
    }
}
