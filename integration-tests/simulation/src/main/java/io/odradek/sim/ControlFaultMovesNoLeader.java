package io.odradek.sim;

import io.odradek.controller.image.PartitionImage;
import io.odradek.sim.check.ClusterChecker.Violation;
import java.util.List;

/** A fault of the control plane alone changes no leader epoch, neither while it lasts nor when it ends. Created before the fault. */
final class ControlFaultMovesNoLeader {
    private final ScriptedCluster cluster;
    private final String topic;
    private final ZoneFault fault;
    private final List<Integer> before;

    ControlFaultMovesNoLeader(ScriptedCluster cluster, String topic, ZoneFault fault) {
        this.cluster = cluster;
        this.topic = topic;
        this.fault = fault;
        this.before = leaderEpochs();
    }

    void check() {
        if (fault.scope == ZoneFault.Scope.CONTROL_PLANE && !before.equals(leaderEpochs())) {
            throw new Violation(getClass(), "leader epochs were %s, and are %s".formatted(before, leaderEpochs()));
        }
    }

    private List<Integer> leaderEpochs() {
        return cluster.partitions(topic).stream()
                .map(PartitionImage::leaderEpoch)
                .toList();
    }
}
