package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.chaos.environment.ChaosNode;
import java.util.List;

/** Network faults: partitions, one-way link failures and blocked ports. */
final class NetworkFaults {
    private NetworkFaults() {}

    /**
     * @param to the node that drops the packets; never {@link ChaosEnvironment#CLIENTS}
     */
    record Link(int from, int to) {}

    /** A node is isolated from the other nodes. Clients still reach it unless {@code blockClients} is set. */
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

    /** Cuts every link in the list. {@code reservedNode} is reserved meanwhile, so that no other fault targets it. */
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
