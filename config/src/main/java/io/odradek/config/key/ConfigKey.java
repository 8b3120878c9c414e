package io.odradek.config.key;

import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a config key: name, type, default, validation rule and documentation.
 *
 * @param defaultText the default as written in a properties file; null if there is none
 * @param doc the text for the configuration reference; for a key without effect, the reason
 */
public record ConfigKey<T>(
        String name, ConfigType type, @Nullable String defaultText, ValueRule<T> rule, Set<Trait> traits, String doc) {

    /** Special properties of a key. */
    public enum Trait {
        /** Can be changed at run time, per broker or cluster-wide. */
        DYNAMIC,
        /** Accepted and described, but has no effect. */
        WITHOUT_EFFECT,
        /** The default depends on the machine. */
        MACHINE_DEPENDENT_DEFAULT,
        /** A broker key that Apache Kafka lists only while it is set. */
        LISTED_WHEN_SET,
        /** An internal key of Apache Kafka: accepted, but not listed. */
        INTERNAL,
        /**
         * Specific to Odradek. Listed only when set, because Apache Kafka would reject it from tools that copy all
         * configs.
         */
        ODRADEK_ONLY
    }

    /** Parses {@code text}. The error message names the key, the value and the rule. */
    public T parse(String text) {
        try {
            return rule.reader().apply(ConfigText.trim(text));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(validationError(text).orElseThrow());
        }
    }

    /** An error message with the key and the value if {@code text} is invalid. */
    public Optional<String> validationError(String text) {
        return problem(text).map(rule -> "%s is '%s': %s".formatted(name, displayValue(text), rule));
    }

    /** The violated rule, as a sentence, if {@code text} is invalid. */
    public Optional<String> problem(String text) {
        try {
            var _ = rule.reader().apply(ConfigText.trim(text));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Escapes and shortens a value to fit one line of a message or log. */
    public static String displayValue(String text) {
        return ConfigText.forDisplay(ConfigText.trim(text));
    }

    /** The canonical form of {@code text}. */
    public String normalize(String text) {
        return rule.writer().apply(parse(text));
    }

    /** The key's value in {@code properties}, or the default if it is absent or invalid. */
    public T in(Map<String, String> properties) {
        @Nullable String text = properties.get(name);
        return text == null || problem(text).isPresent() ? byDefault() : parse(text);
    }

    /** The default value; throws if there is none. */
    public T byDefault() {
        if (defaultText == null) {
            throw new ConfigException(name + " is not set: " + doc + " Set it.");
        }
        return parse(defaultText);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether DescribeConfigs lists the key for a resource that does not set it. */
    public boolean isListedWhenUnset() {
        return !is(Trait.INTERNAL) && !is(Trait.ODRADEK_ONLY);
    }

    /** The documentation that users see. */
    public String description() {
        return (is(Trait.WITHOUT_EFFECT) ? "No effect: " : "") + doc;
    }

    public boolean sensitive() {
        return type == ConfigType.PASSWORD;
    }

    /** Whether a change requires a restart. */
    public boolean readOnly() {
        return !is(Trait.DYNAMIC);
    }

    public ConfigKey<T> with(Trait trait) {
        EnumSet<Trait> extended = EnumSet.of(trait);
        extended.addAll(traits);
        return new ConfigKey<>(name, type, defaultText, rule, Set.copyOf(extended), doc);
    }

    /** The same key, updatable at run time. */
    public ConfigKey<T> dynamic() {
        return with(Trait.DYNAMIC);
    }

    public ConfigKey<T> withoutEffect() {
        return with(Trait.WITHOUT_EFFECT);
    }

    /** The same key, with every value below {@code floor} read as {@code floor}. */
    public ConfigKey<T> roundedUpTo(long floor) {
        return roundedUp(type == ConfigType.LONG ? Long.MIN_VALUE : Integer.MIN_VALUE, floor);
    }

    /** The same key, with the values from {@code lowest} to {@code floor} read as {@code floor}. */
    public ConfigKey<T> roundedUp(long lowest, long floor) {
        return new ConfigKey<>(name, type, defaultText, rule.roundingUp(lowest, floor), traits, doc);
    }

    /** The same key under another name. */
    public ConfigKey<T> named(String other) {
        return new ConfigKey<>(other, type, defaultText, rule, traits, doc);
    }

    /** The same key with another default. */
    public ConfigKey<T> byDefault(String text) {
        return new ConfigKey<>(name, type, text, rule, traits, doc);
    }

    public static ConfigKey<Integer> ofInt(String name, int byDefault, long min, String doc) {
        return ofInt(name, byDefault, min, Integer.MAX_VALUE, doc);
    }

    public static ConfigKey<Integer> ofInt(String name, int byDefault, long min, long max, String doc) {
        return key(name, ConfigType.INT, Integer.toString(byDefault), ValueRule.integer(min, max), doc);
    }

    public static ConfigKey<Long> ofLong(String name, long byDefault, long min, String doc) {
        return key(name, ConfigType.LONG, Long.toString(byDefault), ValueRule.integer64(min, Long.MAX_VALUE), doc);
    }

    /** A key without a default: another key applies when it is absent. */
    public static ConfigKey<Long> ofOptionalLong(String name, long min, String doc) {
        return key(name, ConfigType.LONG, null, ValueRule.integer64(min, Long.MAX_VALUE), doc);
    }

    public static ConfigKey<Double> ofDouble(String name, double byDefault, double min, double max, String doc) {
        return key(name, ConfigType.DOUBLE, Double.toString(byDefault), ValueRule.decimal(min, max), doc);
    }

    public static ConfigKey<Boolean> ofBoolean(String name, boolean byDefault, String doc) {
        return key(name, ConfigType.BOOLEAN, Boolean.toString(byDefault), ValueRule.bool(), doc);
    }

    public static ConfigKey<String> ofString(String name, @Nullable String byDefault, String doc) {
        return key(name, ConfigType.STRING, byDefault, ValueRule.text(), doc);
    }

    public static <T> ConfigKey<T> key(
            String name, ConfigType type, @Nullable String byDefault, ValueRule<T> rule, String doc) {
        return new ConfigKey<>(name, type, byDefault, rule, Set.of(), doc);
    }
}
