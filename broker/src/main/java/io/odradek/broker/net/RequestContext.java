package io.odradek.broker.net;

import io.odradek.log.shard.Shard;
import org.jspecify.annotations.Nullable;

/**
 * Who asks, and how.
 *
 * @param clientId as the client calls itself; empty when it does not say
 * @param clientHost the address it connects from
 * @param principal on whose behalf, such as {@code User:ANONYMOUS}
 * @param byToken whether it showed a delegation token for that (KIP-48)
 * @param listener the name of the listener it came through
 * @param shard the connection's
 * @param withAuthorization the ACLs by which it was let in, always the same object for the same ones; null
 *     where there are none
 * @param permissions for topics that the request does not name
 * @param pluginPrincipal the object that a principal builder returned, for an authorizer plug-in; null without a builder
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
        @Nullable Object pluginPrincipal) {
    /** Who did not say who he is. */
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
                TopicPermissions.ALL);
    }

    public RequestContext(
            short apiVersion,
            String clientId,
            String clientHost,
            String principal,
            boolean byToken,
            String listener,
            Shard shard,
            ClientSoftware software,
            @Nullable Object authorizationVersion,
            TopicPermissions permissions) {
        this(apiVersion, clientId, clientHost, principal, byToken, listener, shard, software, authorizationVersion, permissions, null);
    }

    /** Whether it showed by itself who it is, without a token that somebody else may have passed on. */
    public boolean isAuthenticatedWithoutToken() {
        return !byToken && !principal.equals(ANONYMOUS);
    }

    /** Whether the broker acts for itself, so that no quota applies. Every connection has a host. */
    public boolean isInternal() {
        return clientHost.isEmpty();
    }

    /** For work that a client triggers but that the cluster needs for itself. */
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
                pluginPrincipal);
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
                pluginPrincipal);
    }
}
