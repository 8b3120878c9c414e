package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Process faults: one node or all nodes are killed, shut down or frozen. */
final class ProcessFaults {
    private static final long EXIT_TIMEOUT_MS = 60_000;

    /** The maximum delay between the restarts of nodes that went down together. */
    private static final int STAGGER_MS = 1_500;

    private ProcessFaults() {}

    /** How a process is stopped. */
    enum StopMode {
        KILLED,
        TERMINATED
    }

    /** One node is stopped and restarted. */
    record StoppedNode(FaultTargets targets, ChaosNode node, StopMode mode) implements Fault {
        @Override
        public String target() {
            return "node " + node.id();
        }

        @Override
        public void begin() {
            targets.reserve(node);
            targets.markDown(node);
            switch (mode) {
                case KILLED -> node.kill();
                case TERMINATED -> node.terminate();
            }
        }

        @Override
        public void end() {
            try {
                awaitExit(List.of(node));
            } finally {
                targets.start(node);
                targets.release(node);
            }
        }
    }

    /** Several nodes are stopped at once and restarted in random order. */
    record StoppedNodes(FaultTargets targets, String target, List<ChaosNode> nodes, StopMode mode, Random random)
            implements Fault {
        @Override
        public void begin() {
            for (ChaosNode node : nodes) {
                targets.reserve(node);
                targets.markDown(node);
            }
            switch (mode) {
                case KILLED -> nodes.parallelStream().forEach(ChaosNode::kill);
                case TERMINATED -> nodes.forEach(ChaosNode::terminate);
            }
        }

        @Override
        public void end() throws InterruptedException {
            try {
                awaitExit(nodes);
            } finally {
                var order = new ArrayList<>(nodes);
                Collections.shuffle(order, random);
                for (ChaosNode node : order) {
                    targets.start(node);
                    targets.release(node);
                    TimeUnit.MILLISECONDS.sleep(random.nextInt(STAGGER_MS));
                }
            }
        }
    }

    /** All nodes are killed at once, and all but one start again immediately. */
    record LostInPowerFailure(FaultTargets targets, ChaosNode node) implements Fault {
        @Override
        public String target() {
            return "node " + node.id();
        }

        @Override
        public void begin() {
            targets.reserve(node);
            targets.all().forEach(targets::markDown);
            targets.all().parallelStream().forEach(ChaosNode::kill);
            targets.all().stream().filter(other -> other.id() != node.id()).forEach(targets::start);
        }

        @Override
        public void end() {
            targets.start(node);
            targets.release(node);
        }
    }

    /** Nodes are frozen with SIGSTOP. */
    record Frozen(FaultTargets targets, List<ChaosNode> nodes) implements Fault {
        @Override
        public String target() {
            return nodes.size() == 1 ? "node " + nodes.getFirst().id() : "all";
        }

        @Override
        public void begin() {
            nodes.forEach(targets::reserve);
            nodes.forEach(ChaosNode::freeze);
        }

        @Override
        public void end() {
            nodes.forEach(ChaosNode::thaw);
            nodes.forEach(targets::release);
        }
    }

    /** Waits for the nodes to exit. A node that does not exit in time is killed and reported. */
    private static void awaitExit(List<ChaosNode> nodes) {
        var hung = new ArrayList<Integer>();
        for (ChaosNode node : nodes) {
            if (node.alive() && !node.awaitStopped(EXIT_TIMEOUT_MS)) {
                hung.add(node.id());
            }
        }
        if (!hung.isEmpty()) {
            throw new IllegalStateException("nodes %s did not exit within %d s of SIGTERM and were killed"
                    .formatted(hung, EXIT_TIMEOUT_MS / 1_000));
        }
    }
}
