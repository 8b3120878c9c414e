package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.chaos.environment.ChaosNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tracks which nodes are under a fault. A fault reserves its nodes and releases them once repaired, so that no two
 * faults target the same node. Confined to the nemesis thread.
 */
final class FaultTargets {
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ChaosEnvironment environment;
    private final HealthPoller poller;
    private final Set<Integer> reserved = new HashSet<>();
    private final Set<Integer> expectedDown = new HashSet<>();

    FaultTargets(ChaosEnvironment environment, HealthPoller poller) {
        this.environment = environment;
        this.poller = poller;
    }

    ChaosEnvironment environment() {
        return environment;
    }

    List<ChaosNode> all() {
        return environment.nodes();
    }

    ChaosNode node(int id) {
        return environment.nodes().stream()
                .filter(m -> m.id() == id)
                .findFirst()
                .orElseThrow();
    }

    /** The nodes of each rack. Without racks, every node is one. */
    List<List<ChaosNode>> racks() {
        return List.copyOf(all().stream()
                .collect(Collectors.groupingBy(
                        node -> node.rack().isEmpty() ? "" + node.id() : node.rack(),
                        TreeMap::new,
                        Collectors.toList()))
                .values());
    }

    Optional<ChaosNode> any(Random random) {
        return anyOf(all(), random);
    }

    private Optional<ChaosNode> anyOf(List<ChaosNode> nodes, Random random) {
        List<ChaosNode> free = nodes.stream().filter(this::isFree).toList();
        return free.isEmpty() ? Optional.empty() : Optional.of(free.get(random.nextInt(free.size())));
    }

    /**
     * Waits for a node whose disk is redundant: the other nodes have all its data, and the cluster has been healthy
     * long enough to have readmitted any node that lost its disk earlier.
     */
    Optional<ChaosNode> redundantNode(List<ChaosNode> among, Random random) {
        return poller.awaitHealthyFor(STABLE_PERIOD, TIMEOUT) ? anyOf(among, random) : Optional.empty();
    }

    /** The free node that leads the most partitions. */
    Optional<ChaosNode> leader() {
        return poller.nodesByLeaderCount().stream()
                .map(this::node)
                .filter(this::isFree)
                .findFirst();
    }

    Optional<ChaosNode> controller() {
        return poller.controller().stream()
                .mapToObj(this::node)
                .filter(this::isFree)
                .findFirst();
    }

    boolean isFree(ChaosNode node) {
        return !reserved.contains(node.id()) && node.alive();
    }

    void reserve(ChaosNode node) {
        reserved.add(node.id());
    }

    void release(ChaosNode node) {
        reserved.remove(node.id());
    }

    /** Records that the node is down on purpose. */
    void markDown(ChaosNode node) {
        expectedDown.add(node.id());
    }

    void start(ChaosNode node) {
        node.start();
        expectedDown.remove(node.id());
    }

    /** Nodes that exited without being killed. */
    List<ChaosNode> crashedNodes() {
        return environment.nodes().stream()
                .filter(m -> !m.alive() && !expectedDown.contains(m.id()))
                .toList();
    }
}
