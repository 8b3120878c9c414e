package io.odradek.broker.config;

import io.odradek.controller.image.config.ConfigException;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.PluginKeys;
import io.odradek.controller.image.config.SaslKeys;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values for one mechanism of one listener: the mechanism's own, else the listener's, else the node's. */
record SaslSettings(BrokerConfig config, String listener, String mechanism) {
    private static final Pattern PREFIXED = Pattern.compile("listener\\.name\\.[^.]+\\.(.+)");
    private static final Pattern HANDLER_WITHOUT_MECHANISM =
            Pattern.compile("(?:listener\\.name\\.[^.]+\\.)?" + Pattern.quote(PluginKeys.CALLBACK_HANDLER));

    /**
     * Validates every SASL key with a listener prefix, including those that this node would never read.
     *
     * @throws ConfigException for the first invalid one
     */
    static void validate(BrokerConfig config) {
        config.originals().forEach((name, text) -> {
            String lowerCase = name.toLowerCase(Locale.ROOT);
            Matcher prefixed = PREFIXED.matcher(lowerCase);
            if (prefixed.matches()) {
                SaslKeys.find(prefixed.group(1)).ifPresent(key -> {
                    var _ = key.named(name).parse(text);
                });
            }
            if (HANDLER_WITHOUT_MECHANISM.matcher(lowerCase).matches() && isCustomHandler(text)) {
                throw new ConfigException(
                        "%s names a plug-in, but no listener and mechanism: write listener.name.LISTENER.MECHANISM.%s."
                                .formatted(name, PluginKeys.CALLBACK_HANDLER));
            }
        });
    }

    private static boolean isCustomHandler(String className) {
        return !PluginKeys.named(Map.of("listener.name.any.any." + PluginKeys.CALLBACK_HANDLER, className))
                .isEmpty();
    }

    <T> T get(ConfigKey<T> key) {
        return find(key).orElseGet(key::byDefault);
    }

    /** Empty if it is not set. */
    <T> Optional<T> find(ConfigKey<T> key) {
        return text(name(key.name()))
                .or(() -> text(ListenerKeys.name(listener, key.name())))
                .map(key::parse)
                .or(() -> config.isSet(key) ? config.find(key) : Optional.empty());
    }

    /** The full name of {@code key} for this listener and mechanism. */
    String name(String key) {
        return ListenerKeys.name(listener, mechanism + "." + key);
    }

    /** The value of the key with this full name, in any letter case; the exact spelling wins. */
    Optional<String> text(String name) {
        return Optional.ofNullable(config.originals().get(name))
                .or(() -> config.originals().entrySet().stream()
                        .filter(entry -> entry.getKey().equalsIgnoreCase(name))
                        .min(Map.Entry.comparingByKey())
                        .map(Map.Entry::getValue));
    }
}
