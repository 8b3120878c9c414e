package io.odradek.config;

import static io.odradek.config.key.ConfigKey.key;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.key.ValueRule;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The config keys of a client metrics subscription (KIP-714). */
public final class ClientMetricsKeys {
    private ClientMetricsKeys() {}

    private static final List<String> MATCHED = List.of(
            "client_id",
            "client_instance_id",
            "client_software_name",
            "client_software_version",
            "client_source_address",
            "client_source_port");

    public static final ConfigKey<Integer> INTERVAL_MS =
            ConfigKey.ofInt("interval.ms", 300_000, 100, 3_600_000, "How often clients push their metrics.");

    public static final ConfigKey<List<String>> METRICS = key(
            "metrics", ConfigType.LIST, "", ValueRule.list(), "The name prefixes of the requested metrics; * for all.");

    public static final ConfigKey<List<String>> MATCH = key(
            "match",
            ConfigType.LIST,
            "",
            ValueRule.list(
                    "a list of name=regular expression, the names being " + String.join(", ", MATCHED),
                    ClientMetricsKeys::pattern),
            "Selects the clients that match every expression (RE2); empty selects all.");

    private static final Map<String, ResourceKey<?>> BY_NAME = ResourceKey.byName(INTERVAL_MS, METRICS, MATCH);

    /** All keys, by name. */
    public static Map<String, ResourceKey<?>> all() {
        return BY_NAME;
    }

    private static String pattern(String part) {
        int equals = part.indexOf('=');
        String name = part.substring(0, Math.max(0, equals)).strip();
        if (!MATCHED.contains(name)) {
            throw new IllegalArgumentException("it must be a list of name=regular expression, the names being "
                    + String.join(", ", MATCHED)
                    + ".");
        }
        String expression = part.substring(equals + 1).strip();
        try {
            var _ = Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid regular expression: %s.".formatted(expression, e.getDescription()), e);
        }
        return name + "=" + expression;
    }
}
