package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.ground.ChaosEnvironment;
import io.odradek.it.chaos.ground.ChaosNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Which nodes are being broken: a fault takes the nodes it breaks and gives them back mended, so
 * that no two break one node. Confined to the nemesis's thread.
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
        return environment.nodes().stream().filter(m -> m.id() == id).findFirst().orElseThrow();
    }

    Optional<ChaosNode> any(Random random) {
        List<ChaosNode> free = environment.nodes().stream().filter(this::isFree).toList();
        return free.isEmpty() ? Optional.empty() : Optional.of(free.get(random.nextInt(free.size())));
    }

    /**
     * One whose disk nobody needs, once there is one: the others have all that is on it, and have
     * had for long enough to take in the one that lost its disk before.
     */
    Optional<ChaosNode> redundantNode(Random random) {
        return poller.awaitHealthyFor(STABLE_PERIOD, TIMEOUT) ? any(random) : Optional.empty();
    }

    /** The free node that leads most. */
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

    /** The node is dead because we killed it. */
    void markDown(ChaosNode node) {
        expectedDown.add(node.id());
    }

    void start(ChaosNode node) {
        node.start();
        expectedDown.remove(node.id());
    }

    /** Nodes that died though nobody killed them. */
    List<ChaosNode> crashedNodes() {
        return environment.nodes().stream()
                .filter(m -> !m.alive() && !expectedDown.contains(m.id()))
                .toList();
    }
}
