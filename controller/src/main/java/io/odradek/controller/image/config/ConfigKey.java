package io.odradek.controller.image.config;

import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One configuration key: its name, what its text means, what holds when it is absent, and what it
 * is for.
 *
 * @param defaultText as the operator would write it; null when the key has no default
 * @param doc for the reference page; where the key has no effect, why
 */
public record ConfigKey<T>(
        String name, ConfigType type, @Nullable String defaultText, ValueRule<T> rule, Set<Trait> traits, String doc) {

    /** What is special about a key. */
    public enum Trait {
        /** A running broker follows a change: for itself, and for all brokers. */
        DYNAMIC,
        /** Read and shown, but nothing depends on it. */
        WITHOUT_EFFECT,
        /**
         * Says who and where a node is, or whom it may trust: no default can stand for a value that
         * cannot be used, so a node that has one does not start.
         */
        CRITICAL,
        /** The default depends on the computer. */
        MACHINE_DEPENDENT_DEFAULT,
        /** Apache Kafka accepts it and shows it to nobody. */
        INTERNAL,
        /** Ours alone. Tools that copy all configs to Apache Kafka would be refused there, so it is shown where set. */
        ODRADEK_ONLY
    }

    /**
     * The value of {@code text}. Fails with a sentence that names the key, the text and the rule.
     */
    public T parse(String text) {
        try {
            return rule.reader().apply(ConfigText.trim(text));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(validationError(text).orElseThrow());
        }
    }

    /** Why {@code text} cannot be used: a sentence; empty when it can. */
    public Optional<String> validationError(String text) {
        return problem(text).map(rule -> "%s is '%s': %s".formatted(name, displayValue(text), rule));
    }

    /** What {@code text} would have to be: a sentence; empty when it is. */
    public Optional<String> problem(String text) {
        try {
            var _ = rule.reader().apply(ConfigText.trim(text));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** As one line of a message or a log can hold it. */
    public static String displayValue(String text) {
        return ConfigText.forDisplay(ConfigText.trim(text));
    }

    /** The one way to write what {@code text} means. */
    public String normalize(String text) {
        return rule.writer().apply(parse(text));
    }

    /** What it is in {@code properties}; its default where that cannot be used, too. */
    public T in(Map<String, String> properties) {
        @Nullable String text = properties.get(name);
        return text == null || problem(text).isPresent() ? byDefault() : parse(text);
    }

    /** Fails when there is none. */
    public T byDefault() {
        if (defaultText == null) {
            throw new ConfigException(name + " is not set: " + doc + " Set it.");
        }
        return parse(defaultText);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether it is listed for a resource that does not set it. */
    public boolean isListedWhenUnset() {
        return !is(Trait.INTERNAL) && !is(Trait.ODRADEK_ONLY);
    }

    /** What people are told of it. */
    public String description() {
        return (is(Trait.WITHOUT_EFFECT) ? "No effect: " : "") + doc;
    }

    public boolean sensitive() {
        return type == ConfigType.PASSWORD;
    }

    /** Whether a change takes effect at the next start only. */
    public boolean readOnly() {
        return !is(Trait.DYNAMIC);
    }

    ConfigKey<T> with(Trait trait) {
        EnumSet<Trait> extended = EnumSet.of(trait);
        extended.addAll(traits);
        return new ConfigKey<>(name, type, defaultText, rule, Set.copyOf(extended), doc);
    }

    /** The same key, followed by a running broker. */
    ConfigKey<T> dynamic() {
        return with(Trait.DYNAMIC);
    }

    ConfigKey<T> critical() {
        return with(Trait.CRITICAL);
    }

    ConfigKey<T> withoutEffect() {
        return with(Trait.WITHOUT_EFFECT);
    }

    /** The same key, with every value below {@code floor} read as {@code floor}. */
    ConfigKey<T> roundedUpTo(long floor) {
        return roundedUp(type == ConfigType.LONG ? Long.MIN_VALUE : Integer.MIN_VALUE, floor);
    }

    /** The same key, with the values from {@code lowest} to {@code floor} read as {@code floor}. */
    ConfigKey<T> roundedUp(long lowest, long floor) {
        return new ConfigKey<>(name, type, defaultText, rule.roundingUp(lowest, floor), traits, doc);
    }

    /** The same key under another name. */
    public ConfigKey<T> named(String other) {
        return new ConfigKey<>(other, type, defaultText, rule, traits, doc);
    }

    /** The same key with another default. */
    ConfigKey<T> byDefault(String text) {
        return new ConfigKey<>(name, type, text, rule, traits, doc);
    }

    static ConfigKey<Integer> ofInt(String name, int byDefault, long min, String doc) {
        return ofInt(name, byDefault, min, Integer.MAX_VALUE, doc);
    }

    static ConfigKey<Integer> ofInt(String name, int byDefault, long min, long max, String doc) {
        return key(name, ConfigType.INT, Integer.toString(byDefault), ValueRule.integer(min, max), doc);
    }

    static ConfigKey<Long> ofLong(String name, long byDefault, long min, String doc) {
        return key(name, ConfigType.LONG, Long.toString(byDefault), ValueRule.integer64(min, Long.MAX_VALUE), doc);
    }

    /** Without a default: another key decides when it is absent. */
    static ConfigKey<Long> ofOptionalLong(String name, long min, String doc) {
        return key(name, ConfigType.LONG, null, ValueRule.integer64(min, Long.MAX_VALUE), doc);
    }

    static ConfigKey<Double> ofDouble(String name, double byDefault, double min, double max, String doc) {
        return key(name, ConfigType.DOUBLE, Double.toString(byDefault), ValueRule.decimal(min, max), doc);
    }

    static ConfigKey<Boolean> ofBoolean(String name, boolean byDefault, String doc) {
        return key(name, ConfigType.BOOLEAN, Boolean.toString(byDefault), ValueRule.bool(), doc);
    }

    static ConfigKey<String> ofString(String name, @Nullable String byDefault, String doc) {
        return key(name, ConfigType.STRING, byDefault, ValueRule.text(), doc);
    }

    static <T> ConfigKey<T> key(
            String name, ConfigType type, @Nullable String byDefault, ValueRule<T> rule, String doc) {
        return new ConfigKey<>(name, type, byDefault, rule, Set.of(), doc);
    }
}
