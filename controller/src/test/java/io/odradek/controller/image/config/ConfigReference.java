package io.odradek.controller.image.config;

import io.odradek.controller.image.config.ConfigKey.Trait;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes down what is declared, for people and for the commands' help. */
final class ConfigReference {
    private static final String HEAD = """
            # Configuration

            Every key there is: Apache Kafka's names and meanings, and a few of Odradek's own. This page is made of
            the declarations (`controller/…/image/config`); `ConfigReferenceTest` tells how. The last three sections list the
            [refused keys](#refused-keys-of-apache-kafka), the [ignored keys](#ignored-keys-of-apache-kafka) and the [differences from Apache Kafka](#differences-from-apache-kafka).

            * **Files.** `server.properties` has the keys of a node. Blanks around a value, and letter case where it
              names one of several words, do not matter. A key that means nothing here is named in one warning. A value
              that cannot be used is named in a warning and has its default; if it has none (marked `!`) or is a security key,
              the node does not start.
            * **At run time.** What takes effect *at once* can be changed by `kafka-configs.sh`, for one broker
              (`--broker ID`) or for all (`--broker-defaults`); everything else is read when a node starts.
            * **Topics** go by their own value, else by the broker key behind it: that of the one broker, of all
              brokers, of `server.properties`, in this order.
            * `kafka-configs.sh --describe` marks a stored value that this version cannot use as `(not in force)`.
            """;

    private ConfigReference() {}

    static String page() {
        StringBuilder page = new StringBuilder(HEAD);
        page.append("\n## Topics\n\n| key | value | default | broker key | |\n|---|---|---|---|---|\n");
        page.append(ofResources(TopicKeys.all().values()));
        BrokerKeys.sections()
                .forEach((title, keys) -> page.append("\n## ").append(title).append(table(keys)));
        page.append(
                "\n## One group (`kafka-configs.sh --group ID`)\n\n| key | value | default | broker key | |\n|---|---|---|---|---|\n");
        page.append(ofResources(PerGroupKeys.all().values()));
        page.append(
                "\n## Client metrics (`kafka-configs.sh --client-metrics NAME`)\n\n| key | value | default | broker key | |\n|---|---|---|---|---|\n");
        page.append(ofResources(ClientMetricsKeys.all().values()));
        return page.append(refused()).append(ignored()).append('\n').toString();
    }

    private static String refused() {
        Map<String, String> keysByReason = new LinkedHashMap<>();
        RefusedKeys.all()
                .forEach((key, refused) ->
                        keysByReason.merge(refused.reason(), "`" + key + "`", (a, b) -> a + ", " + b));
        StringBuilder table = new StringBuilder("""

                ## Refused keys of Apache Kafka

                A node does not start if one of these security keys has another value than Apache Kafka's default.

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
        return "\n\n| key | value | default | takes effect | |\n|---|---|---|---|---|\n"
                + keys.stream()
                        .map(key -> "| `%s`%s | %s | %s | %s | %s |\n"
                                .formatted(
                                        key.name(),
                                        key.is(Trait.CRITICAL)
                                                        || SecurityKeyRules.baseOf(key.name())
                                                                .isPresent()
                                                ? " !"
                                                : "",
                                        value(key),
                                        byDefault(key),
                                        when(key),
                                        key.description()))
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
        return text.isEmpty() ? "nothing" : "`" + text + "`";
    }

    private static String when(ConfigKey<?> key) {
        if (key.is(Trait.WITHOUT_EFFECT)) {
            return "never";
        }
        return key.readOnly() ? "at the start" : "at once";
    }

    /** For the help of kafka-configs.sh: the kind of resource, the key, its values. */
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
