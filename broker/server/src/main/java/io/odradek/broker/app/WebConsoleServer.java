package io.odradek.broker.app;

import io.odradek.broker.app.hosted.ConsoleRegistryConfigurer;
import io.odradek.broker.app.hosted.ControllerConsoleClientSource;
import io.odradek.broker.app.hosted.HostedTools;
import io.odradek.broker.app.hosted.OnDemandServer;
import io.odradek.broker.app.security.NodeTls;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.sasl.config.ConsoleOidcConfigurer;
import io.odradek.broker.sasl.config.InternalClientConfig;
import io.odradek.broker.tls.HttpsContext;
import io.odradek.broker.tls.KeyStoreReloader;
import io.odradek.broker.tls.TlsConfigurer;
import io.odradek.common.http.ConsoleHost;
import io.odradek.common.http.LoginThrottle;
import io.odradek.config.HostPort;
import io.odradek.config.HttpAddress;
import io.odradek.config.OperationKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.ControllerNode;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port of {@code console.listener}. Checks that the address is safe to expose, and loads the web console and its server at
 * the first connection, so that a node starts without them. Thread-safe.
 */
final class WebConsoleServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebConsoleServer.class);

    private final OnDemandServer server;
    private final Thread certificateReloader;

    private WebConsoleServer(OnDemandServer server, List<KeyStoreReloader<?>> keys) {
        this.server = server;
        this.certificateReloader = NodeTls.startReloader(keys);
    }

    /**
     * Returns empty if the console is disabled or fails to start; the node runs without it.
     *
     * @throws ConfigException if OIDC sign-in is configured but cannot be enforced
     */
    static Optional<WebConsoleServer> open(
            BrokerConfig config,
            NodeTopology plan,
            @Nullable BrokerRole broker,
            @Nullable ControllerNode controller,
            HostedTools tools,
            Disk disk) {
        Map<String, String> oidc = ConsoleOidcConfigurer.options(config, disk);
        String listener = config.get(OperationKeys.CONSOLE_LISTENER);
        if (listener.isEmpty()) {
            return Optional.empty();
        }
        if (broker != null && !oidc.isEmpty()) {
            requireTokenListener(broker);
        }
        try {
            HttpAddress address = HttpAddress.parse(listener);
            HostPort configured = address.hostPort();
            // Resolved once, so that the address that is checked is the one that is bound.
            InetAddress host = InetAddress.getByName(configured.host().isEmpty() ? "0.0.0.0" : configured.host());
            boolean allowsOpen = config.get(OperationKeys.CONSOLE_ALLOW_UNAUTHENTICATED);
            boolean signsIn = true;
            Supplier<Optional<InternalClientConfig>> clientSource;
            if (broker == null) {
                clientSource = new ControllerConsoleClientSource(config, Objects.requireNonNull(controller));
            } else {
                InternalClientConfig client = broker.internalClient(OperationKeys.CONSOLE_CLIENT, true);
                requireAuthenticationOrLoopback(host, client, allowsOpen);
                signsIn = client.requiresSignIn();
                clientSource = () -> Optional.of(client);
            }
            List<KeyStoreReloader<?>> keys = address.https()
                    ? List.of(HttpsContext.load(new TlsConfigurer(config, plan).console(), disk))
                    : List.of();
            HttpsContext tls = address.https() ? new HttpsContext(keys.getFirst(), null) : null;
            if (!host.isLoopbackAddress() && allowsOpen && (broker == null || !signsIn)) {
                LOG.warn(
                        "The web console at {} needs no sign-in on a PLAINTEXT cluster, because"
                                + " console.allow.unauthenticated=true. Publish its port only on a loopback address.",
                        configured);
            }
            if (tls == null && !host.isLoopbackAddress() && oidc.isEmpty() && signsIn) {
                LOG.warn(
                        "The web console receives passwords unencrypted. Set console.listener=https://{},"
                                + " unless a proxy in front of it terminates TLS.",
                        configured);
            }
            var registry = new ConsoleRegistryConfigurer(config, broker == null ? null : ownRegistry(broker));
            // The console reads the registry's certificate from this map at every handshake.
            Map<String, String> options = new ConcurrentHashMap<>(oidc);
            options.putAll(registry.options());
            options.put("node.id", String.valueOf(plan.nodeId()));
            options.put(
                    OperationKeys.CONSOLE_HOST_NAMES.name(),
                    String.join(",", config.get(OperationKeys.CONSOLE_HOST_NAMES)));
            ConsoleHost.Cluster cluster = () -> {
                registry.updateCertificate(options);
                return listener(clientSource.get(), host, !oidc.isEmpty(), allowsOpen);
            };
            LoginThrottle throttle = broker == null ? new LoginThrottle(System::nanoTime) : broker.loginThrottle();
            LongSupplier clockMs = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            var server = new OnDemandServer("console", new InetSocketAddress(host, configured.port()), port -> {
                var node = new ConsoleHost(port, tls == null ? null : tls.settings(), throttle, options, cluster);
                return tools.create("http.console.WebConsole", AutoCloseable.class, node, clockMs);
            });
            LOG.info("The console is at {}/", address.localUrl(server.port()));
            return Optional.of(new WebConsoleServer(server, keys));
        } catch (IOException | StartupException | ConfigException | IllegalArgumentException e) {
            LOG.warn("Failed to start the web console at console.listener={}: {}", listener, e.getMessage());
            return Optional.empty();
        }
    }

    private static ConsoleRegistryConfigurer.@Nullable OwnListener ownRegistry(BrokerRole broker) {
        return broker.schemaListeners()
                .registry()
                .map(listener -> {
                    HttpsContext tls = listener.security().tls();
                    return new ConsoleRegistryConfigurer.OwnListener(
                            listener.address(), tls == null ? null : tls::certificate);
                })
                .orElse(null);
    }

    private static void requireTokenListener(BrokerRole broker) {
        try {
            ConsoleOidcConfigurer.requireTokenListener(broker.internalClient(OperationKeys.CONSOLE_CLIENT, true));
        } catch (StartupException e) {
            throw new ConfigException(OperationKeys.CONSOLE_CLIENT.name() + " cannot be used: " + e.getMessage());
        }
    }

    /** Checked for every request: brokers may restart with different listeners while a controller keeps running. */
    static ConsoleHost.Listener listener(
            Optional<InternalClientConfig> known, InetAddress host, boolean usesOidc, boolean allowsOpen)
            throws IOException {
        InternalClientConfig client = known.orElseThrow(
                () -> new IOException(
                        "no broker is registered with this controller yet. Start a broker and a majority of the controllers, then reload."));
        requireAuthenticationOrLoopback(host, client, allowsOpen);
        if (usesOidc) {
            try {
                ConsoleOidcConfigurer.requireTokenListener(client);
            } catch (ConfigException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return new ConsoleHost.Listener(client.settings(), client.requiresSignIn() ? client.mechanisms() : List.of());
    }

    /** {@code allowsOpen} covers only PLAINTEXT, so that it never lends the console's password or certificate to others. */
    private static void requireAuthenticationOrLoopback(
            InetAddress host, InternalClientConfig client, boolean allowsOpen) throws IOException {
        boolean open =
                allowsOpen && "PLAINTEXT".equalsIgnoreCase(client.settings().get("security.protocol"));
        if (!host.isLoopbackAddress() && !client.requiresSignIn() && !open) {
            throw new IOException(
                    "it would be open to unauthenticated users. Use a loopback address, or require"
                            + " sign-in: provide a SCRAM or PLAIN listener, or an OAUTHBEARER listener with"
                            + " console.oidc.issuer.url, and omit sasl.jaas.config from"
                            + " console.client.config. For a PLAINTEXT cluster in containers, see console.allow.unauthenticated.");
        }
    }

    @Override
    public void close() {
        certificateReloader.interrupt();
        server.close();
    }
}
