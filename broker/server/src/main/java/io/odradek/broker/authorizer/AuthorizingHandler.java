package io.odradek.broker.authorizer;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import org.jspecify.annotations.Nullable;

/** Authorizes the requests of one API before its handler sees them. Thread-safe. */
record AuthorizingHandler<Q extends Request, R extends Response>(
        ApiHandler<Q> delegate, ApiGuard<Q, R> guard, Authorizer authorizer, AuditLog audit)
        implements DelegatingHandler<Q> {
    /** Delays the denial of a fetch, because a follower retries as soon as it gets the response. */
    static final long DENIED_FETCH_DELAY_NANOS = 500_000_000;

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        ClusterImage image = authorizer.metadata().get();
        @Nullable PluginAuthorizer plugin = authorizer.plugin();
        // Replication must not depend on a plug-in.
        if (plugin != null && !authorizer.isBroker(context, image)) {
            plugin.enqueue(this, context, request, responder);
            return;
        }
        ClientPermissions permissions = authorizer.permissionsOf(context, image);
        if (permissions.isSuperUser()) {
            audit.allowed(context, guard, request, permissions);
            delegate.handle(context, request, responder);
            return;
        }
        Object acls = image.access().acls();
        new AuthorizedRequest<>(this, context, new AuthorizationDecisions.OfAcls(permissions, acls), responder)
                .enforce(request, AuthorizationResult.of(guard, request, permissions), acls);
    }
}
