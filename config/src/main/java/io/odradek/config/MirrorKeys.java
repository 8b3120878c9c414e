package io.odradek.config;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.key.ValueRule;
import io.odradek.config.security.TlsKeys;
import java.util.List;
import java.util.Map;

/** The config keys of a cluster mirror. Those of the connection to the source are a Kafka client's. */
public final class MirrorKeys {
    private MirrorKeys() {}

    public static final ConfigKey<List<HostPort>> SERVERS = ConfigKey.key(
            "bootstrap.servers",
            ConfigType.LIST,
            "",
            ValueRule.list("a list of host:port", HostPort::parse),
            "Brokers of the source cluster. Required.");

    public static final ConfigKey<String> PROTOCOL = ConfigKey.key(
            "security.protocol",
            ConfigType.STRING,
            "PLAINTEXT",
            ValueRule.oneOf("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"),
            "The protocol of the source's listener.");

    public static final ConfigKey<String> MECHANISM = ConfigKey.key(
            "sasl.mechanism",
            ConfigType.STRING,
            null,
            ValueRule.oneOf("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"),
            "Required with SASL.");

    public static final ConfigKey<String> JAAS = ConfigKey.key(
            "sasl.jaas.config",
            ConfigType.PASSWORD,
            "",
            ValueRule.text(),
            "A PlainLoginModule or ScramLoginModule with a username and a password. Required with SASL.");

    public static final ConfigKey<String> CLIENT_ID =
            ConfigKey.ofString("client.id", "odradek-mirror", "The client id that the source's quotas and logs see.");

    public static final ConfigKey<Integer> REPLICATION_FACTOR = ConfigKey.ofInt(
            "replication.factor",
            0,
            0,
            Short.MAX_VALUE,
            "That of new mirror topics. 0 takes the source's, up to the number of brokers.");

    public static final ConfigKey<Long> THROTTLE = ConfigKey.ofLong(
            "throttle.bytes.per.second", 0, 0, "The most that each broker fetches for this mirror. 0 means no limit.");

    public static final ConfigKey<Integer> SYNC_MS =
            ConfigKey.ofInt("sync.interval.ms", 5_000, 100, "How often group offsets are copied, and a cut is taken.");

    public static final ConfigKey<Integer> REFRESH_MS = ConfigKey.ofInt(
            "refresh.interval.ms",
            30_000,
            100,
            "How often new topics, added partitions, topic configs and ACLs are copied.");

    public static final ConfigKey<String> GROUPS = ConfigKey.ofString(
            "groups.include",
            ".*",
            "The groups whose offsets are copied, as a list of regular expressions. Empty for none.");

    public static final ConfigKey<String> CONFIGS_EXCLUDE = ConfigKey.ofString(
            "topic.configs.exclude",
            "",
            "Further topic configs that are not copied, as a list of regular expressions. Those of replication and tiered storage never are, except a higher min.insync.replicas.");

    public static final ConfigKey<Boolean> ACLS = ConfigKey.ofBoolean(
            "acls.enable",
            true,
            "Whether the ACLs of the mirrored topics and groups, and of transactional ids, are copied.");

    public static final ConfigKey<Boolean> SCHEMAS = ConfigKey.ofBoolean(
            "schemas.enable", true, "Whether _schemas is mirrored before any other topic, whatever the patterns are.");

    public static final ConfigKey<String> GAPS = ConfigKey.ofString(
            "gaps.skip.topics",
            ".*-repartition",
            "The topics that log a warning instead of failing if the source deletes records before they are copied, as a list of regular expressions. Kafka Streams deletes what it has processed.");

    public static final ConfigKey<Boolean> CUTS = ConfigKey.ofBoolean(
            "cuts.enable",
            true,
            "Whether a failover from an Odradek source goes back to the last cut, so that transactions stay whole.");

    public static final ConfigKey<Integer> CUT_TIMEOUT_MS = ConfigKey.ofInt(
            "cuts.timeout.ms",
            900_000,
            1_000,
            "The last cut is given up if the source is reachable for this long and no later one arrives. Compaction and uploads wait at the cut.");

    public static final ConfigKey<Boolean> USERS = ConfigKey.ofBoolean(
            "users.enable",
            true,
            "Whether the SCRAM users of an Odradek source are copied, if the mirror's user may read them.");
    public static final ConfigKey<Boolean> QUOTAS = ConfigKey.ofBoolean(
            "quotas.enable", true, "Whether client quotas are copied, if the mirror's user may describe them.");
    public static final ConfigKey<String> TIERED = ConfigKey.ofString(
            "remote.storage.topics",
            "",
            "The mirror topics that are created with remote.storage.enable=true, as a list of regular expressions.");
    public static final ConfigKey<Integer> QUIET_MS = ConfigKey.ofInt(
            "switch.quiet.ms",
            10_000,
            0,
            "A planned switch takes a topic's clients for stopped once its records and group offsets have not changed for this long.");
    public static final ConfigKey<Integer> REDIRECT_MS = ConfigKey.ofInt(
            "clients.redirect.ms",
            600_000,
            1,
            "After a stop with --move-clients, an Odradek source tells the topics' clients for this long to resolve their bootstrap name again.");

    /** The keys whose values are lists of regular expressions. */
    public static final List<ConfigKey<String>> PATTERNS = List.of(GROUPS, CONFIGS_EXCLUDE, GAPS, TIERED);

    private static final Map<String, ResourceKey<?>> BY_NAME = ResourceKey.byName(
            SERVERS,
            PROTOCOL,
            MECHANISM,
            JAAS,
            CLIENT_ID,
            REPLICATION_FACTOR,
            THROTTLE,
            SYNC_MS,
            REFRESH_MS,
            GROUPS,
            CONFIGS_EXCLUDE,
            ACLS,
            SCHEMAS,
            GAPS,
            CUTS,
            CUT_TIMEOUT_MS,
            USERS,
            QUOTAS,
            TIERED,
            QUIET_MS,
            REDIRECT_MS,
            TlsKeys.KEYSTORE_TYPE,
            TlsKeys.KEYSTORE,
            TlsKeys.KEYSTORE_PASSWORD,
            TlsKeys.KEY_PASSWORD,
            TlsKeys.KEYSTORE_CHAIN,
            TlsKeys.KEYSTORE_KEY,
            TlsKeys.TRUSTSTORE_TYPE,
            TlsKeys.TRUSTSTORE,
            TlsKeys.TRUSTSTORE_PASSWORD,
            TlsKeys.TRUSTSTORE_CERTIFICATES,
            TlsKeys.PROTOCOLS,
            TlsKeys.CIPHER_SUITES,
            TlsKeys.ENDPOINT_CHECK);

    /** All keys, by name. */
    public static Map<String, ResourceKey<?>> all() {
        return BY_NAME;
    }
}
