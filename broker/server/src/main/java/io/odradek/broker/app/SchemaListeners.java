package io.odradek.broker.app;

import io.odradek.broker.app.hosted.HostedTools;
import io.odradek.broker.app.security.NodeTls;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.schemas.runtime.SchemaModules;
import io.odradek.broker.schemas.security.BrokerSecurity;
import io.odradek.broker.schemas.security.HttpSecurity;
import io.odradek.broker.schemas.security.HttpService;
import io.odradek.broker.tls.HttpsContext;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.HttpListenerSettings;
import io.odradek.config.HostPort;
import io.odradek.config.HttpAddress;
import io.odradek.config.SchemaKeys;
import io.odradek.config.SchemaKeys.HttpListenerKeys;
import io.odradek.config.node.BrokerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens {@code schema.registry.listener} and {@code rest.proxy.listener}, on the thread that starts the node. */
final class SchemaListeners {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaListeners.class);

    /** A listener, with the address that it is bound to. */
    record Opened(InetSocketAddress address, boolean https, HttpSecurity security) {}

    private final BrokerConfig config;
    private final BrokerRole broker;
    private final UnaryOperator<Authenticator> interceptor;
    private final List<Thread> certificateReloaders = new CopyOnWriteArrayList<>();
    private volatile @Nullable Opened registry;

    SchemaListeners(BrokerConfig config, BrokerRole broker, @Nullable Embedding embedding) {
        this.config = config;
        this.broker = broker;
        this.interceptor = embedding == null ? UnaryOperator.identity() : embedding.httpInterceptor();
    }

    /** Logs that a node without the broker role ignores the listeners, whose file it may share with the brokers. */
    static void reportIgnored(BrokerConfig config) {
        Stream.of(SchemaKeys.REGISTRY.listener(), SchemaKeys.PROXY.listener())
                .filter(key -> !config.get(key).isEmpty())
                .forEach(key -> LOG.info("Ignoring {}, because this node is not a broker.", key.name()));
    }

    /** Opens the listeners that are set. */
    void open() throws StartupException {
        boolean hasRegistry = !config.get(SchemaKeys.REGISTRY.listener()).isEmpty();
        boolean hasProxy = !config.get(SchemaKeys.PROXY.listener()).isEmpty();
        if (!hasRegistry && !hasProxy) {
            return;
        }
        BrokerSecurity node = broker.security();
        if (hasRegistry) {
            registry = open(node, HttpService.REGISTRY, Map.of());
        }
        if (hasProxy) {
            var _ = open(node, HttpService.PROXY, HostedTools.clientOverrides(config, SchemaKeys.PROXY_CLIENT));
        }
    }

    private Opened open(BrokerSecurity node, HttpService kind, Map<String, String> clientOverrides)
            throws StartupException {
        boolean isRegistry = kind == HttpService.REGISTRY;
        HttpListenerKeys keys = isRegistry ? SchemaKeys.REGISTRY : SchemaKeys.PROXY;
        keys.requireEnforced(config.originals().keySet());
        HttpAddress address = HttpAddress.parse(config.get(keys.listener()));
        HostPort configured = address.hostPort();
        try {
            // Resolved once, so that the address that is checked is the one that is bound.
            InetAddress host = InetAddress.getByName(configured.host().isEmpty() ? "0.0.0.0" : configured.host());
            HttpSecurity security = HttpSecurity.open(node, kind, address.https(), host, clientOverrides);
            SchemaModules.Listener listener = (service, port) -> {
                HttpListenerSettings settings = settings(keys, new InetSocketAddress(host, port), security);
                return isRegistry
                        ? service.serveRegistry(settings)
                        : service.serveRecords(settings, security.clientIdentities());
            };
            int port = broker.schemas().open(listener, configured.port());
            if (!security.keyStores().isEmpty()) {
                certificateReloaders.add(NodeTls.startReloader(security.keyStores()));
            }
            LOG.info("The {} is at {}", isRegistry ? "schema registry" : "REST proxy", address.localUrl(port));
            return new Opened(new InetSocketAddress(host, port), address.https(), security);
        } catch (IOException e) {
            throw new StartupException(
                    "%s=%s cannot be opened: %s"
                            .formatted(keys.listener().name(), config.get(keys.listener()), e.getMessage()),
                    e);
        }
    }

    private HttpListenerSettings settings(HttpListenerKeys keys, InetSocketAddress address, HttpSecurity security) {
        @Nullable HttpsContext tls = security.tls();
        List<String> hostNames = new ArrayList<>(config.get(keys.hostNames()));
        hostNames.add(address.getHostString());
        return new HttpListenerSettings(
                address,
                tls == null ? null : tls.settings(),
                Set.copyOf(hostNames),
                Set.copyOf(config.get(keys.trustedOrigins())),
                interceptor.apply(security.authenticator()),
                security.accessControl(),
                keys.equals(SchemaKeys.REGISTRY)
                        ? broker.schemas().registryResponses()
                        : broker.schemas().proxyResponses());
    }

    /** Empty unless {@code schema.registry.listener} is set. */
    Optional<Opened> registry() {
        return Optional.ofNullable(registry);
    }

    /** {@link SchemaModules} closes the ports. */
    void stopReloadingCertificates() {
        certificateReloaders.forEach(Thread::interrupt);
    }
}
