package io.odradek.broker.rights;

import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.HandlerInFront;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import org.jspecify.annotations.Nullable;

/** Authorizes the requests of one API before its handler sees them. Thread-safe. */
record GuardedHandler<Q extends Request, R extends Response>(
        ApiHandler<Q> behind, Guard<Q, R> guard, Authority authority, Audit audit) implements HandlerInFront<Q> {
    /** A broker that may not fetch asks again as soon as it is answered. */
    static final long PAUSE_NANOS = 500_000_000;

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        ClusterImage image = authority.metadata().get();
        if (authority.isSuspended(image)) {
            behind.handle(context, request, responder);
            return;
        }
        @Nullable PluginAuthorizer plugin = authority.plugin();
        // Replication must not depend on a plug-in.
        if (plugin != null && !authority.isBroker(context, image)) {
            plugin.enqueue(this, context, request, responder);
            return;
        }
        Rights rights = authority.of(context, image);
        if (rights.areAll()) {
            audit.allowed(context, guard, request, rights);
            behind.handle(context, request, responder);
            return;
        }
        Object acls = image.access().acls();
        new GuardedRequest<>(this, context, new Decisions.OfAcls(rights, acls), responder)
                .enforce(request, Verdict.of(guard, request, rights), acls);
    }
}
