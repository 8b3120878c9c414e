package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import io.odradek.tools.state.PartitionView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The moves of a plan that are not yet complete, according to the cluster's current state. Moves of deleted topics are
 * excluded.
 */
record PendingMoves(List<PartitionMove> moves, List<PlannedLogDirMove> logDirMoves) {

    static PendingMoves of(BalancerCluster cluster, List<PartitionMove> moves, List<PlannedLogDirMove> logDirMoves) {
        var placements = cluster.placements(topics(moves));
        Set<Integer> brokers = new HashSet<>(cluster.brokers());
        brokers.retainAll(logDirMoves.stream().map(PlannedLogDirMove::broker).collect(Collectors.toSet()));
        var stored = cluster.replicaLocations(brokers);
        return new PendingMoves(
                moves.stream()
                        .filter(m -> isPending(m, placements.get(m.partition())))
                        .toList(),
                logDirMoves.stream()
                        .filter(s -> !brokers.contains(s.broker()) || isPending(s, stored.get(s.replica())))
                        .toList());
    }

    static boolean isPending(PartitionMove move, @Nullable PartitionView now) {
        return now != null
                && !(now.replicas().equals(move.to())
                        && now.leader() == move.to().getFirst());
    }

    static boolean isPending(PlannedLogDirMove logDirMove, BalancerCluster.@Nullable ReplicaLocation now) {
        return now != null && now.directory().equals(logDirMove.from());
    }

    static Set<String> topics(List<PartitionMove> moves) {
        return moves.stream().map(m -> m.partition().topic()).collect(Collectors.toSet());
    }

    static boolean sameBrokers(List<Integer> some, List<Integer> others) {
        return some.size() == others.size() && some.containsAll(others);
    }

    int count() {
        return moves.size() + logDirMoves.size();
    }

    long bytes() {
        return moves.stream().mapToLong(PartitionMove::bytesToCopy).sum()
                + logDirMoves.stream().mapToLong(PlannedLogDirMove::bytes).sum();
    }

    /** All brokers involved in these moves. */
    Set<Integer> brokers() {
        Set<Integer> all = new TreeSet<>();
        moves.forEach(m -> all.addAll(m.from()));
        moves.forEach(m -> all.addAll(m.to()));
        logDirMoves.forEach(s -> all.add(s.broker()));
        return all;
    }
}
