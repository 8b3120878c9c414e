package io.odradek.config;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.MirrorLoginKeys;
import io.odradek.config.security.OAuthBearerKeys;
import io.odradek.config.security.PluginKeys;
import io.odradek.config.security.SecurityKeys;
import io.odradek.config.security.TlsKeys;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The registry of all declared broker and controller config keys. */
public final class BrokerKeys {
    private BrokerKeys() {}

    private static final Map<String, ConfigKey<?>> BY_NAME = byName();
    private static final Pattern LISTENER_LIMIT =
            Pattern.compile("listener\\.name\\.[^.A-Z]+\\.(max\\.connections|max\\.connection\\.creation\\.rate)");

    /** All keys, by name. */
    public static Map<String, ConfigKey<?>> all() {
        return BY_NAME;
    }

    /** A declared key, or a connection limit or TLS key with a listener prefix. */
    public static @Nullable ConfigKey<?> find(String name) {
        if (!name.startsWith("listener.name.")) {
            return BY_NAME.get(name);
        }
        Matcher limit = LISTENER_LIMIT.matcher(name);
        return limit.matches()
                ? Objects.requireNonNull(BY_NAME.get(limit.group(1))).named(name)
                : TlsKeys.ofListener(name);
    }

    /** {@code key} with the prefix of one listener. */
    public static <T> ConfigKey<T> ofListener(String listener, ConfigKey<T> key) {
        return key.named("listener.name." + listener.toLowerCase(Locale.ROOT) + "." + key.name());
    }

    /** All declared keys, grouped by section of the configuration reference. */
    static Map<String, List<ConfigKey<?>>> sections() {
        Map<String, List<ConfigKey<?>>> sections = new LinkedHashMap<>();
        sections.put("Node and controller quorum", NodeKeys.ALL);
        sections.put("Listeners, connections and threads", NetKeys.ALL);
        sections.put("Access", SecurityKeys.ALL);
        sections.put("OAUTHBEARER tokens", OAuthBearerKeys.ALL);
        sections.put("TLS", TlsKeys.ALL);
        sections.put("Plug-ins", PluginKeys.ALL);
        sections.put("Logins of cluster mirrors", MirrorLoginKeys.ALL);
        sections.put("Client quotas", QuotaKeys.ALL);
        sections.put("Limits on client-created state", LimitKeys.ALL);
        sections.put("Logs", LogKeys.ALL);
        sections.put("Compaction", CleanerKeys.ALL);
        sections.put("Topics and replication", ReplicationKeys.ALL);
        sections.put("Racks", RackKeys.ALL);
        sections.put("Deleted topics", DeletedTopicKeys.ALL);
        sections.put("Object store of tiered storage", ObjectStoreKeys.ALL);
        sections.put("Tiered storage", TieredStorageKeys.ALL);
        sections.put("Groups", GroupKeys.ALL);
        sections.put("Share groups", ShareKeys.ALL);
        sections.put("Streams groups", StreamsKeys.ALL);
        sections.put("Transactions", TransactionKeys.ALL);
        sections.put("Console, balancer and client metrics", OperationKeys.ALL);
        sections.put("Schema registry and REST proxy", SchemaKeys.ALL);
        sections.put("Event history", HistoryKeys.ALL);
        sections.put("Accepted for compatibility", InertKeys.ALL);
        return sections;
    }

    private static Map<String, ConfigKey<?>> byName() {
        Map<String, ConfigKey<?>> keys = new TreeMap<>();
        sections().values().stream().flatMap(List::stream).forEach(key -> keys.put(key.name(), key));
        return Collections.unmodifiableMap(keys);
    }
}
