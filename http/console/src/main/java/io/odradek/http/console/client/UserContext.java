package io.odradek.http.console.client;

import io.odradek.common.schemas.client.SchemaClient;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.tools.schemas.SchemaClientLoader;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * One console user's Kafka clients and cached cluster view. Users share nothing, because ACLs give each a different
 * view of the cluster. Thread-safe.
 */
public final class UserContext {
    public static final int TIMEOUT_MS = 15_000;

    private final Map<String, String> client;
    private final BoundedClientPool clientPool;
    private final ClusterViewCache clusterView;
    private final IntegrityCache integrity = new IntegrityCache(this::clientConfig);
    private @Nullable Admin admin;
    private @Nullable SchemaClient schemas;
    private boolean closed;

    UserContext(Map<String, String> client, Semaphore sampling) {
        this.client = client;
        this.clientPool = new BoundedClientPool(client);
        this.clusterView = new ClusterViewCache(clientPool, sampling);
    }

    /** Whether a client needs security settings, in addition to an address, to connect. */
    public boolean isSecured() {
        return !client.getOrDefault(AdminClientConfig.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT")
                .strip()
                .equalsIgnoreCase("PLAINTEXT");
    }

    public BoundedClientPool clientPool() {
        return clientPool;
    }

    public ClusterViewCache clusterView() {
        return clusterView;
    }

    public IntegrityCache integrity() {
        return integrity;
    }

    /** The settings that the user's clients connect with, including the credentials. */
    public Map<String, String> clientConfig() {
        return client;
    }

    public synchronized Admin admin() {
        if (closed) {
            throw ConsoleErrors.busy();
        }
        if (admin == null) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.put(AdminClientConfig.CLIENT_ID_CONFIG, BoundedKafkaClient.CLIENT_ID);
            settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
            settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
            settings.put(AdminClientConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
            admin = Admin.create(settings);
        }
        return admin;
    }

    /** This user's client of the schema registry, whose cache therefore serves no other user. */
    public synchronized SchemaClient schemas(RegistryConnector registry) {
        if (closed) {
            throw ConsoleErrors.busy();
        }
        if (schemas == null) {
            schemas = SchemaClientLoader.open(registry.settings(client));
        }
        return schemas;
    }

    synchronized void close() {
        closed = true;
        if (schemas != null) {
            schemas.close();
        }
        clientPool.close();
        if (admin != null) {
            admin.close(Duration.ofMillis(1));
        }
    }
}
