package io.odradek.broker.schemas.runtime;

import io.odradek.broker.schemas.store.TopicSchemaLog;
import io.odradek.common.http.HttpResponseCounts;
import io.odradek.common.schemas.SchemaService;
import io.odradek.common.schemas.SchemaServiceSettings;
import io.odradek.common.schemas.SchemaServiceStatus;
import io.odradek.common.schemas.validation.RecordValidator;
import io.odradek.config.HttpAddress;
import io.odradek.config.LimitKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.SchemaKeys;
import io.odradek.config.node.BrokerConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schema modules of one broker. They are loaded when first needed, and restarted if {@code _schemas} is replaced.
 * Thread-safe: the lock orders opening, restarting and closing, and the methods that never block do not take it.
 */
public final class SchemaModules {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaModules.class);

    /** Supplies the class loader that has the schema modules. May block. */
    public interface Libraries {
        ClassLoader loader() throws IOException;
    }

    /** Opens a listener of the service on a port, 0 for a free one, and returns the bound port. */
    public interface Listener {
        int open(SchemaService service, int port) throws IOException;
    }

    /** @param log opens a new instance on each call */
    public record Context(SchemaServiceSettings settings, Libraries libraries, Supplier<TopicSchemaLog> log) {}

    private record Bound(Listener listener, int port) {}

    private final Context context;
    private final List<Bound> listeners = new ArrayList<>();
    private final HttpResponseCounts registryResponses = new HttpResponseCounts();
    private final HttpResponseCounts proxyResponses = new HttpResponseCounts();
    private final HttpResponseCounts catalogResponses = new HttpResponseCounts();
    private volatile SchemaInstance instance;
    private volatile String listenerProblem = "";
    private volatile boolean restarted;
    private boolean closed;

    public SchemaModules(Context context) {
        this.context = context;
        this.instance = newInstance();
    }

    public static SchemaServiceSettings settings(BrokerConfig config, String clusterId, int nodeId) {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return new SchemaServiceSettings(
                clusterId,
                nodeId,
                heapBytes,
                LimitKeys.SCHEMAS.in(config.given(), heapBytes),
                config.get(SchemaKeys.COMPATIBILITY),
                config.get(SchemaKeys.MODE_MUTABILITY),
                config.get(ReplicationKeys.AUTO_CREATE_TOPICS),
                proxyUrl(config),
                config.get(SchemaKeys.PROXY_CONSUMER_TIMEOUT));
    }

    /** A certificate rarely has the IP address, so an HTTPS listener that names its host advertises that. */
    private static String proxyUrl(BrokerConfig config) {
        String url = config.get(SchemaKeys.PROXY_URL);
        String listener = config.get(SchemaKeys.PROXY.listener());
        if (!url.isEmpty() || listener.isEmpty()) {
            return url;
        }
        HttpAddress address = HttpAddress.parse(listener);
        int port = address.hostPort().port();
        return address.https() && !address.hostPort().isWildcard() && port != 0 ? address.localUrl(port) : "";
    }

    private SchemaInstance newInstance() {
        return new SchemaInstance(context, () -> SchemaInstance.runInBackground(this::restart));
    }

    /** Starts the registry, without a port, if it is not running. Never blocks. */
    public CompletableFuture<RecordValidator> validator() {
        return instance.validator();
    }

    /** Never blocks. */
    public SchemaServiceStatus status() {
        SchemaServiceStatus status = instance.status();
        return listenerProblem.isEmpty() ? status : status.withProblem(listenerProblem);
    }

    public long memoryBytesMax() {
        return context.settings().registryBytes();
    }

    public HttpResponseCounts registryResponses() {
        return registryResponses;
    }

    public HttpResponseCounts proxyResponses() {
        return proxyResponses;
    }

    public HttpResponseCounts catalogResponses() {
        return catalogResponses;
    }

    /** Loads the modules and opens the listener; returns its port. */
    public synchronized int open(Listener listener, int port) throws IOException {
        int bound = bind(listener, port);
        listeners.add(new Bound(listener, bound));
        return bound;
    }

    private int bind(Listener listener, int port) throws IOException {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try {
            return listener.open(SchemaInstance.withLoaderOf(instance.service().join()), port);
        } catch (CompletionException e) {
            throw new IOException(SchemaInstance.reason(e), e);
        } catch (LinkageError e) {
            throw SchemaInstance.incomplete(e);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    private synchronized void restart() {
        if (closed) {
            return;
        }
        LOG.info("Restarting the schema registry to load _schemas again");
        restarted = true;
        SchemaInstance replaced = instance;
        instance = newInstance();
        replaced.close();
        listenerProblem = "";
        for (Bound bound : listeners) {
            try {
                var _ = bind(bound.listener(), bound.port());
            } catch (IOException | RuntimeException e) {
                listenerProblem = SchemaInstance.reason(e) + "; restart the node";
                LOG.error("Failed to reopen a listener: {}", listenerProblem);
            }
        }
    }

    /** Lets HTTP requests finish while the broker still serves the proxy's clients. Records are still validated. */
    public CompletableFuture<Void> closeListeners() {
        return runStep(() -> {
            listeners.clear();
            instance.loaded().ifPresent(SchemaService::closeListeners);
        });
    }

    public CompletableFuture<Void> close() {
        return runStep(() -> {
            closed = true;
            instance.close();
        });
    }

    /** Runs a step of the shutdown under the lock; on another thread, unless nothing was ever loaded. */
    private CompletableFuture<Void> runStep(Runnable step) {
        return CompletableFuture.runAsync(
                () -> {
                    synchronized (this) {
                        step.run();
                    }
                },
                restarted || instance.isRequested() ? SchemaInstance::runInBackground : Runnable::run);
    }
}
