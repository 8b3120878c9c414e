package io.odradek.sim.check;

import io.odradek.controller.image.ClusterImage;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import java.util.List;

/** Checks one property of a simulated cluster, and throws {@link Violation} when it does not hold. */
public interface ClusterChecker extends ClientHistory {

    /** A violated property, and the checker that detected it. */
    final class Violation extends RuntimeException {
        private final String property;

        public Violation(Class<?> checker, String message) {
            super(message);
            property = checker.getSimpleName();
        }

        public String property() {
            return property;
        }
    }

    /** Inspects all hosts. Called several times per virtual second, between tasks. */
    default void poll(List<SimHost> hosts) {}

    /** A controller's Raft core turned {@code input} into {@code outputs}, which have not been executed yet. */
    default void onRaftStep(int host, RaftCore core, Input input, List<Output> outputs) {}

    /** A controller responded to a forwarded request; the broker may not receive the response. */
    default void onForwardResponse(int host, ForwardRequest request, ForwardResponse response) {}

    /** A registered broker applied new metadata. */
    default void metadataApplied(ClusterImage image) {}

    /** Called at the end of a run, when the faults have stopped, all hosts are up and all clients have finished. */
    default void finished(List<SimHost> hosts) {}
}
