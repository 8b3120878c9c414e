package io.odradek.tools.cli;

import io.odradek.common.text.ConfigProviders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node's {@code server.properties} that formatting needs. The node validates the rest at startup.
 *
 * @param metadataDirectory the directory of the metadata log; it may be one of {@code dataDirectories}
 * @param staticVoters whether {@code controller.quorum.voters} defines a static quorum
 * @param bootstrapServers {@code controller.quorum.bootstrap.servers}, as written
 * @param controllerListener the name of the controller listener; empty on a broker-only node
 * @param controllerEndpoint the advertised address of this node's controller; empty on a broker-only node
 */
public record StorageSettings(
        int nodeId,
        boolean isController,
        boolean isBroker,
        List<Path> dataDirectories,
        Path metadataDirectory,
        boolean staticVoters,
        List<String> bootstrapServers,
        String controllerListener,
        Optional<Endpoint> controllerEndpoint) {

    /** A host and port. An IPv6 address is stored without brackets. */
    public record Endpoint(String host, int port) {
        @Override
        public String toString() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    private static final String DEFAULT_DIRECTORY = "/tmp/kafka-logs";

    public static StorageSettings load(Path file) {
        Properties properties = PropertyArguments.load(file);
        try {
            ConfigProviders.resolve(properties);
        } catch (IOException e) {
            throw new CommandException("%s: %s".formatted(file, e.getMessage()), e);
        }
        return of(properties, file);
    }

    /** Reads the settings from {@code properties}; {@code file} is named in error messages. */
    static StorageSettings of(Properties properties, Path file) {
        PropertyReader reader = new PropertyReader(properties, file);
        List<String> roles = reader.list("process.roles");
        if (roles.isEmpty()) {
            throw reader.invalid(
                    "process.roles",
                    "is not set; write broker, controller or broker,controller (a node without roles was a ZooKeeper-era broker, which no longer exists)");
        }
        for (String role : roles) {
            if (!role.equals("broker") && !role.equals("controller")) {
                throw reader.invalid(
                        "process.roles",
                        "has the unknown role '%s'; the roles are broker and controller".formatted(role));
            }
        }
        boolean isController = roles.contains("controller");
        List<Path> data = directories(reader);
        String metadata = reader.get("metadata.log.dir");
        return new StorageSettings(
                nodeId(reader),
                isController,
                roles.contains("broker"),
                data,
                metadata == null ? data.getFirst() : absolute(metadata),
                !reader.list("controller.quorum.voters").isEmpty(),
                reader.list("controller.quorum.bootstrap.servers"),
                isController ? controllerListener(reader) : "",
                isController ? Optional.of(controllerEndpoint(reader)) : Optional.empty());
    }

    /** Every directory that formatting writes, each once: data first, then metadata. */
    public List<Path> allDirectories() {
        Set<Path> all = new LinkedHashSet<>(dataDirectories);
        all.add(metadataDirectory);
        return List.copyOf(all);
    }

    /**
     * Whether this controller's own address is the only bootstrap server. Such a quorum can only be bootstrapped by
     * this node.
     */
    public boolean isOnlyKnownController() {
        return controllerEndpoint
                .map(self -> bootstrapServers.equals(List.of(self.toString())))
                .orElse(false);
    }

    private static List<Path> directories(PropertyReader reader) {
        List<String> names = reader.list("log.dirs");
        if (names.isEmpty() && reader.properties.containsKey("log.dirs")) {
            throw reader.invalid("log.dirs", "is empty; name at least one directory");
        }
        if (names.isEmpty()) {
            names = reader.list("log.dir");
        }
        if (names.isEmpty()) {
            names = List.of(DEFAULT_DIRECTORY);
        }
        return names.stream().map(StorageSettings::absolute).distinct().toList();
    }

    private static Path absolute(String directory) {
        return Path.of(directory).toAbsolutePath().normalize();
    }

    private static int nodeId(PropertyReader reader) {
        String text = reader.get("node.id");
        if (text == null) {
            text = reader.get("broker.id");
        }
        if (text == null) {
            throw reader.invalid("node.id", "is not set; give every node a unique id, 0 or greater");
        }
        try {
            int id = Integer.parseInt(text);
            if (id >= 0) {
                return id;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a negative number.
        }
        throw reader.invalid("node.id", "is '%s', which is not a non-negative integer".formatted(text));
    }

    private static String controllerListener(PropertyReader reader) {
        List<String> names = reader.list("controller.listener.names");
        if (names.isEmpty()) {
            throw reader.invalid(
                    "controller.listener.names",
                    "is not set; name the listener of the controllers, for example CONTROLLER");
        }
        return names.getFirst().toUpperCase(Locale.ROOT);
    }

    private static Endpoint controllerEndpoint(PropertyReader reader) {
        String name = controllerListener(reader);
        String listener = find(reader.list("listeners"), name);
        if (listener == null) {
            throw reader.invalid(
                    "listeners",
                    "has no %s listener, which controller.listener.names requires; add %s://host:port"
                            .formatted(name, name));
        }
        Endpoint bound = endpoint(reader, "listeners", listener);
        String advertised = find(reader.list("advertised.listeners"), name);
        Endpoint effective = advertised == null ? bound : endpoint(reader, "advertised.listeners", advertised);
        boolean wildcard = effective.host().isEmpty()
                || effective.host().equals("0.0.0.0")
                || effective.host().equals("::");
        return wildcard ? new Endpoint(thisHost(), effective.port()) : effective;
    }

    private static @Nullable String find(List<String> listeners, String name) {
        return listeners.stream()
                .filter(l -> l.regionMatches(true, 0, name + "://", 0, name.length() + 3))
                .findFirst()
                .orElse(null);
    }

    private static Endpoint endpoint(PropertyReader reader, String key, String listener) {
        String address = listener.substring(listener.indexOf("://") + 3);
        int colon = address.lastIndexOf(':');
        if (colon < 0 || !address.substring(colon + 1).matches("\\d{1,5}")) {
            throw reader.invalid(key, "has '%s', which is not of the form NAME://host:port".formatted(listener));
        }
        String host = address.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        return new Endpoint(host, Integer.parseInt(address.substring(colon + 1)));
    }

    private static String thisHost() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    /** The properties together with their file name, for error messages. */
    private record PropertyReader(Properties properties, Path file) {

        @Nullable
        String get(String key) {
            String value = properties.getProperty(key);
            return value == null || value.isBlank() ? null : value.strip();
        }

        List<String> list(String key) {
            String value = get(key);
            if (value == null) {
                return List.of();
            }
            List<String> items = new ArrayList<>();
            Arrays.stream(value.split(",", -1))
                    .map(String::strip)
                    .filter(item -> !item.isEmpty())
                    .forEach(items::add);
            return Collections.unmodifiableList(items);
        }

        CommandException invalid(String key, String what) {
            return new CommandException("%s: %s %s".formatted(file, key, what));
        }
    }
}
