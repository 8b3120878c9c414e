package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Shift;
import io.odradek.tools.partitions.Placement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What is left of some moves, as the cluster tells. Those of deleted topics are not. */
record Remainder(List<Move> moves, List<Shift> shifts) {

    static Remainder of(Cluster cluster, List<Move> moves, List<Shift> shifts) {
        var placements = cluster.placements(topics(moves));
        Set<Integer> brokers = new HashSet<>(cluster.brokers());
        brokers.retainAll(shifts.stream().map(Shift::broker).collect(Collectors.toSet()));
        var stored = cluster.stored(brokers);
        return new Remainder(
                moves.stream()
                        .filter(m -> isOpen(m, placements.get(m.partition())))
                        .toList(),
                shifts.stream()
                        .filter(s -> !brokers.contains(s.broker()) || isOpen(s, stored.get(s.replica())))
                        .toList());
    }

    static boolean isOpen(Move move, @Nullable Placement now) {
        return now != null
                && !(now.replicas().equals(move.to())
                        && now.leader() == move.to().getFirst());
    }

    static boolean isOpen(Shift shift, Cluster.@Nullable Stored now) {
        return now != null && now.directory().equals(shift.from());
    }

    static Set<String> topics(List<Move> moves) {
        return moves.stream().map(m -> m.partition().topic()).collect(Collectors.toSet());
    }

    static boolean sameBrokers(List<Integer> some, List<Integer> others) {
        return some.size() == others.size() && some.containsAll(others);
    }

    int count() {
        return moves.size() + shifts.size();
    }

    long bytes() {
        return moves.stream().mapToLong(Move::bytesToCopy).sum()
                + shifts.stream().mapToLong(Shift::bytes).sum();
    }

    /** All that take part. */
    Set<Integer> brokers() {
        Set<Integer> all = new TreeSet<>();
        moves.forEach(m -> all.addAll(m.from()));
        moves.forEach(m -> all.addAll(m.to()));
        shifts.forEach(s -> all.add(s.broker()));
        return all;
    }
}
