package io.odradek.http.service;

import io.odradek.common.http.ClientIdentities;
import io.odradek.common.http.HttpListenerSettings;
import io.odradek.common.http.TableCatalog;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.common.schemas.SchemaService;
import io.odradek.common.schemas.SchemaServiceSettings;
import io.odradek.common.schemas.SchemaServiceStatus;
import io.odradek.common.schemas.validation.RecordValidator;
import io.odradek.common.version.BuildInfo;
import io.odradek.http.catalog.CatalogApi;
import io.odradek.http.proxy.RestProxy;
import io.odradek.http.proxy.shared.ProxySettings;
import io.odradek.http.registry.RegistryApi;
import io.odradek.http.registry.ServerIdentity;
import io.odradek.http.server.HttpLimits;
import io.odradek.http.server.JettyServer;
import io.odradek.http.server.ListenerConfig;
import io.odradek.http.server.Router;
import io.odradek.schemas.format.SchemaFormat;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.format.builtin.SchemaFormats;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.CompatibilityLevel;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.RegistryStats;
import io.odradek.schemas.registry.validation.RegistryValidator;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Assembles the registry, the validator and the HTTP listeners of one broker. Thread-safe. */
public final class DefaultSchemaService implements SchemaService {
    private final SchemaServiceSettings settings;
    private final Supplier<SchemaLog> log;
    private final ServiceLimits limits;
    private final Map<SchemaType, SchemaFormat> formats = new ConcurrentHashMap<>();

    /** Closes the listeners and what they use, the latest first. */
    private final Deque<Runnable> listenerClosers = new ConcurrentLinkedDeque<>();

    private volatile @Nullable SchemaRegistry registry;
    private boolean closed;

    public DefaultSchemaService(SchemaServiceSettings settings, Supplier<SchemaLog> log) {
        this.settings = settings;
        this.log = log;
        this.limits = new ServiceLimits(settings.heapBytes());
    }

    @Override
    public int serveRegistry(HttpListenerSettings listener) throws IOException {
        var identity =
                new ServerIdentity(settings.clusterId(), BuildInfo.CURRENT.version(), BuildInfo.CURRENT.commit());
        Router router = RegistryApi.router(registry(), identity);
        return serve("schema-registry", listener, limits.registryRequests(), router);
    }

    @Override
    public int serveRecords(HttpListenerSettings listener, ClientIdentities identities) throws IOException {
        HttpLimits requests = limits.proxyRequests();
        var proxy = new RestProxy(
                this::registry,
                identities,
                new ProxySettings(
                        settings.clusterId(),
                        settings.nodeId(),
                        settings.heapBytes(),
                        requests.maxRequests(),
                        requests.maxStreams(),
                        settings.autoCreateTopics(),
                        settings.proxyUrl(),
                        Duration.ofMillis(settings.consumerIdleMs())));
        listenerClosers.push(proxy::close);
        return serve("rest-proxy", listener, requests, proxy.router());
    }

    @Override
    public int serveCatalog(HttpListenerSettings listener, TableCatalog catalog) throws IOException {
        return serve("iceberg-catalog", listener, limits.registryRequests(), new CatalogApi(catalog).router());
    }

    private int serve(String name, HttpListenerSettings listener, HttpLimits requests, Router router)
            throws IOException {

        var config = new ListenerConfig(
                name,
                listener.address(),
                listener.tls(),
                requests,
                listener.hostNames(),
                listener.trustedOrigins(),
                listener.responses());
        JettyServer server = JettyServer.start(config, router, listener.authenticator(), listener.accessControl());
        listenerClosers.push(server::close);
        return server.port();
    }

    @Override
    public RecordValidator validator() {
        return new RegistryValidator(registry().index());
    }

    private SchemaRegistry registry() {
        @Nullable SchemaRegistry started = registry;
        return started != null ? started : startRegistry();
    }

    private synchronized SchemaRegistry startRegistry() {
        if (closed) {
            throw new IllegalStateException("The schema registry is shutting down");
        }
        @Nullable SchemaRegistry started = registry;
        if (started == null) {
            started = SchemaRegistry.start(
                    log.get(),
                    this::format,
                    new RegistrySettings(
                            CompatibilityLevel.valueOf(settings.defaultCompatibility()),
                            settings.modeMutable(),
                            RegistrySettings.DEFAULT.timeoutMs(),
                            limits.parsedCacheChars(),
                            ServiceLimits.registry(settings.registryBytes())));
            registry = started;
        }
        return started;
    }

    private SchemaFormat format(SchemaType type) {
        return formats.computeIfAbsent(type, _ -> SchemaFormats.of(type, limits.schemas()));
    }

    @Override
    public SchemaServiceStatus status() {
        @Nullable SchemaRegistry started = registry;
        if (started == null) {
            return SchemaServiceStatus.IDLE;
        }
        RegistryStats stats = started.stats();
        return new SchemaServiceStatus(
                started.index().isLoaded() ? SchemaServiceStatus.State.LOADED : SchemaServiceStatus.State.LOADING,
                started.problem().orElse(""),
                stats.nextOffset(),
                stats.subjects(),
                stats.versions(),
                stats.totalBytes(),
                stats.skippedRecords(),
                stats.ambiguousIds());
    }

    @Override
    public void closeListeners() {
        for (Runnable closer = listenerClosers.poll(); closer != null; closer = listenerClosers.poll()) {
            closer.run();
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        // First, so that requests that wait for the log fail at once.
        @Nullable SchemaRegistry started = registry;
        if (started != null) {
            started.close();
        }
        closeListeners();
    }
}
