package io.odradek.it.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Where a node runs: its address, launcher, environment and log directory.
 *
 * @param host the address that it binds and advertises
 * @param launcher the prefix of its start command; it must exec the command, because signals go to its process id
 * @param environment additional environment variables of its process
 * @param data its log directory
 */
public record Site(String host, List<String> launcher, Map<String, String> environment, Path data) {
    /** Loopback, and a log directory next to the node's configuration. */
    public static final Plan HERE = (node, home) -> new Site("127.0.0.1", List.of(), Map.of(), home.resolve("data"));

    public Site {
        launcher = List.copyOf(launcher);
        environment = Map.copyOf(environment);
    }

    /** Assigns a site to every node of a cluster. */
    public interface Plan {
        /**
         * @param home the directory of the node's configuration
         */
        Site of(int node, Path home);
    }
}
