package io.odradek.broker.app.security;

import io.odradek.broker.authorizer.acl.NodeAcls;
import io.odradek.broker.control.ControllerAdmission;
import io.odradek.broker.control.PeerIdentity;
import io.odradek.broker.tls.TlsConfigurer;
import io.odradek.config.NodeKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodePrincipals;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.AuthorizerKeys;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.server.ControlAccess;
import io.odradek.wire.runtime.ControlPeer;
import io.odradek.wire.upgrade.CertificateAdmission;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which peers of the controller listener are nodes. With {@code node.principal}, each is the node that it names.
 * Otherwise a peer may act as any node if it has this node's principal or, as in Apache Kafka, the permission ClusterAction.
 * Thread-safe.
 */
final class NodeAdmissionPolicy implements ControllerAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAdmissionPolicy.class);
    private static final String USER = "User:";
    private static final String ANONYMOUS = "User:ANONYMOUS";

    private final String listener;
    private final boolean byCertificate;
    private final boolean allowsPlaintext;
    private final boolean alsoAnonymous;
    private final Predicate<String> isOwnUser;
    private final ControlAccess.ListenerContext listenerContext;
    private final Optional<NodePrincipals> names;
    private final Set<String> superUsers;
    private final String authorizer;
    private final boolean allowEveryone;
    private final NodeAcls acls = new NodeAcls();

    /**
     * @param isOwnUser tests whether a user name is this node's own
     */
    NodeAdmissionPolicy(
            BrokerConfig config,
            NodeTopology plan,
            Predicate<String> isOwnUser,
            ControlAccess.ListenerContext listenerContext) {
        TlsConfigurer tls = new TlsConfigurer(config, plan);
        this.listener = plan.controllerListenerName();
        this.byCertificate = "SSL".equals(plan.protocols().get(listener));
        this.allowsPlaintext = tls.allowsPlaintextPeers();
        this.alsoAnonymous = tls.controllerPeersAreAnonymous();
        this.isOwnUser = isOwnUser;
        this.listenerContext = listenerContext;
        this.names = NodePrincipals.of(config);
        this.superUsers = Set.copyOf(config.get(SecurityKeys.SUPER_USERS));
        this.authorizer = config.get(AuthorizerKeys.AUDIT_ONLY) ? "" : config.get(AuthorizerKeys.CLASS_NAME);
        this.allowEveryone = config.get(SecurityKeys.ALLOW_EVERYONE);
        boolean admitsOthers = names.isEmpty() && (authorizer.isEmpty() || admitsByAcl());
        if (listenerContext.hadNarrowAdmission() && byCertificate && !allowsPlaintext && admitsOthers) {
            throw new ConfigException(CertificateAdmission.REFUSAL.formatted(listener));
        }
    }

    /** Warns at startup if a listener that has a keystore admits plaintext peers. */
    void reportPlaintext(boolean hasKeystore) {
        if (allowsPlaintext && hasKeystore) {
            LOG.warn(
                    "The controller listener {} gives full permissions to plaintext peers. Once every"
                            + " node uses TLS, map it to SSL and remove {}.",
                    listener,
                    NodeKeys.CONTROLLER_ALLOWS_PLAINTEXT.name());
        }
    }

    @Override
    public boolean allowsPlaintext() {
        return allowsPlaintext;
    }

    @Override
    public Optional<String> denialReason(PeerIdentity peer, int node) {
        if (allowsPlaintext()) {
            return Optional.empty();
        }
        return switch (peer) {
            case PeerIdentity.Unknown(String reason) -> Optional.of(reason);
            case PeerIdentity.Authenticated(String principal, String host) ->
                names.map(nodeNames -> checkByName(nodeNames, principal, node))
                        .orElseGet(() -> checkByPermission(principal, host))
                        .map(problem -> "the %s of '%s' is %s"
                                .formatted(
                                        byCertificate ? "certificate" : "login",
                                        ConfigKey.displayValue(user(principal)),
                                        problem));
        };
    }

    /**
     * Why {@code peer} may not send Kafka admin requests; empty if it may, subject to the authorizer. Besides nodes, only
     * principals that the operator has named as the cluster's administrators may: without an authorizer, or with
     * {@code allow.everyone.if.no.acl.found}, any other peer would otherwise gain every permission.
     */
    Optional<String> adminDenialReason(PeerIdentity peer) {
        if (denialReason(peer, ControlPeer.ANY_NODE).isEmpty()) {
            return Optional.empty();
        }
        return switch (peer) {
            case PeerIdentity.Unknown(String reason) -> Optional.of(reason);
            case PeerIdentity.Authenticated(String principal, String host) ->
                superUsers.contains(principal) || hasAlterAcl(principal, host)
                        ? Optional.empty()
                        : Optional.of("'%s' is neither a node nor an administrator; add it to super.users%s"
                                .formatted(
                                        ConfigKey.displayValue(principal),
                                        admitsByAcl() ? ", or allow it Alter on the cluster" : ""));
        };
    }

    /** Whether the permissions of {@code principal} depend on the ACLs in the metadata. */
    boolean dependsOnAcls(String principal) {
        return authorizer.equals(AuthorizerKeys.STANDARD) && !superUsers.contains(principal);
    }

    private boolean admitsByAcl() {
        return authorizer.equals(AuthorizerKeys.STANDARD);
    }

    private boolean hasAlterAcl(String principal, String host) {
        return admitsByAcl() && acls.allowsAlter(listenerContext.committed().get(), principal, host);
    }

    private static Optional<String> checkByName(NodePrincipals nodeNames, String principal, int node) {
        if (node == ControlPeer.ANY_NODE) {
            return principal.startsWith(USER) && nodeNames.isNode(user(principal))
                    ? Optional.empty()
                    : Optional.of("not a node identity according to node.principal");
        }
        return principal.equals(USER + nodeNames.of(node))
                ? Optional.empty()
                : Optional.of("not that of node %d, which node.principal defines as '%s'"
                        .formatted(node, nodeNames.of(node)));
    }

    private Optional<String> checkByPermission(String principal, String host) {
        if (superUsers.contains(principal) || (principal.startsWith(USER) && isOwnUser.test(user(principal)))) {
            return Optional.empty();
        }
        return hasClusterAction(principal, host) || (alsoAnonymous && hasClusterAction(ANONYMOUS, host))
                ? Optional.empty()
                : Optional.of(
                        "not a node identity: set node.principal, add it to super.users, or allow it ClusterAction");
    }

    private boolean hasClusterAction(String principal, String host) {
        if (authorizer.isEmpty() || superUsers.contains(principal)) {
            return true;
        }
        // Without metadata, a Deny would be missed.
        ClusterImage image = listenerContext.committed().get();
        return authorizer.equals(AuthorizerKeys.STANDARD)
                && !image.clusterId().isEmpty()
                && acls.allowsClusterAction(image, allowEveryone, principal, host);
    }

    private static String user(String principal) {
        return principal.startsWith(USER) ? principal.substring(USER.length()) : principal;
    }
}
