package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The reassignments and throttles that a balancing run may have active in the cluster. If it crashes, the next balancer
 * must remove them.
 */
record InFlightChanges(
        List<PartitionMove> moves, List<PlannedLogDirMove> logDirMoves, List<ThrottleSetting> throttles) {
    static final InFlightChanges NONE = new InFlightChanges(List.of(), List.of(), List.of());

    /** A broker's throttle rate, or the replicas that were added to a topic's throttled-replica list. */
    record ThrottleSetting(ConfigResource resource, String key, String value) {
        boolean isRate() {
            return resource.type() == ConfigResource.Type.BROKER;
        }
    }

    static InFlightChanges of(List<ThrottleSetting> throttles) {
        return new InFlightChanges(List.of(), List.of(), throttles);
    }
}
