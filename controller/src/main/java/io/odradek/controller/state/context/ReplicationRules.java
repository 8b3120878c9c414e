package io.odradek.controller.state.context;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.common.rack.LeaderPreference;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A topic's configs for its ISRs and leaders.
 *
 * @param rackFallback {@code min.insync.racks.fallback}
 */
public record ReplicationRules(IsrRequirement isr, boolean rackFallback, LeaderPreference leaders) {
    /** The rules of a new topic that has these configs of its own. */
    public ReplicationRules overriddenBy(Map<String, String> configs) {
        return new ReplicationRules(
                new IsrRequirement(
                        own(configs, TopicKeys.MIN_INSYNC, isr.minReplicas()),
                        own(configs, TopicKeys.MIN_INSYNC_RACKS, isr.minRacks())),
                own(configs, TopicKeys.RACK_FALLBACK, rackFallback),
                own(configs, TopicKeys.LEADERS, leaders));
    }

    private static <T> T own(Map<String, String> configs, ResourceKey<T> key, T otherwise) {
        return configs.containsKey(key.name()) ? key.key().in(configs) : otherwise;
    }

    public boolean concernRacks() {
        return isr.minRacks() > 1 || !leaders.isNone();
    }

    /**
     * Whether a partition with that ISR may commit records, with the racks that it would have excused.
     *
     * @param replicas without those that a reassignment is adding
     */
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
