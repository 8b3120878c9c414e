package io.odradek.broker.coordinator.group.common;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges partitions between members until as many as possible can be read in their member's rack (KIP-881). Every member keeps its
 * number of partitions, so balance comes first, and a partition that moves anyway is exchanged before one that would stay. Used once.
 *
 * @param <P> a partition
 */
public final class RackAlignment<P> {
    /** One partition of a member's assignment. */
    public static final class Slot<P> {
        private final String member;
        private final String rack;
        private final boolean sticky;
        private P partition;

        /**
         * @param rack the member's; null if it has none
         * @param sticky whether the member has had the partition before
         */
        public Slot(String member, @Nullable String rack, P partition, boolean sticky) {
            this.member = member;
            this.rack = rack == null ? "" : rack;
            this.partition = partition;
            this.sticky = sticky;
        }

        public String member() {
            return member;
        }

        public P partition() {
            return partition;
        }
    }

    private final Function<P, Set<String>> racksOf;

    /** By the member's rack, and then by the partition's racks. */
    private final Map<String, Map<Set<String>, Deque<Slot<P>>>> slots = new LinkedHashMap<>();

    private RackAlignment(Function<P, Set<String>> racksOf) {
        this.racksOf = racksOf;
    }

    /**
     * @param assignment any of its members may take any of its partitions
     * @param racksOf where a partition can be read; must not contain the empty text
     */
    public static <P> void align(List<Slot<P>> assignment, Function<P, Set<String>> racksOf) {
        var alignment = new RackAlignment<>(racksOf);
        assignment.forEach(alignment::add);
        boolean improved = true;
        while (improved) {
            improved = false;
            for (String rack : alignment.slots.keySet()) {
                for (Set<String> kind : List.copyOf(alignment.kindsIn(rack).keySet())) {
                    while (!kind.contains(rack)
                            && alignment.kindsIn(rack).containsKey(kind)
                            && alignment.moveOut(rack, kind)) {
                        improved = true;
                    }
                }
            }
        }
    }

    private Map<Set<String>, Deque<Slot<P>>> kindsIn(String rack) {
        return slots.getOrDefault(rack, Map.of());
    }

    private void add(Slot<P> slot) {
        Deque<Slot<P>> alike = slots.computeIfAbsent(slot.rack, _ -> new LinkedHashMap<>())
                .computeIfAbsent(racksOf.apply(slot.partition), _ -> new ArrayDeque<>());
        if (slot.sticky) {
            alike.addLast(slot);
        } else {
            alike.addFirst(slot);
        }
    }

    /** A partition of one kind that leaves a rack, for the rack of the next step. */
    private record Step(
            String rack, Set<String> kind, @Nullable Step previous) {}

    /**
     * Searches breadth first for a cycle of exchanges that brings a misplaced partition into one of its racks, and misplaces no other.
     * Returns whether there was one.
     */
    private boolean moveOut(String origin, Set<String> kind) {
        Deque<Step> open = new ArrayDeque<>(List.of(new Step(origin, kind, null)));
        List<String> unvisited = new ArrayList<>(slots.keySet());
        unvisited.remove(origin);
        while (!open.isEmpty()) {
            Step step = open.remove();
            for (String rack : unvisited.stream().filter(step.kind::contains).toList()) {
                unvisited.remove(rack);
                @Nullable Set<String> misplaced = null;
                for (Set<String> held : kindsIn(rack).keySet()) {
                    if (held.contains(origin)) {
                        exchange(new Step(rack, held, step));
                        return true;
                    }
                    misplaced = held.contains(rack) ? misplaced : held;
                    open.add(new Step(rack, held, step));
                }
                if (misplaced != null) {
                    exchange(new Step(rack, misplaced, step));
                    return true;
                }
            }
        }
        return false;
    }

    private void exchange(Step last) {
        List<Slot<P>> cycle = new ArrayList<>();
        for (Step step = last; step != null; step = step.previous) {
            Map<Set<String>, Deque<Slot<P>>> kinds = kindsIn(step.rack);
            cycle.add(kinds.getOrDefault(step.kind, new ArrayDeque<>()).remove());
            kinds.computeIfPresent(step.kind, (_, alike) -> alike.isEmpty() ? null : alike);
        }
        P returning = cycle.getFirst().partition;
        for (int i = 0; i < cycle.size(); i++) {
            cycle.get(i).partition = i + 1 < cycle.size() ? cycle.get(i + 1).partition : returning;
        }
        cycle.forEach(this::add);
    }
}
