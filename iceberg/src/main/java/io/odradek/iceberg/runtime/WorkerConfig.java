package io.odradek.iceberg.runtime;

import io.odradek.common.http.ScraperGuard;
import io.odradek.common.objectstore.runtime.ObjectStores;
import io.odradek.common.text.ConfigProviders;
import io.odradek.common.text.Spelling;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import io.odradek.config.table.TableKeys;
import io.odradek.iceberg.catalog.ClusterTables;
import io.odradek.iceberg.catalog.EmbeddedWarehouse;
import io.odradek.iceberg.catalog.RestWarehouse;
import io.odradek.iceberg.catalog.Warehouse;
import io.odradek.iceberg.row.RecordConverter;
import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.common.config.SslConfigs;

/** The settings of a worker or a command: those of a Kafka client, the registry's client, the catalog and the object store. */
record WorkerConfig(Map<String, String> properties) {
    private static final String CATALOG = TableKeys.PREFIX + "catalog.";
    private static final String STORE = "remote.log.storage.";
    private static final String TOPICS_RANGE = "a list of topics, or of prefixes that end with *";

    static final ConfigKey<Boolean> UPKEEP = ConfigKey.ofBoolean("iceberg.upkeep.enable", true, "");
    static final ConfigKey<Long> RETENTION_MS = ConfigKey.ofLong("iceberg.snapshot.retention.ms", 86_400_000, 1, "");
    static final ConfigKey<Integer> RETENTION_COUNT =
            ConfigKey.ofInt("iceberg.snapshot.retention.count", 100, 1, 10_000, "");
    private static final ConfigKey<List<String>> FOREIGN_SCHEMAS = ConfigKey.key(
            RecordConverter.FOREIGN_SCHEMAS,
            ConfigType.LIST,
            "",
            ValueRule.list(TOPICS_RANGE, WorkerConfig::topicOrPrefix),
            "");
    static final String METRICS = "metrics.listener";

    private static final List<ConfigKey<?>> KEYS = List.of(UPKEEP, RETENTION_MS, RETENTION_COUNT, FOREIGN_SCHEMAS);
    private static final List<String> OTHER_PREFIXES = List.of(
            CATALOG,
            "schema.registry.",
            "basic.auth.",
            "bearer.auth.",
            STORE,
            "config.providers",
            METRICS,
            ScraperGuard.TOKEN_KEY);

    /** Exactness depends on them. A worker's tables are those of one cluster, so it does not follow a topic to another. */
    private static final Map<String, String> FIXED = Map.of(
            CommonClientConfigs.METADATA_RECOVERY_STRATEGY_CONFIG, "none",
            ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none",
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false",
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, "false");

    /** A fetch is held for each broker. New partitions are noticed with the next metadata. */
    private static final Map<String, String> DEFAULTS = Map.of(
            ConsumerConfig.GROUP_ID_CONFIG, TableKeys.WORKER_GROUP,
            ConsumerConfig.CLIENT_ID_CONFIG, "odradek-iceberg",
            ConsumerConfig.METADATA_MAX_AGE_CONFIG, "30000",
            ConsumerConfig.FETCH_MAX_BYTES_CONFIG, "4194304",
            ConsumerConfig.MAX_POLL_RECORDS_CONFIG, "2000");

    private static final Map<String, String> CLASSIC_DEFAULTS = Map.of(
            ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, CooperativeStickyAssignor.class.getName(),
            ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, "15000",
            ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, "1000");

