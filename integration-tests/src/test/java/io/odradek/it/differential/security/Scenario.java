package io.odradek.it.differential.security;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The security settings of one combined node. In the texts, {@code {keys}} is the directory of the {@link Keys}, and {@code
 * {ports}} a port without its last digit. The controller's port ends in 0.
 *
 * @param properties for server.properties
 * @param apacheOnly properties that Apache Kafka needs to admit its own node, and that affect no client
 * @param jaas the JAAS file, if not empty
 * @param securityProperties the file for {@code java.security.properties}, if not empty
 * @param refusedKey the key for which Odradek may refuse to start although Apache Kafka starts, if not empty
 * @param hasMistake whether Apache Kafka may refuse to start
 */
record Scenario(
        String name,
        String properties,
        String apacheOnly,
        String jaas,
        String securityProperties,
        String refusedKey,
        boolean hasMistake,
        List<AclBinding> acls) {
    static final String CONTROLLER = "CONTROLLER";

    record Listener(String name, String protocol, List<String> mechanisms, int portDigit) {
        @Override
        public String toString() {
            return name + " (" + protocol + ")";
        }
    }

    Properties settings() {
        var settings = new Properties();
        try {
            settings.load(new StringReader(properties));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return settings;
    }

    /** A listener that is missing from the protocol map has its name as its protocol. */
    List<Listener> listeners() {
        Properties settings = settings();
        List<Listener> listeners = new ArrayList<>();
        for (String listener : settings.getProperty("listeners").split(",")) {
            String name = listener.substring(0, listener.indexOf(':'));
            String protocol = name;
            for (String entry :
                    settings.getProperty("listener.security.protocol.map", "").split(",")) {
                if (entry.startsWith(name + ":")) {
                    protocol = entry.substring(name.length() + 1);
                }
            }
            String mechanisms = settings.getProperty(
                    "listener.name." + name.toLowerCase(Locale.ROOT) + ".sasl.enabled.mechanisms",
                    settings.getProperty("sasl.enabled.mechanisms", ""));
            listeners.add(new Listener(
                    name, protocol, List.of(mechanisms.split(",")), listener.charAt(listener.length() - 1) - '0'));
        }
        return listeners;
    }
}
