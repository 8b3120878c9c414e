package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodeNames;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.config.TlsPlan;
import io.odradek.broker.control.Admission;
import io.odradek.broker.control.PeerIdentity;
import io.odradek.broker.rights.NodeAcls;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.SecurityLevel;
import io.odradek.controller.image.config.AuthorizerKeys;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.NodeKeys;
import io.odradek.controller.image.config.SecurityKeys;
import io.odradek.controller.server.ControlAccess;
import io.odradek.wire.runtime.ControlPeer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which peers of the controller listener are nodes. With {@code node.principal}, each is the node that it names.
 * Otherwise a peer may act as any node if it has this node's principal or, as in Apache Kafka, the permission ClusterAction.
 * Thread-safe.
 */
final class KnownNodes implements Admission {
    private static final Logger LOG = LoggerFactory.getLogger(KnownNodes.class);
    private static final String USER = "User:";
    private static final String ANONYMOUS = "User:ANONYMOUS";

    private final String listener;
    private final boolean byCertificate;
    private final TlsPlan.PlaintextPeers plaintext;
    private final boolean alsoAnonymous;
    private final Predicate<String> isOwn;
    private final ControlAccess.Facts facts;
    private final Optional<NodeNames> names;
    private final Set<String> superUsers;
    private final String authorizer;
    private final boolean allowEveryone;
    private final NodeAcls acls = new NodeAcls();
    private final AtomicBoolean reportedLegacy = new AtomicBoolean();

    /** @param isOwn whether this node has a user name */
    KnownNodes(BrokerConfig config, NodePlan plan, Predicate<String> isOwn, ControlAccess.Facts facts) {
        TlsPlan tls = new TlsPlan(config, plan);
        this.listener = plan.controllers();
        this.byCertificate = "SSL".equals(plan.protocols().get(listener));
        this.plaintext = tls.plaintextPeers();
        this.alsoAnonymous = tls.controllerPeersAreAnonymous();
        this.isOwn = isOwn;
        this.facts = facts;
        this.names = NodeNames.of(config);
        this.superUsers = Set.copyOf(config.get(SecurityKeys.SUPER_USERS));
        this.authorizer = config.get(AuthorizerKeys.AUDIT_ONLY) ? "" : config.get(AuthorizerKeys.CLASS_NAME);
        this.allowEveryone = config.get(SecurityKeys.ALLOW_EVERYONE);
    }

    /** Logs at the start what the listener does with plaintext peers, if it has keys. */
    void reportPlaintext(boolean hasKeys) {
        if (plaintext == TlsPlan.PlaintextPeers.ALWAYS && hasKeys) {
            LOG.warn(
                    "The controller listener {} gives full rights to plaintext peers. Once every node uses TLS, map it to SSL and remove {}.",
                    listener,
                    NodeKeys.CONTROLLER_ALLOWS_PLAINTEXT.name());
        } else if (plaintext == TlsPlan.PlaintextPeers.WHILE_LEGACY && !allowsPlaintext()) {
            LOG.info(
                    "The controller listener {} requires TLS and a certificate, although its ssl.client.auth is requested. {}=true admits plaintext peers during a migration.",
                    listener,
                    NodeKeys.CONTROLLER_ALLOWS_PLAINTEXT.name());
        }
    }

    @Override
    public boolean allowsPlaintext() {
        boolean legacy = plaintext == TlsPlan.PlaintextPeers.WHILE_LEGACY
                && facts.securityLegacy().getAsBoolean();
        if (legacy && !reportedLegacy.getAndSet(true)) {
            LOG.error(
                    "The controller listener {} gives full rights to plaintext peers, because its ssl.client.auth is requested and {} is 0. Once every node uses TLS, run: {}",
                    listener,
                    SecurityLevel.FEATURE,
                    SecurityLevel.UPGRADE_COMMAND);
        }
        return legacy || plaintext == TlsPlan.PlaintextPeers.ALWAYS;
    }

    @Override
    public Optional<String> flaw(PeerIdentity peer, int node) {
        if (allowsPlaintext()) {
            return Optional.empty();
        }
        return switch (peer) {
            case PeerIdentity.Unknown(String why) -> Optional.of(why);
            case PeerIdentity.Authenticated(String principal, String host) ->
                names.map(by -> flawByName(by, principal, node))
                        .orElseGet(() -> flawByPermission(principal, host))
                        .map(what -> "the %s of '%s' is %s"
                                .formatted(
                                        byCertificate ? "certificate" : "login",
                                        ConfigKey.shown(user(principal)),
                                        what));
        };
    }

    private static Optional<String> flawByName(NodeNames by, String principal, int node) {
        if (node == ControlPeer.ANY_NODE) {
            return principal.startsWith(USER) && by.isNode(user(principal))
                    ? Optional.empty()
                    : Optional.of("no node's by node.principal");
        }
        return principal.equals(USER + by.of(node))
                ? Optional.empty()
                : Optional.of("not that of node %d, which is '%s' by node.principal".formatted(node, by.of(node)));
    }

    private Optional<String> flawByPermission(String principal, String host) {
        if (superUsers.contains(principal) || (principal.startsWith(USER) && isOwn.test(user(principal)))) {
            return Optional.empty();
        }
        // Earlier releases admitted no other certificate, and an upgrade alone must not admit more.
        if (byCertificate && facts.securityLegacy().getAsBoolean()) {
            return Optional.of("no node's: set node.principal, or name it in super.users");
        }
        return hasClusterAction(principal, host) || (alsoAnonymous && hasClusterAction(ANONYMOUS, host))
                ? Optional.empty()
                : Optional.of("no node's: set node.principal, name it in super.users, or allow it ClusterAction");
    }

    private boolean hasClusterAction(String principal, String host) {
        if (authorizer.isEmpty() || superUsers.contains(principal)) {
            return true;
        }
        // Without metadata, a Deny would be missed.
        ClusterImage image = facts.committed().get();
        return authorizer.equals(AuthorizerKeys.STANDARD)
                && !image.clusterId().isEmpty()
                && acls.allowsClusterAction(image, allowEveryone, principal, host);
    }

    private static String user(String principal) {
        return principal.startsWith(USER) ? principal.substring(USER.length()) : principal;
    }
}
