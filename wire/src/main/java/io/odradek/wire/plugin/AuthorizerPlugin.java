package io.odradek.wire.plugin;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An {@code Authorizer}. It makes every decision, including those about super users, and stores its own ACLs. Operations,
 * resource types, pattern types, permissions and errors are the Kafka protocol's codes.
 */
public interface AuthorizerPlugin {
    /**
     * Starts the plug-in and blocks until it is ready for every endpoint. Call it before serving requests; later calls return at
     * once.
     *
     * @throws PluginException if it fails or does not become ready
     */
    void start(String clusterId, int nodeId, List<Endpoint> endpoints, String interBrokerListener);

    /** Whether each action is allowed, in order. */
    CompletableFuture<List<Boolean>> authorize(Requester requester, List<Action> actions);

    /** The outcome for each ACL, in order. */
    CompletableFuture<List<Outcome>> createAcls(Requester requester, List<Acl> acls);

    /** The deleted ACLs for each filter, in order. */
    CompletableFuture<List<Matches>> deleteAcls(Requester requester, List<Acl> filters);

    CompletableFuture<Matches> describeAcls(Acl filter);

    /**
     * @param securityProtocol such as {@code SASL_SSL}
     */
    record Endpoint(String listener, String securityProtocol, String host, int port) {}

    /**
     * @param clientHost the client's IP address as a literal
     * @param securityProtocol such as {@code SASL_SSL}
     */
    record Requester(
            PluginPrincipal principal,
            String clientHost,
            String listener,
            String securityProtocol,
            int apiKey,
            int apiVersion,
            String clientId,
            int correlationId) {}

    /**
     * @param resourceName null asks whether the operation is allowed on any resource of the type
     * @param audited false where the decision only filters a response, so that the plug-in need not log a denial
     */
    record Action(int operation, int resourceType, @Nullable String resourceName, boolean audited) {}

    /** An ACL or a filter. Only a filter has null fields, which match anything. */
    record Acl(
            int resourceType,
            @Nullable String resourceName,
            int patternType,
            @Nullable String principal,
            @Nullable String host,
            int operation,
            int permission) {}

    record Outcome(short errorCode, @Nullable String errorMessage) {
        public static final Outcome OK = new Outcome((short) 0, null);
    }

    record Matches(Outcome outcome, List<Match> acls) {}

    record Match(Acl acl, Outcome outcome) {}
}
