package io.odradek.broker.authorizer;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Wraps request handlers so that each request is authorized by its API's {@link ApiGuard}. */
public final class ApiGuards {
    /** APIs that need no permission: version negotiation, authentication and client telemetry. */
    private static final Set<ApiKey> UNRESTRICTED = EnumSet.of(
            ApiKey.API_VERSIONS,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKey.PUSH_TELEMETRY);

    private final Map<ApiKey, ApiGuard<?, ?>> byKey = new EnumMap<>(ApiKey.class);
    private final Authorizer authorizer;
    private final AuditLog audit;

    /**
     * @param autoCreateTopics {@code auto.create.topics.enable}
     */
    public ApiGuards(Authorizer authorizer, boolean autoCreateTopics) {
        this.authorizer = authorizer;
        this.audit = new AuditLog(authorizer.isAuditOnly(), authorizer.plugin() != null);
        Stream.of(
                        new TopicApiGuards(authorizer.metadata(), autoCreateTopics).all(),
                        new GroupApiGuards(authorizer.metadata()).all(),
                        ShareApiGuards.all(),
                        StreamsApiGuards.all(),
                        TransactionApiGuards.all(),
                        new TokenApiGuards(authorizer.metadata()).all(),
                        MirrorApiGuards.all(),
                        TableApiGuards.all(),
                        ClusterApiGuards.all())
                .flatMap(List::stream)
                .forEach(guard -> byKey.put(guard.key(), guard));
    }

    /** {@link #around(ApiHandler)} for all of {@code handlers}. */
    public static HandlerRegistry around(HandlerRegistry handlers, Authorizer authorizer, boolean autoCreateTopics) {
        ApiGuards guards = new ApiGuards(authorizer, autoCreateTopics);
        return handlers.wrap(handler -> guards.around(handler));
    }

    /** Like {@link #around(HandlerRegistry, Authorizer, boolean)}, for the Kafka APIs of a controller listener. */
    public static HandlerRegistry aroundController(HandlerRegistry handlers, Authorizer authorizer) {
        ApiGuards guards = new ApiGuards(authorizer, false);
        guards.byKey.put(ApiKey.DESCRIBE_CLUSTER, ClusterApiGuards.describeControllers());
        return handlers.wrap(handler -> guards.around(handler));
    }

    /**
     * Returns a handler that passes on only what the client is authorized for.
     *
     * @throws IllegalStateException if the API has no guard, which would leave it open to all clients
     */
    @SuppressWarnings("unchecked") // The guard and the handler belong to the same API.
    public <Q extends Request> ApiHandler<Q> around(ApiHandler<Q> handler) {
        @Nullable ApiGuard<?, ?> guard = byKey.get(handler.key());
        if (guard == null) {
            if (UNRESTRICTED.contains(handler.key())) {
                return handler;
            }
            throw new IllegalStateException("No authorization guard is defined for " + handler.key());
        }
        @Nullable PluginAuthorizer plugin = authorizer.plugin();
        return new AuthorizingHandler<>(
                plugin != null && PluginAclHandler.serves(handler.key()) ? plugin.serveAcls(handler) : handler,
                (ApiGuard<Q, Response>) guard,
                authorizer,
                audit);
    }
}
