package io.odradek.config;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.key.ValueRule;
import io.odradek.config.security.KerberosKeys;
import io.odradek.config.security.LoginKeys;
import io.odradek.config.security.MirrorLoginKeys;
import io.odradek.config.security.OAuthBearerKeys;
import io.odradek.config.security.PluginKeys;
import io.odradek.config.security.TlsKeys;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The config keys of a cluster mirror. Those of the connection to the source are a Kafka client's. */
public final class MirrorKeys {
    private static final Pattern PROTOCOL_PREFIX = Pattern.compile("^[\\w.-]+://");

    private MirrorKeys() {}

    public static final ConfigKey<List<HostPort>> SERVERS = ConfigKey.key(
            "bootstrap.servers",
            ConfigType.LIST,
            "",
            ValueRule.list(
                    "a list of host:port",
                    address -> HostPort.parse(PROTOCOL_PREFIX.matcher(address).replaceFirst(""))),
            "Brokers of the source cluster. Required. A prefix such as SASL_SSL:// is dropped, and does not replace security.protocol.");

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
            new ValueRule<>("the name of a SASL mechanism", MirrorKeys::mechanism, name -> name),
            "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER, GSSAPI or that of a plug-in. Required with SASL, except for Kerberos.");

    public static final ConfigKey<String> JAAS = ConfigKey.key(
            "sasl.jaas.config",
            ConfigType.PASSWORD,
            "",
            ValueRule.text(),
            "The login module and its options. Required with SASL.");

    private static final ConfigKey<String> LOGIN_HANDLER = handler(LoginKeys.LOGIN_HANDLER, "login module");
    private static final ConfigKey<String> CLIENT_HANDLER = handler(LoginKeys.CLIENT_HANDLER, "SASL client");

    private static final ConfigKey<String> TOKEN_URL = ConfigKey.ofString(
            LoginKeys.TOKEN_URL.name(),
            null,
            "A token endpoint for the client credentials grant, or file:/path. The brokers' system property org.apache.kafka.sasl.oauthbearer.allowed.urls must list it.");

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
            LOGIN_HANDLER,
            CLIENT_HANDLER,
            TOKEN_URL,
            LoginKeys.LOGIN_CLASS,
            LoginKeys.RETRIEVER,
            LoginKeys.CLIENT_ID,
            LoginKeys.CLIENT_SECRET,
            LoginKeys.SCOPE,
            LoginKeys.URL_ENCODE,
            LoginKeys.CONNECT_TIMEOUT_MS,
            LoginKeys.READ_TIMEOUT_MS,
            LoginKeys.REFRESH_FACTOR,
            LoginKeys.REFRESH_JITTER,
            LoginKeys.REFRESH_MIN_SECONDS,
            LoginKeys.REFRESH_BUFFER_SECONDS,
            OAuthBearerKeys.USER_CLAIM,
            KerberosKeys.SERVICE_NAME,
            KerberosKeys.RENEW_FACTOR,
            KerberosKeys.RENEW_JITTER,
            KerberosKeys.RELOGIN_MIN_MS,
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
            TlsKeys.CONTEXT_PROTOCOL,
            TlsKeys.PROVIDER,
            TlsKeys.KEY_MANAGER,
            TlsKeys.TRUST_MANAGER,
            TlsKeys.SECURE_RANDOM,
            TlsKeys.ENGINE_FACTORY,
            TlsKeys.SECURITY_PROVIDERS,
            TlsKeys.PROTOCOLS,
            TlsKeys.CIPHER_SUITES,
            TlsKeys.ENDPOINT_CHECK);

    private static ConfigKey<String> handler(ConfigKey<String> builtIn, String caller) {
        return PluginKeys.ofClass(
                builtIn.name(),
                ConfigType.CLASS,
                null,
                "The callback handler of the %s. Unless it is built in, the brokers' %s must list it."
                        .formatted(caller, MirrorLoginKeys.CLASSES.name()));
    }

    private static String mechanism(String text) {
        if (!text.matches("[\\w-]{1,20}")) {
            throw new IllegalArgumentException("it must be the name of a SASL mechanism, such as SCRAM-SHA-512.");
        }
        return text.toUpperCase(Locale.ROOT);
    }

    /** All keys, by name. */
    public static Map<String, ResourceKey<?>> all() {
        return BY_NAME;
    }
}
