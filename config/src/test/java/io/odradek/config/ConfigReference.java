package io.odradek.config;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigKey.Trait;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.node.IgnoredKeys;
import io.odradek.config.node.RefusedKeys;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates the configuration reference and the key list for the help of kafka-configs.sh from the declarations. */
final class ConfigReference {
    private static final String HEAD = """
            # Configuration

            Odradek uses Apache Kafka's config keys with the same meanings, and adds a few, marked "Odradek's own". `ConfigReferenceTest`
            generates this page from the declarations in the code. The last three sections list the
            [refused keys](#refused-keys-of-apache-kafka), the [ignored keys](#ignored-keys-of-apache-kafka) and the [differences from Apache Kafka](#differences-from-apache-kafka).

            * **Static configs** are set in `server.properties`. Values are trimmed, and enumerated values are case-insensitive.
              Unknown keys are listed in one warning. With an invalid value the node does not start, and names its line. A comment
              needs a line of its own.
            * **Dynamic configs** take effect *at run time* and can be changed with `kafka-configs.sh`, for one broker
              (`--broker ID`) or cluster-wide (`--broker-defaults`). All other keys are read *at startup*.
            * **Topic configs** fall back to their broker key: the per-broker dynamic value, then the cluster-wide dynamic value,
              then `server.properties`.
            * `kafka-configs.sh --describe` marks a stored value that is invalid in this version as `(not in force)`. If that is a
              retention or a cleanup policy, records are kept until it is corrected.
            """;

    private ConfigReference() {}

    static String page() {
        StringBuilder page = new StringBuilder(HEAD);
        page.append("\n## Topics\n\n| key | value | default | broker key | description |\n|---|---|---|---|---|\n");
        page.append(ofResources(TopicKeys.all().values()));
        BrokerKeys.sections()
                .forEach((title, keys) -> page.append("\n## ").append(title).append(table(keys)));
        page.append("\n## Group configs (`kafka-configs.sh --group ID`)\n\n| key | value | default | broker"
                + " key | description |\n|---|---|---|---|---|\n");
        page.append(ofResources(PerGroupKeys.all().values()));
        page.append("\n## Client metrics (`kafka-configs.sh --client-metrics NAME`)\n\n| key | value |"
                + " default | broker key | description |\n|---|---|---|---|---|\n");
        page.append(ofResources(ClientMetricsKeys.all().values()));
        page.append("\n## Cluster mirrors (`kafka-cluster-mirrors.sh --mirror-config FILE`)\n\n| key | value |"
                + " default | broker key | description |\n|---|---|---|---|---|\n");
        page.append(ofResources(MirrorKeys.all().values()));
        return page.append(refused()).append(ignored()).append('\n').toString();
    }

    private static String refused() {
        Map<String, String> keysByReason = new LinkedHashMap<>();
        RefusedKeys.all()
                .forEach((key, refused) ->
                        keysByReason.merge(refused.reason(), "`" + key + "`", (a, b) -> a + ", " + b));
        StringBuilder table = new StringBuilder("""

                ## Refused keys of Apache Kafka

                A node does not start if one of these security keys differs from Apache Kafka's default.

                | keys | reason |
                |---|---|
                """);
        keysByReason.forEach((reason, keys) -> table.append("| %s | %s |\n".formatted(keys, reason)));
        return table.toString();
    }

    private static String ignored() {
        Map<String, String> keysByReason = new LinkedHashMap<>();
        IgnoredKeys.reasons()
                .forEach((key, reason) -> keysByReason.merge(reason, "`" + key + "`", (a, b) -> a + ", " + b));
        StringBuilder table = new StringBuilder("""

                ## Ignored keys of Apache Kafka

                In `server.properties` these cause a warning; `kafka-configs.sh` refuses them.

                | keys | reason |
                |---|---|
                """);
        keysByReason.forEach((reason, keys) -> table.append("| %s | %s |\n".formatted(keys, reason)));
        return table.toString();
    }

    private static String ofResources(Collection<ResourceKey<?>> keys) {
        return keys.stream()
                .filter(key -> !key.key().is(Trait.INTERNAL))
                .map(key -> "| `%s` | %s | %s | %s | %s |\n"
                        .formatted(
                                key.name(),
                                value(key.key()),
                                byDefault(key.key()),
                                key.synonyms().stream()
                                        .map(synonym -> "`" + synonym.key().name() + "`")
                                        .collect(Collectors.joining(", ")),
                                key.key().description()))
                .collect(Collectors.joining());
    }

    private static String table(Collection<ConfigKey<?>> keys) {
        return "\n\n| key | value | default | takes effect | description |\n|---|---|---|---|---|\n"
                + keys.stream()
                        .map(key -> "| `%s` | %s | %s | %s | %s |\n"
                                .formatted(key.name(), value(key), byDefault(key), when(key), key.description()))
                        .collect(Collectors.joining());
    }

    private static String value(ConfigKey<?> key) {
        String range = key.rule().range().replaceFirst("^(a whole number|a number|a list)(,| of)? ?", "");
        String type = key.type().name().toLowerCase(Locale.ROOT);
        return range.isEmpty() || range.equals("text") || range.equals("true or false")
                ? type
                : type + ": " + range.replace("|", "\\|").replace("*", "\\*");
    }

    private static String byDefault(ConfigKey<?> key) {
        @Nullable String text = key.defaultText();
        if (key.is(Trait.MACHINE_DEPENDENT_DEFAULT) || text == null) {
            return "";
        }
        return text.isEmpty() ? "empty" : "`" + text + "`";
    }

    private static String when(ConfigKey<?> key) {
        if (key.is(Trait.WITHOUT_EFFECT)) {
            return "never";
        }
        return key.readOnly() ? "at startup" : "at run time";
    }

    /** For the help of kafka-configs.sh: one line per key with the entity type, the name and the valid values. */
    static String list() {
        StringBuilder list = new StringBuilder();
        TopicKeys.all().values().stream()
                .map(ResourceKey::key)
                .filter(key -> !key.is(Trait.INTERNAL))
                .forEach(key -> add(list, "topics", key));
        Map<String, ConfigKey<?>> brokers = BrokerKeys.all();
        brokers.values().stream().filter(key -> !key.readOnly()).forEach(key -> add(list, "brokers", key));
        PerGroupKeys.all().values().forEach(key -> add(list, "groups", key.key()));
        ClientMetricsKeys.all().values().forEach(key -> add(list, "client-metrics", key.key()));
        return list.toString();
    }

    private static void add(StringBuilder list, String kind, ConfigKey<?> key) {
        list.append("%s %s %s%n".formatted(kind, key.name(), key.rule().range()));
    }
}
