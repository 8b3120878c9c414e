package io.odradek.config.table;

import io.odradek.config.key.ValueRule;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a record's value becomes columns: the value of {@code iceberg.mode}.
 *
 * @param subject for {@link Kind#VALUE_SCHEMA_LATEST}; empty for {@code TOPIC-value}
 * @param protobufName for the same: the full name of the message; empty for the first
 */
public record TableMode(Kind kind, String subject, String protobufName) {
    public enum Kind {
        DISABLED,
        KEY_VALUE,
        VALUE_SCHEMA_ID_PREFIX,
        VALUE_SCHEMA_LATEST
    }

    static final String RANGE = "one of disabled, key_value, value_schema_id_prefix, value_schema_latest";

    private static final Pattern OPTION = Pattern.compile("\\s*(subject|protobuf_name)\\s*=\\s*(\\S.*?)\\s*");

    static TableMode parse(String text) {
        String[] parts = text.split(":", 2);
        Kind kind = Stream.of(Kind.values())
                .filter(each -> each.name().equalsIgnoreCase(parts[0].strip()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("it must be " + RANGE + "."));
        Map<String, String> options = new HashMap<>();
        for (String option : parts.length == 1 ? List.<String>of() : ValueRule.parts(parts[1])) {
            Matcher pair = OPTION.matcher(option);
            if (kind != Kind.VALUE_SCHEMA_LATEST
                    || !pair.matches()
                    || options.put(pair.group(1), pair.group(2)) != null) {
                throw new IllegalArgumentException(
                        "only value_schema_latest has options, as in value_schema_latest:subject=NAME,protobuf_name=MESSAGE.");
            }
        }
        return new TableMode(kind, options.getOrDefault("subject", ""), options.getOrDefault("protobuf_name", ""));
    }

    @Override
    public String toString() {
        String options = Stream.of("subject=" + subject, "protobuf_name=" + protobufName)
                .filter(option -> option.indexOf('=') < option.length() - 1)
                .collect(Collectors.joining(","));
        return kind.name().toLowerCase(Locale.ROOT) + (options.isEmpty() ? "" : ":" + options);
    }
}
