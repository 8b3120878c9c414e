package io.odradek.broker.sasl.config;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.ListenerPrefixedConfigs;
import io.odradek.config.security.LoginKeys;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up SASL configs for one mechanism of one listener: the mechanism-prefixed value, else the listener-prefixed
 * one, else the node-wide one.
 */
record SaslSettings(BrokerConfig config, String listener, String mechanism) implements SaslConfigs {
    /** The key is not declared for nodes. */
    @Override
    public boolean urlEncodes() {
        return find(LoginKeys.URL_ENCODE).orElseGet(() -> LoginKeys.URL_ENCODE.in(config.originals()));
    }

    @Override
    public <T> Optional<T> find(ConfigKey<T> key) {
        return text(name(key.name()))
                .or(() -> text(ListenerPrefixedConfigs.name(listener, key.name())))
                .map(key::parse)
                .or(() -> config.isSet(key) ? config.find(key) : Optional.empty());
    }

    /** The full name of {@code key} for this listener and mechanism. */
    String name(String key) {
        return ListenerPrefixedConfigs.name(listener, mechanism + "." + key);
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
