package io.odradek.broker.app;

import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodeNames;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.control.ConnectionCaps;
import io.odradek.broker.control.ControllerConnector;
import io.odradek.broker.control.ControllerListener;
import io.odradek.broker.security.SaslLogin;
import io.odradek.broker.security.TokenLogins;
import io.odradek.broker.tls.ControlTls;
import io.odradek.controller.image.config.AddressLimit;
import io.odradek.controller.image.config.AuthorizerKeys;
import io.odradek.controller.image.config.BrokerKeys;
import io.odradek.controller.image.config.ConfigException;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.NetKeys;
import io.odradek.controller.server.ControlAccess;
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

/** Assembles both ends of the connections to controllers from the configuration. Thread-safe. */
final class ControlSecurity implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlSecurity.class);
    private static final int UNLIMITED = Integer.MAX_VALUE;

    private final BrokerConfig config;
    private final NodePlan plan;
    private final @Nullable ControlTls tls;
    private final @Nullable SaslFactory sasl;
    private final @Nullable SaslLogin login;
    private final ControlAccess access;

    /**
     * Blocks while this node logs in at a KDC or a token endpoint.
     *
     * @param tls null where the controller listener has no keys
     */
    ControlSecurity(BrokerConfig config, NodePlan plan, @Nullable ControlTls tls, Disk disk) {
        this.config = config;
        this.plan = plan;
        this.tls = tls;
        String protocol = Objects.requireNonNull(plan.protocols().get(plan.controllers()));
        this.sasl = protocol.startsWith("SASL") ? new SaslFactory(config, plan, new SecureRandom(), disk) : null;
        this.login = sasl == null ? null : Objects.requireNonNull(sasl.controllerLogin());
        @Nullable ControlTls outgoing = protocol.endsWith("SSL") ? tls : null;
        @Nullable SaslLogin own = login;
        this.access = new ControlAccess(
                this::accepting,
                protocol.equals("PLAINTEXT")
                        ? ControlAccess.OPEN.connecting()
                        : () -> ControllerConnector.credentials(outgoing, own));
    }

    ControlAccess access() {
        return access;
    }

    private ServerCredentials accepting(ControlAccess.Facts facts) {
        String listener = plan.controllers();
        ConnectionCaps caps = caps();
        boolean authenticates = tls != null || sasl != null;
        if (!authenticates && !config.get(AuthorizerKeys.CLASS_NAME).isEmpty()) {
            LOG.warn(
                    "The controller listener {} uses PLAINTEXT, so whoever reaches it bypasses the authorizer. Use SSL or SASL, or keep it on a trusted network.",
                    listener);
        }
        if (!authenticates && caps.isUnlimited()) {
            return InsecureServerCredentials.create();
        }
        @Nullable
        PrincipalBuilderPlugin builder =
                authenticates ? config.plugins().principalBuilder(listener).orElse(null) : null;
        KnownNodes nodes = new KnownNodes(config, plan, builder == null ? this::isOwn : _ -> false, facts);
        nodes.reportPlaintext(tls != null);
        return new ControllerListener(listener, tls, saslOf(facts), builder, nodes, caps).credentials();
    }

    private boolean isOwn(String user) {
        return login != null
                ? login.user().equals(user)
                : tls != null && tls.keys().isOwn(user);
    }

    private ControllerListener.@Nullable Sasl saslOf(ControlAccess.Facts facts) {
        if (sasl == null || login == null) {
            return null;
        }
        String listener = plan.controllers();
        TokenLogins noTokens = new TokenLogins(null, Map::of, System::currentTimeMillis, new SecureRandom());
        return new ControllerListener.Sasl(
                sasl.mechanisms(listener, new ControllerCredentials(facts, login, NodeNames.of(config)), noTokens),
                sasl.receiveBytesMax(listener),
                sasl.failureDelayMs(listener));
    }

    /**
     * The listener's own limits, and the addresses that may not connect at all. Other broker-wide limits count only clients.
     */
    private ConnectionCaps caps() {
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
        return new ConnectionCaps(
                config.get(BrokerKeys.ofListener(plan.controllers(), NetKeys.CONNECTIONS)),
                allowList ? 0 : UNLIMITED,
                byAddress,
                config.get(BrokerKeys.ofListener(plan.controllers(), NetKeys.CONNECTION_RATE)));
    }

    private static InetAddress[] addresses(String host) {
        try {
            return InetAddress.getAllByName(host);
        } catch (UnknownHostException e) {
            throw new ConfigException("%s has the host %s, which cannot be resolved: correct or remove it."
                    .formatted(NetKeys.CONNECTIONS_OF_ADDRESSES.name(), ConfigKey.shown(host)));
        }
    }

    @Override
    public void close() {
        if (sasl != null) {
            sasl.close();
        }
    }
}
