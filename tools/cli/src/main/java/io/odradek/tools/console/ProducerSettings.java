package io.odradek.tools.console;

import java.util.Properties;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Merges the console producer's configs: a command-line option overrides the properties, which override the option's
 * default.
 */
final class ProducerSettings {

    private final Properties properties;

    ProducerSettings(Properties properties) {
        this.properties = properties;
    }

    /** Sets {@code key} to an option's value. */
    ProducerSettings option(String key, Object value, boolean given) {
        if (given || !properties.containsKey(key)) {
            properties.setProperty(key, value.toString());
        }
        return this;
    }

    Properties properties() {
        properties.putIfAbsent(ProducerConfig.CLIENT_ID_CONFIG, "console-producer");
        return properties;
    }
}
