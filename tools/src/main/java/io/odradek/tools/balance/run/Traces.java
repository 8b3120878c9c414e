package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Shift;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;

/** What a run may have under way in the cluster, and whoever comes after it has to take away. */
record Traces(List<Move> moves, List<Shift> shifts, List<Setting> throttles) {
    static final Traces NONE = new Traces(List.of(), List.of(), List.of());

    /** A broker's rate, or the replicas that were added to a topic's list. */
    record Setting(ConfigResource resource, String key, String value) {
        boolean isRate() {
            return resource.type() == ConfigResource.Type.BROKER;
        }
    }

    static Traces of(List<Setting> throttles) {
        return new Traces(List.of(), List.of(), throttles);
    }
}
