package io.odradek.config.node;

import io.odradek.common.objectstore.StoreProperties;
import io.odradek.config.BrokerKeys;
import io.odradek.config.LogKeys;
import io.odradek.config.NodeKeys;
import io.odradek.config.SchemaKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigKey.Trait;
import io.odradek.config.security.PluginKeys;
import io.odradek.wire.plugin.Plugins;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parsed and validated values of {@code server.properties}, like Apache's KafkaConfig. Immutable.
 * {@link NodeTopology} derives the settings that depend on several keys.
 */
public final class BrokerConfig {
    private static final Pattern QUOTED = Pattern.compile("([\"']).*\\1");

    /** Names such as {@code CN=Broker #1} have none. */
    private static final Pattern COMMENT = Pattern.compile("\\s#(?!\\d)");

    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}]");

    private final Map<String, String> originals;
    private final Map<String, String> given;
    private final Map<String, Object> values;
    private final ListenerPrefixedConfigs listenerKeys;
    private final Set<String> unknownKeys;
    private final List<String> warnings;
    private final @Nullable Plugins plugins;

    private BrokerConfig(
            Map<String, String> originals,
            Map<String, String> given,
            Map<String, Object> values,
            ListenerPrefixedConfigs listenerKeys,
            Set<String> unknownKeys,
            List<String> warnings,
            @Nullable Plugins plugins) {
        this.originals = Map.copyOf(originals);
        this.plugins = plugins;
        this.listenerKeys = listenerKeys;
        this.given = Collections.unmodifiableMap(given);
        this.values = values;
        this.unknownKeys = Set.copyOf(unknownKeys);
        this.warnings = List.copyOf(warnings);
    }

    /**
     * Why each value cannot be enforced as it is written, by key. No value is ever replaced by a default. A key that is
     * unknown is no problem, unless it is a security key.
     */
    public static SortedMap<String, String> problems(Map<String, String> properties) {
        SortedMap<String, String> problems = new TreeMap<>();
        properties.forEach((name, value) -> {
            try {
                SchemaKeys.requireNoCredentialsInUrls(Map.of(name, value));
                SecurityKeyRules.baseOf(name)
                        .ifPresent(base -> SecurityKeyRules.check(name, base, isImplemented(name), properties));
                Optional.ofNullable(BrokerKeys.find(name))
                        .flatMap(key -> key.validationError(value).or(() -> foreignSyntax(key, value)))
                        .or(() -> disguisedKey(name))
                        .or(() -> removedSetting(name, value))
                        .or(() -> problemBesideOthers(name, value, properties))
                        .ifPresent(problem -> problems.put(name, problem));
            } catch (ConfigException e) {
                problems.put(name, String.valueOf(e.getMessage()));
            }
        });
        return problems;
    }

    /** Text that was copied from a web page may have such characters. */
    private static Optional<String> disguisedKey(String name) {
        return Optional.of(INVISIBLE.matcher(name).replaceAll(""))
                .filter(visible -> !visible.equals(name) && isImplemented(visible))
                .map(visible -> visible + " has an invisible character in its name. Type the line again.");
    }

    /** Ignoring it like an unknown key would move records to other partitions. */
    private static Optional<String> removedSetting(String name, String value) {
        return name.equals("rest.proxy.produce.compatibility") && !value.strip().equalsIgnoreCase("confluent")
                ? Optional.of(
                        name
                                + " no longer exists. Remove it once consumers can cope with JSON keys, such as {\"id\":1.50}, that go to other partitions.")
                : Optional.empty();
    }

    /** For a value that is well-formed. */
    private static Optional<String> problemBesideOthers(String name, String value, Map<String, String> properties) {
        if (name.equals(LogKeys.CORDONED.name())) {
            return Cordons.problem(value, properties);
        }
        return Stream.of(LogKeys.RETENTION_MS, LogKeys.RETENTION_MINUTES, LogKeys.RETENTION_HOURS)
                .filter(key -> properties.containsKey(key.name()))
                .findFirst()
                .filter(key -> key.name().equals(name))
                .flatMap(key -> LogKeys.zeroRetention(name, key.normalize(value)));
    }

    /** A key that takes any text would make a comment or quotes part of a name or path. */
    private static Optional<String> foreignSyntax(ConfigKey<?> key, String value) {
        boolean quoted = QUOTED.matcher(value).matches();
        return key.sensitive()
                        || key.is(Trait.WITHOUT_EFFECT)
                        || !(quoted || COMMENT.matcher(value).find())
                ? Optional.empty()
                : Optional.of("%s is '%s': the %s would be part of the value."
                        .formatted(
                                key.name(), ConfigKey.displayValue(value), quoted ? "quotes" : "# and what follows"));
    }

    private static boolean isImplemented(String name) {
        return BrokerKeys.find(name) != null
                || ListenerPrefixedConfigs.isListenerKey(name)
                || PluginKeys.isOfListener(name);
    }

    /**
     * Parses every given key.
     *
     * @throws ConfigException with all {@link #problems}
     */
    public static BrokerConfig of(Map<String, String> properties) {
        SortedMap<String, String> problems = problems(properties);
        if (!problems.isEmpty()) {
            throw new ConfigException(String.join(System.lineSeparator(), problems.values()));
        }
        Map<String, Object> values = new HashMap<>();
        Set<String> unknownKeys = new TreeSet<>();
        Set<String> ignoredKeys = new TreeSet<>();
        List<String> warnings = new ArrayList<>();
        Map<String, String> given = new TreeMap<>();
        for (Map.Entry<String, String> entry : new TreeMap<>(properties).entrySet()) {
            String name = entry.getKey();
            @Nullable ConfigKey<?> key = BrokerKeys.find(name);
            if (!isImplemented(name) && SecurityKeyRules.baseOf(name).isEmpty()) {
                unknownKeys.add(name);
            }
            if (key == null) {
                if (SecurityKeyRules.isUnreadJaas(name)) {
                    warnings.add(
                            "%s has no mechanism prefix. As in Apache Kafka, a node reads only listener.name.LISTENER.MECHANISM.sasl.jaas.config and the JAAS file."
                                    .formatted(ConfigKey.displayValue(name)));
                }
                continue;
            }
            given.put(name, key.normalize(entry.getValue()));
            values.put(name, key.parse(entry.getValue()));
            if (key.is(Trait.WITHOUT_EFFECT)) {
                ignoredKeys.add(name);
            }
        }
        if (StoreProperties.isTieredStorageEnabled(properties)) {
            unknownKeys.removeIf(new StoreProperties(properties)::isPluginSetting);
        }
        boolean hasPlugins = !PluginKeys.named(properties).isEmpty();
        ignoredKeys.addAll(unknownKeys);
        if (!ignoredKeys.isEmpty()) {
            warnings.add(UnknownConfigKeys.warning(ignoredKeys)
                    + (hasPlugins ? " They are passed to the plug-ins, which may use them." : ""));
        }
        @Nullable Plugins plugins = hasPlugins ? null : Plugins.NONE;
        return new BrokerConfig(
                properties, given, values, new ListenerPrefixedConfigs(properties), unknownKeys, warnings, plugins);
    }

    /** The same configuration, with the host of the plug-ins that it names. */
    public BrokerConfig withPlugins(Plugins host) {
        return new BrokerConfig(originals, given, values, listenerKeys, unknownKeys, warnings, host);
    }

    /**
     * The plug-ins that this configuration names.
     *
     * @throws ConfigException if it names some and {@link #withPlugins} was not called, so that none is ever skipped
     */
    public Plugins plugins() {
        if (plugins == null) {
            throw new ConfigException("%s names a plug-in, but this process does not host plug-ins."
                    .formatted(PluginKeys.named(originals).firstKey()));
        }
        return plugins;
    }

    /** Every key as it was written, undeclared ones and secrets included. */
    public Map<String, String> originals() {
        return originals;
    }

    /** The value of {@code key}; its default where it is not given. */
    public <T> T get(ConfigKey<T> key) {
        return find(key).orElseGet(key::byDefault);
    }

    /** The value of {@code key}, or its default; empty when it has neither. */
    @SuppressWarnings("unchecked") // Only key.parse() puts values in.
    public <T> Optional<T> find(ConfigKey<T> key) {
        @Nullable Object value = values.get(key.name());
        if (value != null) {
            return Optional.of((T) value);
        }
        return key.defaultText() == null ? Optional.empty() : Optional.of(key.byDefault());
    }

    public boolean isSet(ConfigKey<?> key) {
        return given.containsKey(key.name());
    }

    /** The declared keys that the operator set, with normalized values. */
    public Map<String, String> given() {
        return given;
    }

    /** The value of {@code listener.name.LISTENER.KEY}, which may be secret. */
    public Optional<String> ofListener(String listener, String key) {
        return listenerKeys.find(listener, key);
    }

    /** The listener-prefixed value of {@code key}, or else the broker-wide one. */
    public <T> T ofListener(String listener, ConfigKey<T> key) {
        return ofListener(listener, key.name())
                .map(text -> key.named(ListenerPrefixedConfigs.name(listener, key.name()))
                        .parse(text))
                .orElseGet(() -> get(key));
    }

    /** Keys that were given, but are not declared. */
    public Set<String> unknownKeys() {
        return unknownKeys;
    }

    /** Warnings about settings that have no effect, or not the effect that they appear to have. */
    public List<String> warnings() {
        return Stream.concat(warnings.stream(), LogDirPathWarnings.warnings(this).stream())
                .toList();
    }

    /** How long a broker may miss heartbeats while other brokers' arrive; at least four heartbeat intervals. */
    public long suspectTimeoutMs() {
        return Math.max(get(NodeKeys.SUSPECT_TIMEOUT_MS), 4L * get(NodeKeys.HEARTBEAT_MS));
    }
}
