package io.odradek.common.rack;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Finds a rack that may be cut off from another: its brokers run, but most of their replicas are out of sync. The voters in those racks may
 * then reach only the active controller, so that a majority of voters in sync does not make it safe to stop one. Not thread-safe.
 */
public final class RackSync {
    private final IntFunction<String> rackOf;
    private final IntPredicate isUnfenced;

    /** By rack: its replicas out of sync, less those in sync. */
    private final Map<String, Integer> surplus = new TreeMap<>();

    /** @param rackOf empty text for a node without a rack, or that is no broker */
    public RackSync(IntFunction<String> rackOf, IntPredicate isUnfenced) {
        this.rackOf = rackOf;
        this.isUnfenced = isUnfenced;
    }

    /** Adds a partition. */
    public void add(List<Integer> replicas, List<Integer> isr) {
        for (int id : replicas) {
            if (!isr.isEmpty() && isUnfenced.test(id)) {
                surplus.merge(rackOf.apply(id), isr.contains(id) ? -1 : 1, Integer::sum);
            }
        }
    }

    /** Such a rack, unless the voters to be stopped are all its brokers, on which no other rack depends. */
    public Optional<String> obstacleToStopping(Collection<Integer> voters) {
        Set<String> racks = new HashSet<>();
        voters.forEach(id -> racks.add(rackOf.apply(id)));
        return surplus.keySet().stream()
                .filter(rack -> !rack.isEmpty() && surplus.size() > 1 && surplus.getOrDefault(rack, 0) > 0)
                .filter(rack -> !Set.of(rack).containsAll(racks))
                .findFirst();
    }
}
