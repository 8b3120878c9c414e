package io.odradek.broker.app.security;

import io.grpc.ServerCredentials;
import io.odradek.broker.control.ControllerConnectionLimits;
import io.odradek.broker.control.ControllerConnector;
import io.odradek.broker.control.ControllerListener;
import io.odradek.broker.sasl.DelegationTokenCredentials;
import io.odradek.broker.sasl.LoginSettings;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.tls.ControllerTls;
import io.odradek.common.runtime.ExecutorShard;
import io.odradek.config.AddressLimit;
import io.odradek.config.BrokerKeys;
import io.odradek.config.NetKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodePrincipals;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.AuthorizerKeys;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.server.ControlAccess;
import io.odradek.controller.server.LocalController;
import io.odradek.log.io.Disk;
import io.odradek.wire.plugin.PrincipalBuilderPlugin;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the server and client security settings for controller connections from the configuration. Thread-safe. */
final class ControlSecurity implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlSecurity.class);
    private static final int UNLIMITED = Integer.MAX_VALUE;

    private final BrokerConfig config;
    private final NodeTopology plan;
    private final @Nullable ControllerTls tls;
    private final @Nullable SaslFactory sasl;
    private final @Nullable SaslLogin login;
    private final ControlAccess access;
    private final ExecutorShard adminLoop = new ExecutorShard("odradek-controller-admin");

    /**
     * Blocks while this node logs in at a KDC or a token endpoint.
     *
     * @param tls null if the controller listener has no keystore
     */
    ControlSecurity(BrokerConfig config, NodeTopology plan, @Nullable ControllerTls tls, Disk disk) {
        this.config = config;
        this.plan = plan;
        this.tls = tls;
        String protocol = Objects.requireNonNull(plan.protocols().get(plan.controllerListenerName()));
        this.sasl = protocol.startsWith("SASL") ? new SaslFactory(config, plan, new SecureRandom(), disk) : null;
        this.login = sasl == null ? null : Objects.requireNonNull(sasl.controllerLogin());
        @Nullable ControllerTls outgoing = protocol.endsWith("SSL") ? tls : null;
        @Nullable SaslLogin ownLogin = login;
        this.access = new ControlAccess(
                this::serverCredentials,
                protocol.equals("PLAINTEXT")
                        ? ControlAccess.OPEN.channelCredentials()
                        : () -> ControllerConnector.credentials(outgoing, ownLogin));
    }

    ControlAccess access() {
        return access;
    }

    private ServerCredentials serverCredentials(
            ControlAccess.ListenerContext listenerContext, LocalController controller) {
        String listener = plan.controllerListenerName();
        ControllerConnectionLimits limits = connectionLimits();
        boolean authenticates = tls != null || sasl != null;
        if (!authenticates && !config.get(AuthorizerKeys.CLASS_NAME).isEmpty()) {
            LOG.warn(
                    "The controller listener {} uses PLAINTEXT, so any client that reaches it bypasses"
                            + " the authorizer. Use SSL or SASL, or keep it on a trusted network.",
                    listener);
        }
        @Nullable
        PrincipalBuilderPlugin builder =
                authenticates ? config.plugins().principalBuilder(listener).orElse(null) : null;
        NodeAdmissionPolicy nodes =
                new NodeAdmissionPolicy(config, plan, builder == null ? this::isOwnUser : _ -> false, listenerContext);
        nodes.reportPlaintext(tls != null);
        ControllerListener.@Nullable Sasl logins = saslOf(listenerContext);
        ControllerAdminServer admin = new ControllerAdminServer(
                config,
                plan,
                new ControllerAdminServer.Security(nodes, () -> adminLogins(logins), tls),
                listenerContext,
                controller,
                adminLoop);
        return new ControllerListener(listener, tls, logins, builder, nodes, limits, admin.clients()).credentials();
    }

    /** Kafka clients log in with the same mechanisms and credentials as nodes. */
    private LoginSettings adminLogins(ControllerListener.@Nullable Sasl nodeLogins) {
        @Nullable
        PrincipalBuilderPlugin builder =
                config.plugins().principalBuilder(plan.controllerListenerName()).orElse(null);
        return nodeLogins == null
                ? new LoginSettings(
                        List.of(),
                        builder,
                        SecurityKeys.FAILURE_DELAY_MS.byDefault(),
                        SecurityKeys.RECEIVE_BYTES.byDefault())
                : new LoginSettings(
                        nodeLogins.mechanisms(), builder, nodeLogins.failureDelayMs(), nodeLogins.messageBytesMax());
    }

    private boolean isOwnUser(String user) {
        return login != null
                ? login.user().equals(user)
                : tls != null && tls.keys().isOwnPrincipal(user);
    }

    private ControllerListener.@Nullable Sasl saslOf(ControlAccess.ListenerContext listenerContext) {
        if (sasl == null || login == null) {
            return null;
        }
        String listener = plan.controllerListenerName();
        DelegationTokenCredentials noTokens =
                new DelegationTokenCredentials(null, Map::of, System::currentTimeMillis, new SecureRandom());
        return new ControllerListener.Sasl(
                sasl.mechanisms(
                        listener,
                        new ControllerCredentials(listenerContext, login, NodePrincipals.of(config)),
                        noTokens),
                sasl.receiveBytesMax(listener),
                sasl.failureDelayMs(listener));
    }

    /**
     * The listener's own limits, and the addresses that may not connect at all. Other broker-wide limits count only clients.
     */
    private ControllerConnectionLimits connectionLimits() {
        List<AddressLimit> overrides = config.get(NetKeys.CONNECTIONS_OF_ADDRESSES);
        boolean allowList = config.get(NetKeys.CONNECTIONS_PER_IP) == 0 && !overrides.isEmpty();
        Map<InetAddress, Integer> byAddress = new HashMap<>();
        for (AddressLimit limit : overrides) {
            if (allowList || limit.connections() == 0) {
                for (InetAddress address : addresses(limit.host())) {
                    byAddress.put(address, limit.connections() == 0 ? 0 : UNLIMITED);
                }
            }
        }
        return new ControllerConnectionLimits(
                config.get(BrokerKeys.ofListener(plan.controllerListenerName(), NetKeys.CONNECTIONS)),
                allowList ? 0 : UNLIMITED,
                byAddress,
                config.get(BrokerKeys.ofListener(plan.controllerListenerName(), NetKeys.CONNECTION_RATE)));
    }

    private static InetAddress[] addresses(String host) {
        try {
            return InetAddress.getAllByName(host);
        } catch (UnknownHostException e) {
            throw new ConfigException("%s contains the host %s, which cannot be resolved: correct or remove it."
                    .formatted(NetKeys.CONNECTIONS_OF_ADDRESSES.name(), ConfigKey.displayValue(host)));
        }
    }

    @Override
    public void close() {
        adminLoop.close();
        if (sasl != null) {
            sasl.close();
        }
    }
}