    /** @throws CommandException if a setting is invalid, unknown or cannot be followed */
    static WorkerConfig of(Properties given) {
        try {
            ConfigProviders.resolve(given);
        } catch (IOException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
        Map<String, String> properties = new TreeMap<>();
        given.stringPropertyNames()
                .forEach(key -> properties.put(key, given.getProperty(key).strip()));
        properties.values().removeIf(String::isEmpty);
        // For these, an empty value is not the default: no check of the host name, and no topic.
        given.stringPropertyNames().stream()
                .filter(key -> key.endsWith(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG)
                        || key.equals(FOREIGN_SCHEMAS.name()))
                .forEach(key -> properties.putIfAbsent(key, ""));
        properties.forEach(WorkerConfig::check);
        var config = new WorkerConfig(properties);
        config.checkCatalog();
        return config;
    }

    private static void check(String key, String value) {
        Optional<ConfigKey<?>> own =
                KEYS.stream().filter(each -> each.name().equals(key)).findFirst();
        own.flatMap(each -> each.validationError(value)).ifPresent(error -> {
            throw new CommandException(error);
        });
        if (FIXED.containsKey(key) && !value.equalsIgnoreCase(FIXED.get(key))) {
            throw new CommandException("A worker always has %s=%s: remove it.".formatted(key, FIXED.get(key)));
        }
        if (TableKeys.ALL.stream().anyMatch(each -> each.name().equals(key))) {
            throw new CommandException(key + " is a topic config: set it with kafka-configs.sh.");
        }
        if (own.isEmpty() && key.startsWith(TableKeys.PREFIX) && !key.startsWith(CATALOG)) {
            String hint =
                    Spelling.didYouMean(key, KEYS.stream().map(ConfigKey::name).collect(Collectors.toSet()));
            throw new CommandException(
                    "%s is not a setting of the worker%s.".formatted(key, hint.isEmpty() ? "" : " (" + hint + ")"));
        }
    }

    private void checkCatalog() {
        Map<String, String> catalog = catalog();
        String uri = catalog.getOrDefault(CatalogProperties.URI, "");
        if (!catalog.isEmpty() && !uri.matches("(?i)https?://[^/\\s]+\\S*")) {
            throw new CommandException(
                    "%s%s needs iceberg.catalog.uri, the http:// or https:// address of an external REST catalog. The embedded catalog needs no such setting."
                            .formatted(CATALOG, catalog.keySet().iterator().next()));
        }
        Optional<String> ofStore = properties.keySet().stream()
                .filter(key -> key.startsWith(STORE))
                .findFirst();
        if (!catalog.isEmpty() && ofStore.isPresent()) {
            throw new CommandException(
                    "%s applies only to the embedded catalog: remove it. An external catalog's store has the settings iceberg.catalog.s3.*."
                            .formatted(ofStore.get()));
        }
        if (!catalog.getOrDefault("type", "rest").equalsIgnoreCase("rest")
                || catalog.containsKey(CatalogProperties.CATALOG_IMPL)) {
            throw new CommandException(
                    "An external catalog must have Iceberg's REST API: remove iceberg.catalog.type and iceberg.catalog.catalog-impl.");
        }
    }

    private Map<String, String> catalog() {
        Map<String, String> catalog = new TreeMap<>();
        properties.forEach((key, value) -> {
            if (key.startsWith(CATALOG)) {
                catalog.put(key.substring(CATALOG.length()), value);
            }
        });
        return catalog;
    }

    Warehouse warehouse(ClusterTables cluster) {
        return catalog().isEmpty()
                ? new EmbeddedWarehouse(cluster, properties, ObjectStores::open)
                : new RestWarehouse(catalog(), RESTCatalog::new);
    }

    /** Where clients sign in, a worker may read schemas that a producer may not, and would show them in that producer's table. */
    boolean allowsForeignSchemas(String topic) {
        if (!properties.containsKey(FOREIGN_SCHEMAS.name())) {
            return properties
                    .getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT")
                    .equalsIgnoreCase("PLAINTEXT");
        }
        return FOREIGN_SCHEMAS.in(properties).stream()
                .anyMatch(each -> each.endsWith("*")
                        ? topic.startsWith(each.substring(0, each.length() - 1))
                        : topic.equals(each));
    }

    /** A regular expression would match nothing, or the wrong topics. */
    private static String topicOrPrefix(String text) {
        if (!text.matches("[\\w.-]*\\*?") || text.equals(".*")) {
            throw new IllegalArgumentException("it must be " + TOPICS_RANGE + ".");
        }
        return text;
    }

    String group() {
        return String.valueOf(consumer().get(ConsumerConfig.GROUP_ID_CONFIG));
    }

    Map<String, Object> client() {
        Map<String, Object> client = new HashMap<>(properties);
        client.keySet()
                .removeIf(key -> key.startsWith(TableKeys.PREFIX)
                        || OTHER_PREFIXES.stream().anyMatch(key::startsWith));
        return client;
    }

    Map<String, Object> consumer() {
        Map<String, Object> consumer = new HashMap<>(DEFAULTS);
        if (!properties.getOrDefault(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "").equalsIgnoreCase("consumer")) {
            consumer.putAll(CLASSIC_DEFAULTS);
        }
        consumer.putAll(client());
        consumer.putAll(FIXED);
        return consumer;
    }
}
