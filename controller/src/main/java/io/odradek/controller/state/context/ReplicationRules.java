package io.odradek.controller.state.context;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.common.rack.LeaderPreference;
import io.odradek.controller.image.PartitionImage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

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
        Set<String> excused = new TreeSet<>(context.racksOut());
        // A partition that was created while a rack was out may have no replica there.
        if (isr.hasRacks(replicas, replicas.size(), context.image()::rackOf)) {
            excused.retainAll(replicas.stream().map(context.image()::rackOf).toList());
        }
        excused.addAll(partition.excusedRacks());
        inSync.forEach(id -> excused.remove(context.image().rackOf(id)));
        return List.copyOf(excused);
    }
}
