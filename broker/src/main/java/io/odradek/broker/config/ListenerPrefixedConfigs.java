package io.odradek.broker.config;

import io.odradek.controller.image.config.SaslKeys;
import io.odradek.controller.image.config.TlsKeys;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys that hold for one listener: {@code listener.name.NAME.KEY}, in any letter case. Immutable. */
final class ListenerPrefixedConfigs {
    private static final Pattern KEY = Pattern.compile("listener\\.name\\.[^.]+\\.(.+)");

    private final Map<String, String> values = new TreeMap<>();

    /**
     * @param properties others among them are passed by
     */
    ListenerPrefixedConfigs(Map<String, String> properties) {
        properties.forEach((name, value) -> {
            if (isListenerKey(name)) {
                values.put(name.toLowerCase(Locale.ROOT), value);
            }
        });
    }

    static boolean isListenerKey(String name) {
        Matcher key = KEY.matcher(name.toLowerCase(Locale.ROOT));
        return key.matches()
                && (SaslKeys.isListenerKey(key.group(1)) || TlsKeys.names().contains(key.group(1)));
    }

    /** The key as people write it. */
    static String name(String listener, String key) {
        return ("listener.name." + listener + "." + key).toLowerCase(Locale.ROOT);
    }

    Optional<String> find(String listener, String key) {
        return Optional.ofNullable(values.get(name(listener, key)));
    }
}
