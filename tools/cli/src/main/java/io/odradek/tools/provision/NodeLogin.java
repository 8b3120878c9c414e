package io.odradek.tools.provision;

import io.odradek.tools.cli.CommandException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/** Derives from a node's configuration the client settings with which brokers connect to each other. Pure. */
final class NodeLogin {
    private static final List<String> TLS_PREFIXES = List.of(
            "ssl.key",
            "ssl.truststore.",
            "ssl.endpoint.",
            "ssl.enabled.protocols",
            "ssl.cipher.suites",
            "ssl.protocol");

    private NodeLogin() {}

    static Map<String, String> of(Properties node) {
        String listener = node.getProperty("inter.broker.listener.name", "");
        String protocol = protocol(node, listener);
        String prefix = "listener.name.%s.".formatted(listener.toLowerCase(Locale.ROOT));
        Map<String, String> client = new HashMap<>(Map.of("security.protocol", protocol));
        if (protocol.endsWith("SSL")) {
            copy(node, "", TLS_PREFIXES, client);
            copy(node, prefix, TLS_PREFIXES, client);
        }
        if (protocol.startsWith("SASL")) {
            String mechanism = node.getProperty("sasl.mechanism.inter.broker.protocol", "GSSAPI");
            client.put("sasl.mechanism", mechanism);
            copy(node, "", List.of("sasl.kerberos.service.name"), client);
            copy(node, prefix + mechanism.toLowerCase(Locale.ROOT) + ".", List.of("sasl.jaas.config"), client);
        }
        return client;
    }

    private static String protocol(Properties node, String listener) {
        for (String entry :
                node.getProperty("listener.security.protocol.map", "").split(",", -1)) {
            if (entry.strip().startsWith(listener + ":")) {
                return entry.strip().substring(listener.length() + 1);
            }
        }
        throw new CommandException("inter.broker.listener.name is '%s', which is not in listener.security.protocol.map."
                .formatted(listener));
    }

    /** Copies the keys that begin with {@code prefix} and then one of {@code wanted}, without {@code prefix}. */
    private static void copy(Properties node, String prefix, List<String> wanted, Map<String, String> client) {
        for (String key : node.stringPropertyNames()) {
            if (wanted.stream().anyMatch(start -> key.startsWith(prefix + start))) {
                client.put(key.substring(prefix.length()), node.getProperty(key));
            }
        }
    }
}
