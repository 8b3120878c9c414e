package io.odradek.broker.rights;

import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.HandlerRegistry;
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

/** Puts a guard before every handler. */
public final class Guards {
    /** What everybody may ask: what is spoken here, who one is, and how one fares. */
    private static final Set<ApiKey> FREE = EnumSet.of(
            ApiKey.API_VERSIONS,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKey.PUSH_TELEMETRY);

    private final Map<ApiKey, Guard<?, ?>> byKey = new EnumMap<>(ApiKey.class);
    private final Authority authority;
    private final Audit audit;

    /** @param createsTopics whether a topic comes into being by being asked for */
    public Guards(Authority authority, boolean createsTopics) {
        this.authority = authority;
        this.audit = new Audit(authority.isAuditOnly(), authority.plugin() != null);
        Stream.of(
                        new TopicGuards(authority.metadata(), createsTopics).all(),
                        new GroupGuards(authority.metadata()).all(),
                        ShareGuards.all(),
                        StreamsGuards.all(),
                        TransactionGuards.all(),
                        new TokenGuards(authority.metadata()).all(),
                        ClusterGuards.all())
                .flatMap(List::stream)
                .forEach(guard -> byKey.put(guard.key(), guard));
    }

    /** {@link #around(ApiHandler)} for all of {@code handlers}. */
    public static HandlerRegistry around(HandlerRegistry handlers, Authority authority, boolean createsTopics) {
        Guards guards = new Guards(authority, createsTopics);
        return handlers.with(handler -> guards.around(handler));
    }

    /**
     * The handler, asked only for what its clients may have.
     *
     * @throws IllegalStateException when its API has no guard: it would be open to everybody
     */
    @SuppressWarnings("unchecked") // Guard and handler are of one API.
    public <Q extends Request> ApiHandler<Q> around(ApiHandler<Q> handler) {
        @Nullable Guard<?, ?> guard = byKey.get(handler.key());
        if (guard == null) {
            if (FREE.contains(handler.key())) {
                return handler;
            }
            throw new IllegalStateException("nobody says who may ask for " + handler.key());
        }
        @Nullable PluginAuthorizer plugin = authority.plugin();
        return new GuardedHandler<>(
                plugin != null && PluginAclHandler.serves(handler.key()) ? plugin.serveAcls(handler) : handler,
                (Guard<Q, Response>) guard,
                authority,
                audit);
    }
}
