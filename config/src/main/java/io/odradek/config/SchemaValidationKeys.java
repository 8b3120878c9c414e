package io.odradek.config;

import io.odradek.common.id.ReservedTopics;
import io.odradek.common.schemas.validation.SchemaRule.Strategy;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigKey.Trait;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The topic configs that make a partition's leader check produced records against the schema registry. */
public final class SchemaValidationKeys {

    private static final String STRATEGY_PACKAGE = "io.confluent.kafka.serializers.subject.";
    private static final String DEFAULT_CONTEXT = "default";
    private static final Pattern CONTEXT_NAME = Pattern.compile("\\.[\\w.-]{1,254}");

    /** The configs of keys, or those of values. */
    public record Part(ConfigKey<Boolean> id, ConfigKey<Boolean> payload, ConfigKey<Strategy> strategy) {
        /** Checking the payload implies checking the id. */
        public boolean isChecked(Map<String, String> configs) {
            return id.in(configs) || payload.in(configs);
        }
    }

    public static final Part KEY = part("key");
    public static final Part VALUE = part("value");

    /** Its value is the context as the registry names it, with a leading dot. */
    public static final ConfigKey<String> CONTEXT = ConfigKey.key(
                    "confluent.schema.validation.context.name",
                    ConfigType.STRING,
                    DEFAULT_CONTEXT,
                    new ValueRule<String>(
                            "default, or a context such as .staging",
                            SchemaValidationKeys::parseContext,
                            context -> context.equals(".") ? DEFAULT_CONTEXT : context),
                    "The registry context in which validation looks up schema ids and subjects.")
            .with(Trait.ODRADEK_ONLY);

    public static final ConfigKey<String> MODE = ConfigKey.key(
                    "schema.validation.mode",
                    ConfigType.STRING,
                    "enforce",
                    ValueRule.oneOf("enforce", "audit"),
                    "Whether a batch with an invalid record is rejected (enforce), or is accepted, counted and logged (audit).")
            .with(Trait.ODRADEK_ONLY);

    static final List<ConfigKey<?>> ALL =
            List.of(KEY.id, KEY.payload, KEY.strategy, VALUE.id, VALUE.payload, VALUE.strategy, CONTEXT, MODE);

    private SchemaValidationKeys() {}

    /** Whether a topic with these overrides has its keys or values checked. There are no broker defaults. */
    public static boolean isEnabled(Map<String, String> configs) {
        return KEY.isChecked(configs) || VALUE.isChecked(configs);
    }

    public static boolean isAudit(Map<String, String> configs) {
        return MODE.in(configs).equals("audit");
    }

    /** False for internal topics and the registry's own, whose records have no schemas. */
    public static boolean appliesTo(String topic) {
        return !topic.startsWith("__") && !topic.equals(ReservedTopics.SCHEMAS);
    }

    private static Part part(String part) {
        String range = "TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy, with or without the package "
                + STRATEGY_PACKAGE.substring(0, STRATEGY_PACKAGE.length() - 1);
        return new Part(
                ConfigKey.ofBoolean(
                                "confluent." + part + ".schema.validation",
                                false,
                                "Whether each produced " + part
                                        + " must have the id of a schema that is registered under its subject.")
                        .with(Trait.ODRADEK_ONLY),
                ConfigKey.ofBoolean(
                                "schema.validation." + part + ".payload",
                                false,
                                "Whether each produced " + part
                                        + " must also match that schema. It implies the check of the id.")
                        .with(Trait.ODRADEK_ONLY),
                ConfigKey.key(
                                "confluent." + part + ".subject.name.strategy",
                                ConfigType.STRING,
                                className(Strategy.TOPIC_NAME),
                                new ValueRule<Strategy>(
                                        range, text -> parseStrategy(text, range), SchemaValidationKeys::className),
                                "How validation derives the subject of a " + part + ".")
                        .with(Trait.ODRADEK_ONLY));
    }

    private static String className(Strategy strategy) {
        return STRATEGY_PACKAGE
                + switch (strategy) {
                    case TOPIC_NAME -> "TopicNameStrategy";
                    case RECORD_NAME -> "RecordNameStrategy";
                    case TOPIC_RECORD_NAME -> "TopicRecordNameStrategy";
                };
    }

    private static Strategy parseStrategy(String text, String range) {
        return Arrays.stream(Strategy.values())
                .filter(strategy -> className(strategy).equalsIgnoreCase(text)
                        || className(strategy).equalsIgnoreCase(STRATEGY_PACKAGE + text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("it must be " + range + "."));
    }

    /** Accepts {@code staging}, {@code .staging} and {@code :.staging:}. */
    private static String parseContext(String text) {
        String name = text.matches(":\\..*:") ? text.substring(1, text.length() - 1) : text;
        if (name.isEmpty() || name.equals(".") || name.equalsIgnoreCase(DEFAULT_CONTEXT)) {
            return ".";
        }
        String context = name.startsWith(".") ? name : "." + name;
        if (!CONTEXT_NAME.matcher(context).matches()) {
            throw new IllegalArgumentException(
                    "it must be default, or a context of up to 254 letters, digits, dots, hyphens and underscores.");
        }
        return context;
    }
}
