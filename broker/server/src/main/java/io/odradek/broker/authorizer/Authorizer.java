package io.odradek.broker.authorizer;

import io.odradek.broker.authorizer.acl.AclIndex;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.broker.authorizer.acl.NodeAcls.AclIndexCache;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.quota.RegisteredBrokers;
import io.odradek.controller.image.ClusterImage;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The authorizer of one broker or controller. Decides by the ACLs in the cluster metadata, like Apache Kafka's
 * StandardAuthorizer, or by a plug-in. Thread-safe.
 */
public final class Authorizer {
    /**
     * The node's authorization settings.
     *
     * @param superUsers the principals that may do everything, such as {@code User:admin}
     * @param allowEveryoneIfNoAcl {@code allow.everyone.if.no.acl.found}
     * @param isBrokerPrincipal whether a principal is used by brokers
     * @param interBrokerListener the inter-broker listener
     */
    public record Policy(
            Set<String> superUsers,
            boolean allowEveryoneIfNoAcl,
            Predicate<String> isBrokerPrincipal,
            String interBrokerListener) {}

    public enum Mode {
        ENFORCE,
        /** Denials are logged, and the request is served. */
        AUDIT_ONLY
    }

    private final Policy policy;
    private final Mode mode;
    private final Supplier<ClusterImage> metadata;
    private final @Nullable PluginAuthorizer plugin;
    private final AclIndexCache indexes = new AclIndexCache();
    private final RegisteredBrokers brokerIds = new RegisteredBrokers();

    /** @param plugin decides instead of ACLs and super users; null for none */
    public Authorizer(Policy policy, Mode mode, Supplier<ClusterImage> metadata, @Nullable PluginAuthorizer plugin) {
        this.policy = policy;
        this.mode = mode;
        this.metadata = metadata;
        this.plugin = plugin;
    }

    public Supplier<ClusterImage> metadata() {
        return metadata;
    }

    public @Nullable PluginAuthorizer plugin() {
        return plugin;
    }

    public Policy policy() {
        return policy;
    }

    public AclIndex acls(ClusterImage image) {
        return indexes.of(image.access().acls());
    }

    public boolean isAuditOnly() {
        return mode == Mode.AUDIT_ONLY;
    }

    /**
     * Returns the client's permissions. With a plug-in, these are only what a broker may do without the plug-in being
     * called.
     */
    ClientPermissions permissionsOf(RequestContext context, ClusterImage image) {
        boolean broker = isBroker(context, image);
        return plugin != null
                ? new ClientPermissions(context.principal(), false, broker, _ -> false)
                : new ClientPermissions(
                        policy, indexes.of(image.access().acls()), context.principal(), context.clientHost(), broker);
    }

    /**
     * Whether another broker sent the request. The principal alone does not show that: on a plaintext listener everyone is
     * ANONYMOUS, and a client may share the brokers' user. Only a registered broker knows its token.
     */
    boolean isBroker(RequestContext context, ClusterImage image) {
        return context.listener().equals(policy.interBrokerListener())
                && brokerIds.contains(image, context.brokerToken())
                && (policy.isBrokerPrincipal().test(context.principal()) || hasClusterAction(context, image));
    }

    /** This is how brokers with per-host certificates are recognized. */
    private boolean hasClusterAction(RequestContext context, ClusterImage image) {
        return plugin == null
                && indexes.of(image.access().acls())
                        .allows(
                                context.principal(),
                                context.clientHost(),
                                AclOperation.CLUSTER_ACTION.cluster(),
                                false);
    }

    /** Whether the sender may be a restarted broker whose registration has not reached this node yet. */
    boolean mayBeRestartedBroker(RequestContext context) {
        return context.listener().equals(policy.interBrokerListener())
                && context.brokerToken() != null
                && !brokerIds.contains(metadata.get(), context.brokerToken());
    }
}
