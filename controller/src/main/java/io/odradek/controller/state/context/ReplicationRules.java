package io.odradek.controller.state.context;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.common.rack.LeaderPreference;
import io.odradek.controller.image.PartitionImage;
import java.util.List;
import java.util.Set;

/**
 * A topic's configs for its ISRs and leaders.
 *
 * @param rackFallback {@code min.insync.racks.fallback}
 */
public record ReplicationRules(IsrRequirement isr, boolean rackFallback, LeaderPreference leaders) {
    public boolean concernRacks() {
        return isr.minRacks() > 1 || !leaders.isNone();
    }

    /** Whether a partition with that ISR may commit records, with the racks that it would have excused. */
    public boolean isSufficient(
            CommandContext context, PartitionImage partition, List<Integer> replicas, List<Integer> inSync) {
        return isr.isMetBy(
                inSync, replicas.size(), context.image()::rackOf, excusedRacks(context, partition, replicas, inSync));
    }

    /**
     * The racks that a partition with that ISR need not wait for: those that are out, and those that have not been in its ISR since they
     * were. Acknowledged records are therefore in enough racks, or in all that the controller has kept.
     */
    public List<String> excusedRacks(
            CommandContext context, PartitionImage partition, List<Integer> replicas, List<Integer> inSync) {
        if (!rackFallback || isr.hasRacks(inSync, replicas.size(), context.image()::rackOf)) {
            return List.of();
        }
        Set<String> out = context.racksOut();
        List<String> present = inSync.stream().map(context.image()::rackOf).toList();
        return replicas.stream()
                .map(context.image()::rackOf)
                .filter(rack ->
                        (out.contains(rack) || partition.excusedRacks().contains(rack)) && !present.contains(rack))
                .distinct()
                .sorted()
                .toList();
    }
}
