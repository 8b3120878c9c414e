package io.odradek.sim.node;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The roles and configuration of a simulated host.
 *
 * @param controllers the ids of all controllers
 * @param properties its server.properties, apart from roles, listeners and directories
 * @param clockDrift the fraction by which its processes' clocks may run fast or slow
 * @param ioNanosMax the latency of the slowest file operation
 * @param logDirs the number of {@code log.dirs}
 */
public record HostPlan(
        int id,
        String clusterId,
        boolean broker,
        boolean controller,
        List<Integer> controllers,
        Map<String, String> properties,
        double clockDrift,
        long ioNanosMax,
        int shards,
        int logDirs) {
    /** Deletions are final, as in an upgraded cluster, unless a seed or a script sets a retention. */
    public HostPlan {
        properties = new LinkedHashMap<>(properties);
        properties.putIfAbsent("deleted.topic.initial.retention.ms", "0");
    }
}
