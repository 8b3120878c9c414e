package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.ground.ChaosEnvironment;
import io.odradek.it.chaos.ground.ChaosNode;
import java.util.List;

/** Links cut. */
final class NetworkFaults {
    private NetworkFaults() {}

    /**
     * @param to the node that no longer hears; {@link ChaosEnvironment#CLIENTS} is never one
     */
    record Link(int from, int to) {}

    /** A node cut off from the others; clients reach it still, unless it is deaf to them too. */
    record IsolatedNode(FaultTargets targets, ChaosNode node, boolean blockClients) implements Fault {
        @Override
        public String target() {
            return "node " + node.id();
        }

        @Override
        public void begin() {
            targets.reserve(node);
            targets.environment().isolate(node.id());
            if (blockClients) {
                targets.environment().dropTraffic(node.id(), ChaosEnvironment.CLIENTS);
            }
        }

        @Override
        public void end() {
            targets.environment().rejoin(node.id());
            if (blockClients) {
                targets.environment().restoreTraffic(node.id(), ChaosEnvironment.CLIENTS);
            }
            targets.release(node);
        }
    }

    /** Every way of the list is cut; {@code reservedNode} is taken meanwhile. */
    record CutLinks(FaultTargets targets, ChaosNode reservedNode, String target, List<Link> links) implements Fault {
        @Override
        public void begin() {
            targets.reserve(reservedNode);
            links.forEach(w -> targets.environment().dropTraffic(w.to, w.from));
        }

        @Override
        public void end() {
            links.forEach(w -> targets.environment().restoreTraffic(w.to, w.from));
            targets.release(reservedNode);
        }
    }

    /** Other nodes cannot reach the node's Kafka port; clients and the controller listener are unaffected. */
    record KafkaPortBlocked(FaultTargets targets, ChaosNode node) implements Fault {
        @Override
        public String target() {
            return "node " + node.id();
        }

        @Override
        public void begin() {
            targets.reserve(node);
            targets.environment().blockKafkaPort(node.id(), true);
        }

        @Override
        public void end() {
            targets.environment().blockKafkaPort(node.id(), false);
            targets.release(node);
        }
    }
}
