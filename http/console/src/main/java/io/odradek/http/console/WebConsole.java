package io.odradek.http.console;

import static io.odradek.tools.cli.Json.object;

import io.odradek.common.http.ConsoleHost;
import io.odradek.common.version.BuildInfo;
import io.odradek.http.console.access.ConsoleAccess;
import io.odradek.http.console.access.OidcAuthenticator;
import io.odradek.http.console.access.SessionAuthenticator;
import io.odradek.http.console.client.RegistryConnector;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.client.UserContextCache;
import io.odradek.http.console.download.RecordDownload;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.console.http.StaticAssets;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpLimits;
import io.odradek.http.server.JettyServer;
import io.odradek.http.server.ListenerConfig;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.http.server.Router;
import io.odradek.tools.cli.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the web console on the port that a node has bound. The node loads this class by its name. Thread-safe. */
public final class WebConsole implements AutoCloseable {
    /** More requests than connections, because only the limit on connections evicts stalled clients. Downloads are the streams. */
    private static final HttpLimits LIMITS =
            HttpLimits.DEFAULT.withBodyBytes(512 << 10, 8 << 20).withConcurrency(1024, 2048, 2);

    /** Trusted types without a policy: no script can turn a string into markup. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
                    + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
                    + "require-trusted-types-for 'script'";

    private interface Action {
        Reply run(Exchange exchange, ConsoleAccess.Current access)
                throws IOException, ExecutionException, InterruptedException;
    }

    private final String node;
    private final ConsoleAccess access;
    private final @Nullable RegistryConnector registry;
    private final UserContextCache contexts = new UserContextCache(Duration.ofMinutes(1));
    private final Semaphore requestPermits = new Semaphore(UserContextCache.MAX_OPEN, true);
    private final JettyServer server;

    /** @param clockMs the clock for the expiry of sessions */
    public WebConsole(ConsoleHost host, LongSupplier clockMs) throws IOException {
        node = host.options().getOrDefault("node.id", "");
        access = new ConsoleAccess(host, clockMs);
        registry = host.options().containsKey(RegistryConnector.URL)
                ? new RegistryConnector(host.options(), access::signsIn)
                : null;
        var address = (InetSocketAddress) host.port().getLocalAddress();
        Set<String> hostNames = Stream.of(
                        host.options().getOrDefault("console.host.names", "").split(",", -1))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        server = JettyServer.startPages(
                new ListenerConfig("console", address, host.tls(), LIMITS, hostNames, Set.of()),
                new Router(routes(), "application/json"),
                host.port());
    }

    private List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        routes.add(route(api("GET /api/session"), (exchange, now) -> json(session(exchange, now.sessions()))));
        routes.add(route(
                api("POST /api/sign-in-start"),
                (exchange, now) -> json(object("location", now.requireSessions().start(exchange)))));
        routes.add(route(api("POST /api/sign-in"), (exchange, now) -> {
            now.requireSessions().signIn(exchange, new RequestParams(exchange.form()));
            return json(object());
        }));
        routes.add(route(
                api("POST /api/sign-out"),
                (exchange, now) -> json(now.requireSessions()
                        .signOut(exchange)
                        .map(url -> object("location", url))
                        .orElse(object()))));
        ConsoleRoutes.of(registry)
                .forEach((request, page) -> routes.add(route(
                        api(request),
                        (exchange, now) ->
                                json(page.handle(context(exchange, now), new RequestParams(exchange.form()))))));
        routes.add(route(
                api("GET /api/message/download")
                        .produces(List.of("application/octet-stream"))
                        .streaming(),
                this::download));
        var assets = new StaticAssets();
        for (String path : List.of("/", "/{a}", "/{a}/{b}", "/{a}/{b}/{c}")) {
            var file = Route.of("file", "GET", path, new Access.Page(false)).produces(StaticAssets.MEDIA_TYPES);
            routes.add(route(file, (exchange, _) -> assets.serve(exchange)));
        }
        return routes;
    }

    private static Route.Builder api(String methodAndPath) {
        String[] words = methodAndPath.split(" ", 2);
        return Route.of(methodAndPath, words[0], words[1], new Access.Page(true));
    }

    private Route route(Route.Builder route, Action action) {
        return route.to(exchange -> {
            // Kafka clients and JAAS load classes through the context class loader. Each request has its own thread.
            Thread.currentThread().setContextClassLoader(WebConsole.class.getClassLoader());
            exchange.setHeader("Content-Security-Policy", POLICY);
            exchange.setHeader("Referrer-Policy", "no-referrer");
            exchange.setHeader("Cross-Origin-Resource-Policy", "same-origin");
            try {
                ConsoleAccess.Current now = access.current();
                if (now.sessions() == null) {
                    exchange.requireFixedHost();
                }
                return action.run(exchange, now);
            } catch (ExecutionException | RuntimeException e) {
                throw ConsoleErrors.of(e);
            }
        });
    }

    private static Reply json(Object value) {
        return Reply.text(Json.write(value));
    }

    private Object session(Exchange exchange, @Nullable SessionAuthenticator sessions) {
        String user = sessions == null ? null : sessions.user(exchange).orElse(null);
        var session = object("node", node, "signIn", sessions != null, "user", user);
        if (sessions == null || user != null) {
            session.put("build", BuildInfo.CURRENT.toString());
        }
        if (sessions instanceof OidcAuthenticator oidc) {
            session.put("oidc", oidc.consoleUrl());
        }
        if (registry != null) {
            session.put("schemas", true);
        }
        return session;
    }

    private Reply download(Exchange exchange, ConsoleAccess.Current now) throws IOException, InterruptedException {
        UserContext context = context(exchange, now);
        var params = new RequestParams(exchange.form());
        return new Reply(200, out -> {
            try {
                RecordDownload.send(context, params, exchange, out);
            } catch (RuntimeException e) {
                throw ConsoleErrors.of(e);
            }
        });
    }

    /** A permit is held from the first byte of the request body to the last byte of the response, because both use memory. */
    private UserContext context(Exchange exchange, ConsoleAccess.Current now) throws InterruptedException {
        Map<String, String> client = now.client(exchange);
        if (!requestPermits.tryAcquire(UserContext.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw ConsoleErrors.busy();
        }
        exchange.onCompletion(requestPermits::release);
        UserContextCache.Lease lease = contexts.lease(client);
        exchange.onCompletion(lease::close);
        return lease.context();
    }

    @Override
    public void close() {
        server.close();
        contexts.close();
    }
}
