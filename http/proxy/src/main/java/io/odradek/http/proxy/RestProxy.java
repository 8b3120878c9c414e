package io.odradek.http.proxy;

import io.odradek.common.http.ClientIdentities;
import io.odradek.http.proxy.client.KafkaClients;
import io.odradek.http.proxy.client.TopicDirectory;
import io.odradek.http.proxy.codec.Codecs;
import io.odradek.http.proxy.consume.ConsumeApi;
import io.odradek.http.proxy.metadata.ClusterRoutes;
import io.odradek.http.proxy.metadata.TopicRoutes;
import io.odradek.http.proxy.produce.ProduceApi;
import io.odradek.http.proxy.runtime.MaintenanceThread;
import io.odradek.http.proxy.shared.ProxyContext;
import io.odradek.http.proxy.shared.ProxyRoute;
import io.odradek.http.proxy.shared.ProxySettings;
import io.odradek.http.server.Access;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.http.server.Router;
import io.odradek.schemas.registry.SchemaRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes of the proxy's port, and the Kafka clients behind them, which are created on demand. Thread-safe. */
public final class RestProxy implements AutoCloseable {
    private static final Duration CLIENT_IDLE_TIME = Duration.ofMinutes(2);
    private static final Duration EXPIRY_INTERVAL = Duration.ofSeconds(10);

    private final ProxyContext context;
    private final ProduceApi produce;
    private final ConsumeApi consume;

    /** {@code registry} is called only for a request whose format has a schema. */
    public RestProxy(Supplier<SchemaRegistry> registry, ClientIdentities identities, ProxySettings settings) {
        KafkaClients clients = new KafkaClients(identities);
        context = new ProxyContext(
                settings, clients, new TopicDirectory(clients), new Codecs(registry), new MaintenanceThread());
        produce = new ProduceApi(context);
        consume = new ConsumeApi(context);
        context.maintenance().every(EXPIRY_INTERVAL, this::closeIdleClients);
    }

    public Router router() {
        return new Router(routes(), ProxyRoute.V2);
    }

    /** Close the server first. */
    @Override
    public void close() {
        context.maintenance().close();
        consume.close();
        produce.close();
        context.topics().close();
    }

    List<Route> routes() {
        Route openApi = ProxyRoute.v3("getOpenApi", "GET /openapi.json", new Access.Authenticated())
                .to(_ -> Reply.json(OpenApiDocument.read()));
        return Stream.of(
                        produce.routes(),
                        consume.routes(),
                        new TopicRoutes(context.topics()).routes(),
                        new ClusterRoutes(context).routes(),
                        List.of(openApi))
                .flatMap(List::stream)
                .toList();
    }

    private void closeIdleClients() {
        produce.closeIdle(CLIENT_IDLE_TIME);
        context.topics().expire(CLIENT_IDLE_TIME);
    }
}
