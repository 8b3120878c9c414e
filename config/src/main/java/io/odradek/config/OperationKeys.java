package io.odradek.config;

import static io.odradek.config.key.ConfigKey.ofBoolean;
import static io.odradek.config.key.ConfigKey.ofInt;
import static io.odradek.config.key.ConfigKey.ofLong;
import static io.odradek.config.key.ConfigKey.ofString;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import io.odradek.config.security.ConsoleOidcKeys;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The config keys of the web console, the continuous balancer, initial topics and client metrics. */
public final class OperationKeys {
    private OperationKeys() {}

    public static final ConfigKey<String> CONSOLE_LISTENER = ConfigKey.key(
            "console.listener",
            ConfigType.STRING,
            "",
            HttpAddress.RULE,
            "Odradek's own: the host:port or https://host:port of this node's web console; empty disables"
                    + " it. Unless it is bound to loopback, users sign in with the passwords of a SASL listener,"
                    + " or through console.oidc.issuer.url.");

    public static final ConfigKey<String> CONSOLE_CLIENT = ofString(
            "console.client.config",
            "",
            "Odradek's own: a client properties file, as for --command-config, that overrides the"
                    + " settings with which the console connects to the cluster.");

    public static final ConfigKey<Boolean> CONSOLE_ALLOW_UNAUTHENTICATED = ofBoolean(
                    "console.allow.unauthenticated",
                    false,
                    "Odradek's own: whether a console that connects to a PLAINTEXT listener, and so has no sign-in, may"
                            + " be bound beyond loopback. Meant for a container whose port is published on the host's"
                            + " loopback address.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);

    public static final ConfigKey<List<String>> CONSOLE_HOST_NAMES = ConfigKey.key(
                    "console.host.names",
                    ConfigType.LIST,
                    "",
                    ValueRule.list(),
                    "Odradek's own: the host names, besides localhost, under which users open a console that has no sign-in.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);

    private static final String INITIAL_TOPIC_FORM = "name[:partitions[:replicas[:cleanup.policy]]]";
    private static final Pattern INITIAL_TOPIC = Pattern.compile("[\\w.-]{1,249}(:([1-9]\\d{0,8})?(:([1-9]\\d{0,3})?"
            + "(:(compact|delete|compact\\+delete|delete\\+compact)?)?)?)?");

    public static final ConfigKey<List<String>> INITIAL_TOPICS = ConfigKey.key(
                    "initial.topics",
                    ConfigType.LIST,
                    "",
                    ValueRule.list("a list of " + INITIAL_TOPIC_FORM, OperationKeys::initialTopic),
                    "Odradek's own: the topics that a broker creates at every start if they are missing. Write compact+delete for both policies.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);

    public static final ConfigKey<Boolean> BALANCE = ofBoolean(
            "balance.continuous",
            false,
            "Odradek's own: whether this broker runs the balancer, like kafka-balance.sh --continuous,"
                    + " while it is the unfenced broker with the lowest id.");

    public static final ConfigKey<Long> BALANCE_INTERVAL_MS = ofLong(
            "balance.interval.ms",
            300_000,
            1_000,
            "Odradek's own: the interval between two rounds of balance.continuous.");

    public static final ConfigKey<Long> BALANCE_THROTTLE = ofLong(
            "balance.throttle.bytes.per.second",
            10 << 20,
            1_000,
            "Odradek's own: the per-broker replication throttle for reassignments by balance.continuous.");

    public static final ConfigKey<Integer> BALANCE_TOLERANCE = ofInt(
            "balance.tolerance.percent",
            10,
            1,
            100,
            "Odradek's own: how far a broker's load may deviate from the mean before balance.continuous"
                    + " reassigns partitions.");

    public static final ConfigKey<String> BALANCE_CLIENT = ofString(
            "balance.client.config",
            "",
            "Odradek's own: a client properties file, as for --command-config, with the credentials that"
                    + " balance.continuous uses.");

    public static final ConfigKey<Integer> TELEMETRY_BYTES =
            ofInt("telemetry.max.bytes", 1 << 20, 1, "The maximum size of a client's metrics push (KIP-714).");

    static final List<ConfigKey<?>> ALL = Stream.<List<? extends ConfigKey<?>>>of(
                    List.of(CONSOLE_LISTENER, CONSOLE_CLIENT, CONSOLE_ALLOW_UNAUTHENTICATED, CONSOLE_HOST_NAMES),
                    ConsoleOidcKeys.ALL,
                    ConsoleRegistryKeys.ALL,
                    List.of(
                            INITIAL_TOPICS,
                            BALANCE,
                            BALANCE_INTERVAL_MS,
                            BALANCE_THROTTLE,
                            BALANCE_TOLERANCE,
                            BALANCE_CLIENT,
                            TELEMETRY_BYTES))
            .<ConfigKey<?>>flatMap(List::stream)
            .toList();

    private static String initialTopic(String entry) {
        if (!INITIAL_TOPIC.matcher(entry).matches()) {
            throw new IllegalArgumentException("each topic must have the form " + INITIAL_TOPIC_FORM + ".");
        }
        return entry;
    }
}
