package io.odradek.controller.image.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Every key that is declared. */
public final class BrokerKeys {
    private BrokerKeys() {}

    private static final Map<String, ConfigKey<?>> BY_NAME = byName();

    /** All keys, by name. */
    public static Map<String, ConfigKey<?>> all() {
        return BY_NAME;
    }

    /** The same, by what they are about. */
    static Map<String, List<ConfigKey<?>>> chapters() {
        Map<String, List<ConfigKey<?>>> chapters = new LinkedHashMap<>();
        chapters.put("The node and the controllers' quorum", NodeKeys.ALL);
        chapters.put("Listeners, connections and threads", NetKeys.ALL);
        chapters.put("Access", SecurityKeys.ALL);
        chapters.put("Access by tokens (OAUTHBEARER)", BearerKeys.ALL);
        chapters.put("TLS", TlsKeys.ALL);
        chapters.put("Quotas of clients", QuotaKeys.ALL);
        chapters.put("Limits on what clients create", LimitKeys.ALL);
        chapters.put("Logs", LogKeys.ALL);
        chapters.put("Compaction", CleanerKeys.ALL);
        chapters.put("Topics and replication", ReplicationKeys.ALL);
        chapters.put("Groups", GroupKeys.ALL);
        chapters.put("Share groups", ShareKeys.ALL);
        chapters.put("Streams groups", StreamsKeys.ALL);
        chapters.put("Transactions", TransactionKeys.ALL);
        chapters.put("Console, balancing, metrics of clients", OperationKeys.ALL);
        return chapters;
    }

    private static Map<String, ConfigKey<?>> byName() {
        Map<String, ConfigKey<?>> keys = new TreeMap<>();
        chapters().values().stream().flatMap(List::stream).forEach(key -> keys.put(key.name(), key));
        return Collections.unmodifiableMap(keys);
    }
}
