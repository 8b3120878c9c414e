package io.odradek.testkit.node.config;

import io.odradek.testkit.node.security.ClusterSecurity;
import io.odradek.testkit.node.security.SaslSetup;
import io.odradek.testkit.node.security.TlsSetup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The validated arguments of the {@code start} command.
 *
 * @param ports the client port of each broker; 0 for a free one
 * @param settings the user's settings for all nodes
 * @param brokerSettings the user's settings for single brokers, by id
 * @param parentDirectory where the cluster's temporary directory is created
 */
public record ClusterSpec(
        List<Integer> ports,
        Map<String, String> settings,
        Map<Integer, Map<String, String>> brokerSettings,
        List<TopicSpec> topics,
        ClusterSecurity security,
        boolean schemaRegistry,
        Path parentDirectory) {
    private static final int MAX_BROKERS = 16;
    private static final int MAX_PORT = 65_535;

    /** @throws IllegalArgumentException with a message for the user */
    public static ClusterSpec parse(Arguments arguments) {
        int brokers = arguments.number("brokers", 1);
        if (brokers < 1 || brokers > MAX_BROKERS) {
            throw new IllegalArgumentException(
                    "The number of brokers must be from 1 to " + MAX_BROKERS + ", but is " + brokers + ".");
        }
        Map<String, String> settings = arguments.under("config.").values();
        UserSettings.validate(settings);
        return new ClusterSpec(
                ports(arguments.find("ports").orElse(""), brokers),
                settings,
                brokerSettings(arguments.under("broker."), brokers),
                topics(arguments, brokers),
                security(arguments),
                arguments.flag("schema.registry"),
                Path.of(arguments.find("directory").orElseGet(() -> System.getProperty("java.io.tmpdir"))));
    }

    public int brokers() {
        return ports.size();
    }

    private static List<Integer> ports(String text, int brokers) {
        if (text.isBlank()) {
            return Collections.nCopies(brokers, 0);
        }
        List<Integer> ports = new ArrayList<>();
        for (String item : text.split(",", -1)) {
            int port = Arguments.parse("port", item);
            if (port < 0 || port > MAX_PORT) {
                throw new IllegalArgumentException(
                        "A port must be from 1 to " + MAX_PORT + ", or 0 for a free one, but is " + port + ".");
            }
            if (port != 0 && ports.contains(port)) {
                throw new IllegalArgumentException("The port " + port + " is given for more than one broker.");
            }
            ports.add(port);
        }
        if (ports.size() != brokers) {
            throw new IllegalArgumentException("The number of ports (" + ports.size()
                    + ") must equal the number of brokers (" + brokers + "); 0 stands for a free port.");
        }
        return ports;
    }

    private static Map<Integer, Map<String, String>> brokerSettings(Arguments arguments, int brokers) {
        Map<Integer, Map<String, String>> byBroker = new TreeMap<>();
        for (String key : arguments.values().keySet()) {
            String prefix = key.substring(0, Math.max(0, key.indexOf('.')));
            int id = Arguments.parse("broker", prefix);
            if (id < 1 || id > brokers) {
                throw new IllegalArgumentException(
                        "There are settings for broker " + id + ", but the broker ids are 1 to " + brokers + ".");
            }
            byBroker.computeIfAbsent(
                    id, _ -> arguments.under(prefix + ".config.").values());
        }
        byBroker.values().forEach(UserSettings::validate);
        return byBroker;
    }

    private static List<TopicSpec> topics(Arguments arguments, int brokers) {
        List<TopicSpec> topics = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Arguments item : arguments.list("topic")) {
            TopicSpec topic = TopicSpec.parse(item, brokers);
            if (!names.add(topic.name())) {
                throw new IllegalArgumentException("The topic '" + topic.name() + "' is declared twice.");
            }
            topics.add(topic);
        }
        return topics;
    }

    private static ClusterSecurity security(Arguments arguments) {
        SequencedMap<String, String> users = new LinkedHashMap<>();
        for (Arguments user : arguments.list("user")) {
            if (users.put(user.text("name"), user.text("password")) != null) {
                throw new IllegalArgumentException("The user '" + user.text("name") + "' is declared twice.");
            }
        }
        @Nullable String mechanism = arguments.values().get("sasl");
        if (mechanism == null && !users.isEmpty()) {
            throw new IllegalArgumentException("The cluster has users, but no SASL mechanism: choose one.");
        }
        boolean clientAuth = arguments.flag("tls.client.auth");
        return new ClusterSecurity(
                mechanism == null ? null : new SaslSetup(mechanism, users),
                arguments.flag("tls") || clientAuth ? new TlsSetup(clientAuth) : null);
    }

    /** Omits the settings, which may contain secrets. */
    @Override
    public String toString() {
        return "ClusterSpec[" + brokers() + " brokers]";
    }
}
