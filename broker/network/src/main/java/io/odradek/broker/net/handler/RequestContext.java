package io.odradek.broker.net.handler;

import io.odradek.log.shard.Shard;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a request's client and the connection that the request arrived on.
 *
 * @param clientId the client id from the request header; empty if absent
 * @param clientHost the client's IP address
 * @param principal the authenticated principal, or {@code User:ANONYMOUS}
 * @param byToken whether the client authenticated with a delegation token (KIP-48)
 * @param listener the name of the listener
 * @param shard the connection's event loop
 * @param withAuthorization identifies the ACLs that authorized the request: the same object as long as they are
 *     unchanged; null without ACLs
 * @param permissions the client's permissions on topics that the request does not name
 * @param pluginPrincipal the object that a principal builder returned, for an authorizer plug-in; null without a
 *     builder
 * @param brokerToken null unless the sender claims to be a broker
 */
public record RequestContext(
        short apiVersion,
        String clientId,
        String clientHost,
        String principal,
        boolean byToken,
        String listener,
        Shard shard,
        ClientSoftware software,
        @Nullable Object withAuthorization,
        TopicPermissions permissions,
        @Nullable Object pluginPrincipal,
        @Nullable UUID brokerToken) {
    /** The principal of an unauthenticated client. */
    static final String ANONYMOUS = "User:ANONYMOUS";

    public RequestContext(
            short apiVersion, String clientId, String clientHost, String principal, String listener, Shard shard) {
        this(
                apiVersion,
                clientId,
                clientHost,
                principal,
                false,
                listener,
                shard,
                ClientSoftware.UNKNOWN,
                null,
                TopicPermissions.ALL,
                null,
                null);
    }

    /**
     * Whether the client authenticated with its own credentials rather than with a delegation token, which anyone may
     * have passed on.
     */
    public boolean isAuthenticatedWithoutToken() {
        return !byToken && !principal.equals(ANONYMOUS);
    }

    /**
     * Whether the broker itself made the request, in which case no quota applies. Requests from a connection always
     * have a host.
     */
    public boolean isInternal() {
        return clientHost.isEmpty();
    }

    /** Returns a context for work that a client triggers but the cluster needs for itself. */
    public RequestContext asInternal() {
        return new RequestContext(
                apiVersion,
                clientId,
                "",
                principal,
                false,
                listener,
                shard,
                ClientSoftware.UNKNOWN,
                null,
                TopicPermissions.ALL,
                pluginPrincipal,
                brokerToken);
    }

    public RequestContext withAuthorization(Object acls, TopicPermissions granted) {
        return new RequestContext(
                apiVersion,
                clientId,
                clientHost,
                principal,
                byToken,
                listener,
                shard,
                software,
                acls,
                granted,
                pluginPrincipal,
                brokerToken);
    }
}
