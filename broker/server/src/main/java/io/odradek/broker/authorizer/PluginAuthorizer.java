package io.odradek.broker.authorizer;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.plugin.AuthorizerPlugin;
import io.odradek.wire.plugin.PluginPrincipal;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls an {@code Authorizer} plug-in. A request waits for the plug-in's decisions without blocking its event loop. No
 * decision is reused for another request, except for regex subscriptions. Thread-safe.
 */
public final class PluginAuthorizer {

    record Client(String principal, String host, String listener) {}

    /** Holding it keeps a client's decisions for its later requests. */
    record RegexClient(Client client, DescribableTopics topics) {}

    private final AuthorizerPlugin plugin;
    private final Map<String, String> protocols;
    private final @Nullable AuthorizationQueues queues;
    private final ShareSessionTopics shareSessions;

    /** An entry lasts while a group holds the permissions of a member's last heartbeat, so the limit on members bounds it. */
    private final Map<Client, WeakReference<RegexClient>> regexClients = new WeakHashMap<>();

    /**
     * @param protocols the security protocol of each listener
     * @param ordered whether the requests of a connection must be handled in order; forwarded requests have no
     *     connection
     */
    public PluginAuthorizer(
            AuthorizerPlugin plugin, Map<String, String> protocols, boolean ordered, int shareSessionsMax) {
        this.shareSessions = new ShareSessionTopics(shareSessionsMax);
        this.queues = ordered ? new AuthorizationQueues() : null;
        this.plugin = plugin;
        this.protocols = Map.copyOf(protocols);
    }

    /** Serves the ACL API of {@code builtIn} through the plug-in, which stores its own ACLs. */
    <Q extends Request> ApiHandler<Q> serveAcls(ApiHandler<Q> builtIn) {
        return new PluginAclHandler<>(builtIn, plugin, this);
    }

    /**
     * Authorizes and handles a request after the earlier requests of its connection. Called on the connection's event
     * loop.
     */
    <Q extends Request, R extends Response> void enqueue(
            AuthorizingHandler<Q, R> guarded, RequestContext context, Q request, Responder responder) {
        Consumer<Runnable> task =
                next -> new PluginAuthorizedRequest<>(this, guarded, context, request, responder, next).start();
        if (queues == null) {
            task.accept(() -> {});
        } else {
            queues.add(context, task);
        }
    }

    ShareSessionTopics shareSessions() {
        return shareSessions;
    }

    synchronized RegexClient regexClient(RequestContext context) {
        var client = new Client(context.principal(), context.clientHost(), context.listener());
        @Nullable WeakReference<RegexClient> reference = regexClients.get(client);
        @Nullable RegexClient held = reference == null ? null : reference.get();
        if (held == null) {
            held = new RegexClient(client, new DescribableTopics());
            regexClients.put(client, new WeakReference<>(held));
        }
        return held;
    }

    /**
     * Returns whether each action is allowed. Completes on another thread, and never exceptionally.
     *
     * @param audited false if the decisions only filter a response
     */
    CompletableFuture<Map<AclAction, Boolean>> authorize(
            RequestContext context, ApiKey key, List<AclAction> required, boolean audited) {
        return authorize(requester(context, key), required, audited);
    }

    public CompletableFuture<Map<AclAction, Boolean>> authorize(
            AuthorizerPlugin.Requester requester, List<AclAction> required, boolean audited) {
        List<AuthorizerPlugin.Action> actions = required.stream()
                .map(action -> new AuthorizerPlugin.Action(
                        action.operation().code(), action.resource().code(), action.name(), audited))
                .toList();
        return plugin.authorize(requester, actions).handle((results, failure) -> {
            boolean usable = failure == null && results.size() == required.size();
            Map<AclAction, Boolean> decided = new HashMap<>();
            for (int i = 0; i < required.size(); i++) {
                decided.put(required.get(i), usable && results.get(i));
            }
            return decided;
        });
    }

    AuthorizerPlugin.Requester requester(RequestContext context, ApiKey key) {
        return new AuthorizerPlugin.Requester(
                PluginPrincipal.of(context.principal(), context.pluginPrincipal()),
                context.clientHost(),
                context.listener(),
                protocols.getOrDefault(context.listener(), "PLAINTEXT"),
                key.id(),
                context.apiVersion(),
                context.clientId(),
                -1);
    }
}
