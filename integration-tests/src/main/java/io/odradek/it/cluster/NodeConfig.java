package io.odradek.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/**
 * The directory and configuration of one test node.
 *
 * @param kafkaPort 0 for a dedicated controller
 * @param controllerPort 0 for a broker-only node
 */
public record NodeConfig(
        int id, Path dir, Site site, int kafkaPort, int controllerPort, Map<String, String> properties) {
    private static final Pattern PORT = Pattern.compile("\\{port(?:\\+(\\d))?}");

    public NodeConfig {
        properties = Map.copyOf(properties);
    }

    public Path file() {
        return dir.resolve("server.properties");
    }

    public Path dataDir() {
        return site.data();
    }

    /** The host and port that clients connect to. */
    public String kafkaAddress() {
        return site.host() + ":" + kafkaPort;
    }

    public boolean isBroker() {
        return kafkaPort != 0;
    }

    public boolean isController() {
        return controllerPort != 0;
    }

    /** This controller in the syntax of {@code --initial-controllers}, with a new directory id. */
    String initialController() {
        String directory = Uuid.randomUuid().toString();
        return "%d@%s:%d:%s".formatted(id, site.host(), controllerPort, directory);
    }

    /** Chooses ports for every node of a cluster and writes their server.properties. */
    static List<NodeConfig> createAll(ClusterSpec spec, Path dir) {
        boolean combined = spec.controllers() == 0;
        record NodePorts(int id, int kafkaPort, int controllerPort) {}
        var allPorts = new ArrayList<NodePorts>();
        for (int id : spec.nodeIds()) {
            boolean broker = id <= spec.brokers();
            allPorts.add(new NodePorts(id, broker ? Ports.free() : 0, combined || !broker ? Ports.free() : 0));
        }
        boolean dynamic = spec.quorum() == ClusterSpec.Quorum.INITIAL || spec.quorum() == ClusterSpec.Quorum.STANDALONE;
        var controllers = allPorts.stream()
                .filter(s -> s.controllerPort != 0)
                .map(s -> (dynamic ? "" : s.id + "@") + host(spec, dir, s.id) + ":" + s.controllerPort)
                .toList();
        var nodes = new ArrayList<NodeConfig>();
        for (NodePorts ports : allPorts) {
            Path home = home(dir, ports.id);
            Site site = spec.sites().of(ports.id, home);
            var p = properties(ports.id, site, ports.kafkaPort, ports.controllerPort);
            p.put(
                    dynamic ? "controller.quorum.bootstrap.servers" : "controller.quorum.voters",
                    spec.quorum() == ClusterSpec.Quorum.STANDALONE
                            ? controllers.getFirst()
                            : String.join(",", controllers));
            String id = Integer.toString(ports.id);
            spec.config()
                    .forEach((key, value) -> p.put(
                            key,
                            withPorts(value, ports.kafkaPort)
                                    .replace("{node}", id)
                                    .replace("{rack}", rackOf(ports.id))
                                    .replace("{controller}", Integer.toString(ports.controllerPort))
                                    .replace("{dir}", home.toString())));
            var node = new NodeConfig(ports.id, home, site, ports.kafkaPort, ports.controllerPort, p);
            node.write();
            nodes.add(node);
        }
        return nodes;
    }

    /** Brokers, and dedicated controllers, are dealt to the racks a, b and c in the order of their ids. */
    private static String rackOf(int id) {
        return List.of("a", "b", "c").get((id % 100 - 1) % 3);
    }

    /** Empty if the cluster has no racks. */
    public String rack() {
        return properties.getOrDefault("broker.rack", "");
    }

    private static String withPorts(String value, int kafkaPort) {
        return PORT.matcher(value)
                .replaceAll(port ->
                        Integer.toString(kafkaPort + (port.group(1) == null ? 0 : Integer.parseInt(port.group(1)))));
    }

    /** The host name of controller {@code id} in clusters that use host names. */
    public static String controllerName(int id) {
        return "controller-" + id + ".odradek.test";
    }

    private static String host(ClusterSpec spec, Path dir, int id) {
        return spec.quorum() == ClusterSpec.Quorum.NAMED
                ? controllerName(id)
                : spec.sites().of(id, home(dir, id)).host();
    }

    private static Path home(Path dir, int id) {
        return dir.resolve("node-" + id);
    }

    private static Map<String, String> properties(int id, Site site, int kafkaPort, int controllerPort) {
        var roles = new ArrayList<String>();
        var listeners = new ArrayList<String>();
        var p = new TreeMap<String, String>();
        if (kafkaPort != 0) {
            roles.add("broker");
            listeners.add("PLAINTEXT://" + site.host() + ":" + kafkaPort);
            p.put("advertised.listeners", "PLAINTEXT://" + site.host() + ":" + kafkaPort);
            p.put("inter.broker.listener.name", "PLAINTEXT");
        }
        if (controllerPort != 0) {
            roles.add("controller");
            listeners.add("CONTROLLER://" + site.host() + ":" + controllerPort);
        }
        p.put("process.roles", String.join(",", roles));
        p.put("node.id", String.valueOf(id));
        p.put("listeners", String.join(",", listeners));
        p.put("controller.listener.names", "CONTROLLER");
        p.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        p.put("log.dirs", site.data().toString());
        // The build sets two event loops, so that work crosses threads even on a small machine, where the default is
        // one.
        Optional.ofNullable(System.getProperty("it.networkThreads"))
                .ifPresent(threads -> p.put("num.network.threads", threads));
        return p;
    }

    private void write() {
        var lines = new StringBuilder();
        new TreeMap<>(properties)
                .forEach((k, v) -> lines.append(k).append('=').append(v).append('\n'));
        try {
            Files.createDirectories(dir);
            Files.writeString(file(), lines);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file(), e);
        }
    }
}
