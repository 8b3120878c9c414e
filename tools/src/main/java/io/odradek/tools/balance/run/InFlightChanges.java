package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;

/** What a run may have under way in the cluster, and whoever comes after it has to take away. */
record InFlightChanges(List<PartitionMove> moves, List<PlannedLogDirMove> logDirMoves, List<ThrottleSetting> throttles) {
    static final InFlightChanges NONE = new InFlightChanges(List.of(), List.of(), List.of());

    /** A broker's rate, or the replicas that were added to a topic's list. */
    record ThrottleSetting(ConfigResource resource, String key, String value) {
        boolean isRate() {
            return resource.type() == ConfigResource.Type.BROKER;
        }
    }

    static InFlightChanges of(List<ThrottleSetting> throttles) {
        return new InFlightChanges(List.of(), List.of(), throttles);
    }
}
