package io.odradek.common.rack;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Whether an ISR is sufficient to commit records: the one test for leaders, the controller and the tools. Both minimums are capped at the
 * partition's number of replicas, without those that a reassignment is adding. They are not capped at the racks that those are in, which
 * would hide a bad placement.
 *
 * @param minReplicas {@code min.insync.replicas}
 * @param minRacks {@code min.insync.racks}
 */
public record IsrRequirement(int minReplicas, int minRacks) {
    public static IsrRequirement ofReplicas(int minReplicas) {
        return new IsrRequirement(minReplicas, 1);
    }

    /**
     * @param rackOf empty text for a broker without a rack, which counts for none
     * @param excusedRacks count although they have no replica in sync
     */
    public boolean isMetBy(
            Collection<Integer> inSync, int replicaCount, IntFunction<String> rackOf, Collection<String> excusedRacks) {
        return inSync.size() >= Math.min(minReplicas, replicaCount)
                && hasRacks(inSync, replicaCount, rackOf, excusedRacks);
    }

    /** With no rack excused. */
    public boolean hasRacks(Collection<Integer> inSync, int replicaCount, IntFunction<String> rackOf) {
        return hasRacks(inSync, replicaCount, rackOf, List.of());
    }

    /** The part of {@link #isMetBy} that concerns racks. */
    public boolean hasRacks(
            Collection<Integer> inSync, int replicaCount, IntFunction<String> rackOf, Collection<String> excusedRacks) {
        int needed = Math.min(minRacks, replicaCount);
        if (needed <= 1) {
            return true;
        }
        Set<String> racks = new HashSet<>(excusedRacks);
        inSync.forEach(id -> racks.add(rackOf.apply(id)));
        racks.remove("");
        return racks.size() >= needed;
    }
}
