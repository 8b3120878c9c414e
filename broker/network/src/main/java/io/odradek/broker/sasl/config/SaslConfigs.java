package io.odradek.broker.sasl.config;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.LoginKeys;
import java.util.Optional;

/** The SASL configs of a listener or of a mirror. */
interface SaslConfigs {
    /** Empty if it is not set. */
    <T> Optional<T> find(ConfigKey<T> key);

    default <T> T get(ConfigKey<T> key) {
        return find(key).orElseGet(key::byDefault);
    }

    /** Whether an OAuth client id and secret are URL-encoded. */
    default boolean urlEncodes() {
        return get(LoginKeys.URL_ENCODE);
    }
}
