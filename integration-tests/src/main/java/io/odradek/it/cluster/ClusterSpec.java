package io.odradek.it.cluster;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The topology and configuration of a test cluster.
 *
 * @param name the name of its directory
 * @param brokers the number of nodes with a Kafka port, with ids from 1
 * @param controllers the number of dedicated controllers, with ids from 101; 0 makes every broker a combined node
 * @param quorum how the controller quorum is bootstrapped
 * @param config additional lines for every node's server.properties; {@code {node}} stands for its id, {@code
 *     {port}} for its Kafka port, {@code {port+1}} to {@code {port+9}} for the free ports after it,
 *     {@code {controller}} for its controller port, {@code {rack}} for one of three racks, and {@code {dir}} for the
 *     directory of its configuration
 * @param environment additional environment variables of every node
 * @param sites where the nodes run
 * @param reusesJvms whether the nodes may run in {@link ReusableJvm}s
 */
public record ClusterSpec(
        String name,
        int brokers,
        int controllers,
        Quorum quorum,
        Map<String, String> config,
        Map<String, String> environment,
        Site.Plan sites,
        boolean reusesJvms) {

    /** How the controllers find each other. */
    public enum Quorum {
        /** A static quorum, set by {@code controller.quorum.voters}. */
        CONFIGURED,
        /** A static quorum that uses the host names from {@link NodeConfig#controllerName}. */
        NAMED,
        /** A dynamic quorum; all controllers are formatted with {@code --initial-controllers}. */
        INITIAL,
        /**
         * A dynamic quorum; the first controller is formatted with {@code --standalone}, and the others know only its
         * address.
         */
        STANDALONE
    }

    public ClusterSpec {
        config = Map.copyOf(config);
        environment = Map.copyOf(environment);
    }

    /** A cluster of combined broker and controller nodes. */
    public static ClusterSpec combined(String name, int nodes) {
        return separate(name, nodes, 0);
    }

    public static ClusterSpec separate(String name, int brokers, int controllers) {
        // For every node, because only nodes with equal environments share JVMs.
        var environment = Map.of("AWS_EC2_METADATA_DISABLED", "true");
        return new ClusterSpec(name, brokers, controllers, Quorum.CONFIGURED, Map.of(), environment, Site.HERE, true);
    }

    /** The dedicated controllers, then the brokers. */
    public List<Integer> nodeIds() {
        return IntStream.concat(IntStream.rangeClosed(101, 100 + controllers), IntStream.rangeClosed(1, brokers))
                .boxed()
                .toList();
    }

    public ClusterSpec with(Quorum other) {
        return new ClusterSpec(name, brokers, controllers, other, config, environment, sites, reusesJvms);
    }

    public ClusterSpec with(String key, String value) {
        var more = new TreeMap<>(config);
        more.put(key, value);
        return new ClusterSpec(name, brokers, controllers, quorum, more, environment, sites, reusesJvms);
    }

    /**
     * Gives the coordinators' topics 3 partitions instead of 50, and lets new groups form without a delay. Keys that are
     * set elsewhere take precedence.
     */
    public ClusterSpec withFastCoordinators() {
        return withDefault("offsets.topic.num.partitions", "3")
                .withDefault("transaction.state.log.num.partitions", "3")
                .withDefault("share.coordinator.state.topic.num.partitions", "3")
                .withDefault("group.initial.rebalance.delay.ms", "0")
                .withDefault("group.streams.initial.rebalance.delay.ms", "0");
    }

    ClusterSpec withDefault(String key, String value) {
        return with(key, config.getOrDefault(key, value));
    }

    public ClusterSpec withEnvironment(String variable, String value) {
        var more = new TreeMap<>(environment);
        more.put(variable, value);
        return new ClusterSpec(name, brokers, controllers, quorum, config, more, sites, reusesJvms);
    }

    /** Nodes at other sites have JVMs of their own. */
    public ClusterSpec at(Site.Plan others) {
        return new ClusterSpec(name, brokers, controllers, quorum, config, environment, others, false);
    }

    /** For tests of the start script, and of what belongs to a JVM: its logging, memory, loaded classes and MBeans. */
    public ClusterSpec withoutJvmReuse() {
        return at(sites);
    }
}
