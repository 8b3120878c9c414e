package io.odradek.sim;

import io.odradek.broker.app.BrokerCore;
import io.odradek.controller.ControllerCore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.node.SimHost;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the cluster's current committed metadata, for fault injectors and tests that must not act on a stale image. */
final class LatestMetadata {
    private LatestMetadata() {}

    /**
     * Returns the committed image of the leader of the highest known term. Empty if there is no such leader or a broker
     * has a newer image.
     */
    static Optional<ClusterImage> of(List<SimHost> hosts) {
        int term = 0;
        @Nullable ControllerCore leader = null;
        for (SimHost host : hosts) {
            ControllerCore controller = host.controller();
            if (controller == null) {
                continue;
            }
            int known = controller.raft().status().term();
            if (known > term) {
                term = known;
                leader = null;
            }
            if (known == term && controller.active()) {
                leader = controller;
            }
        }
        if (leader == null) {
            return Optional.empty();
        }
        ClusterImage image = leader.committed();
        for (SimHost host : hosts) {
            BrokerCore broker = host.broker();
            if (broker != null && broker.view().current().offset() > image.offset()) {
                return Optional.empty();
            }
        }
        return Optional.of(image);
    }
}
