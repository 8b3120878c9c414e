package io.odradek.tools.web.client;

import io.odradek.tools.web.http.Refusal;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;

/** One user's view of the cluster. Users share nothing, for ACLs show each another cluster. Thread-safe, as its parts are. */
public final class Visit {
    public static final int TIMEOUT_MS = 15_000;

    private final Map<String, String> client;
    private final Links links;
    private final Survey survey;
    private @Nullable Admin admin;
    private boolean closed;

    Visit(Map<String, String> client, Semaphore sampling) {
        this.client = client;
        this.links = new Links(client);
        this.survey = new Survey(links, sampling);
    }

    /** Whether a client needs more than an address to get in. */
    public boolean isSecured() {
        return !client.getOrDefault(AdminClientConfig.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT")
                .strip()
                .equalsIgnoreCase("PLAINTEXT");
    }

    public Links links() {
        return links;
    }

    public Survey survey() {
        return survey;
    }

    public synchronized Admin admin() {
        if (closed) {
            throw Refusal.busy();
        }
        if (admin == null) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.put(AdminClientConfig.CLIENT_ID_CONFIG, Link.CLIENT_ID);
            settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
            settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
            settings.put(AdminClientConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
            admin = Admin.create(settings);
        }
        return admin;
    }

    synchronized void close() {
        closed = true;
        links.close();
        if (admin != null) {
            admin.close(Duration.ofMillis(1));
        }
    }
}
