package io.odradek.broker.app;

import io.odradek.broker.app.hosted.HostedTools;
import io.odradek.broker.app.security.NodeTls;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.schemas.runtime.SchemaModules;
import io.odradek.broker.schemas.security.HttpSecurity;
import io.odradek.broker.schemas.security.HttpService;
import io.odradek.broker.tables.EmbeddedCatalog;
import io.odradek.broker.tls.HttpsContext;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.HttpListenerSettings;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.schemas.SchemaService;
import io.odradek.config.HostPort;
import io.odradek.config.HttpAddress;
import io.odradek.config.SchemaKeys;
import io.odradek.config.SchemaKeys.HttpListenerKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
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

/** Opens the listeners of the schema registry, the REST proxy and the Iceberg catalog, on the thread that starts the node. */
final class SchemaListeners {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaListeners.class);

    /** A listener, with the address that it is bound to. */
    record Opened(InetSocketAddress address, boolean https, HttpSecurity security) {}

    private interface Server {
        /** Returns the bound port. */
        int serve(SchemaService service, HttpListenerSettings settings, HttpSecurity security) throws IOException;
    }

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
        Stream.of(HttpService.values())
                .map(service -> service.keys().listener())
                .filter(key -> !config.get(key).isEmpty())
                .forEach(key -> LOG.info("Ignoring {}, because this node is not a broker.", key.name()));
    }

    /** Opens the listeners that are set. */
    void open() throws StartupException {
        if (isSet(HttpService.REGISTRY)) {
            registry = open(HttpService.REGISTRY, Map.of(), (service, settings, _) -> service.serveRegistry(settings));
        }
        if (isSet(HttpService.PROXY)) {
            var _ = open(
                    HttpService.PROXY,
                    HostedTools.clientOverrides(config, SchemaKeys.PROXY_CLIENT),
                    (service, settings, security) -> service.serveRecords(settings, security.clientIdentities()));
        }
        if (isSet(HttpService.CATALOG)) {
            ObjectStore store = broker.core()
                    .objectStore()
                    .orElseThrow(
                            () -> new ConfigException(
                                    "iceberg.catalog.listener needs the object store that has the tables: set remote.log.storage.system.enable=true."));
            var catalog = new EmbeddedCatalog(broker.core().view(), store, new ObjectStoreConfig(config.originals()));
            var _ = open(
                    HttpService.CATALOG, Map.of(), (service, settings, _) -> service.serveCatalog(settings, catalog));
        }
    }

    private boolean isSet(HttpService kind) {
        return !config.get(kind.keys().listener()).isEmpty();
    }

    private Opened open(HttpService kind, Map<String, String> clientOverrides, Server server) throws StartupException {
        HttpListenerKeys keys = kind.keys();
        keys.requireEnforced(config.originals().keySet());
        HttpAddress address = HttpAddress.parse(config.get(keys.listener()));
        HostPort configured = address.hostPort();
        try {
            // Resolved once, so that the address that is checked is the one that is bound.
            InetAddress host = InetAddress.getByName(configured.host().isEmpty() ? "0.0.0.0" : configured.host());
            HttpSecurity security = HttpSecurity.open(broker.security(), kind, address.https(), host, clientOverrides);
            SchemaModules.Listener listener = (service, port) ->
                    server.serve(service, settings(kind, new InetSocketAddress(host, port), security), security);
            int port = broker.schemas().open(listener, configured.port());
            if (!security.keyStores().isEmpty()) {
                certificateReloaders.add(NodeTls.startReloader(security.keyStores()));
            }
            LOG.info("The {} is at {}", kind.title(), address.localUrl(port));
            return new Opened(new InetSocketAddress(host, port), address.https(), security);
        } catch (IOException e) {
            throw new StartupException(
                    "%s=%s cannot be opened: %s"
                            .formatted(keys.listener().name(), config.get(keys.listener()), e.getMessage()),
                    e);
        }
    }

    private HttpListenerSettings settings(HttpService kind, InetSocketAddress address, HttpSecurity security) {
        HttpListenerKeys keys = kind.keys();
        @Nullable HttpsContext tls = security.tls();
        List<String> hostNames = new ArrayList<>(config.get(keys.hostNames()));
        hostNames.add(address.getHostString());
        NodeTopology.of(config)
                .advertised()
                .forEach(listener -> hostNames.add(listener.address().host()));
        if (kind == HttpService.PROXY) {
            // The proxy itself sends its consumers there.
            Optional.ofNullable(config.originals().get("rest.proxy.advertised.url"))
                    .map(url -> url.strip().replaceAll("^\\w+://|/.*", ""))
                    .ifPresent(hostNames::add);
        }
        return new HttpListenerSettings(
                address,
                tls == null ? null : tls.settings(),
                Set.copyOf(hostNames),
                Set.copyOf(config.get(keys.trustedOrigins())),
                interceptor.apply(security.authenticator()),
                security.accessControl(),
                switch (kind) {
                    case REGISTRY -> broker.schemas().registryResponses();
                    case PROXY -> broker.schemas().proxyResponses();
                    case CATALOG -> broker.schemas().catalogResponses();
                });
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
