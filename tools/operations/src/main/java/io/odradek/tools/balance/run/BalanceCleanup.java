package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import io.odradek.tools.balance.run.InFlightChanges.ThrottleSetting;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.state.PartitionView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Undoes the in-flight changes recorded in the balancer's journal: cancels the running reassignments, then removes
 * their throttles. Idempotent.
 */
record BalanceCleanup(
        BalancerCluster cluster, BalanceJournal journal, BalancerClock clock, BalanceProgress.Listener listener) {
    private static final long PROPAGATION_TIMEOUT_MS = 10_000;

    void run() {
        journal.requireLease();
        InFlightChanges changes = journal.inFlight();
        if (changes.equals(InFlightChanges.NONE)) {
            return;
        }
        Set<Integer> alive = cluster.brokers();
        cancelMoves(changes.moves());
        cancelLogDirMoves(changes.logDirMoves().stream()
                .filter(s -> alive.contains(s.broker()))
                .toList());

        // A broker's configs can only be changed while it is running.
        var reachable = alive.stream().map(ReplicationThrottles::broker).collect(Collectors.toSet());
        List<ThrottleSetting> deferred = changes.throttles().stream()
                .filter(s -> s.isRate() && !reachable.contains(s.resource()))
                .toList();
        List<ThrottleSetting> now =
                changes.throttles().stream().filter(s -> !deferred.contains(s)).toList();
        var throttles = new BalancerThrottles(cluster);
        throttles.remove(now);
        awaitVisible(() -> !throttles.isStillVisible(now));
        journal.save(InFlightChanges.of(deferred));
        deferred.stream()
                .map(s -> s.resource().name())
                .distinct()
                .forEach(id -> listener.message(
                        ("Broker %s is down and keeps its throttle rates, which apply to no replica: once"
                                        + " it is back, --stop or the next run removes them.")
                                .formatted(id)));
    }

    private void cancelMoves(List<PartitionMove> moves) {
        var moving = cluster.reassignments();
        Set<TopicPartition> cancelled = cluster.cancel(moves.stream()
                .filter(m -> m.to().equals(moving.get(m.partition())))
                .map(PartitionMove::partition)
                .collect(Collectors.toSet()));
        // Cancelling a reassignment leaves the old replicas in a different order, and so with a different preferred
        // leader.
        var placements = cluster.placements(PendingMoves.topics(moves));
        Map<TopicPartition, List<Integer>> orders = new HashMap<>();
        for (PartitionMove move : moves) {
            PartitionView now = placements.get(move.partition());
            boolean cancelledEarlier = now != null
                    && move.copies()
                    && !moving.containsKey(move.partition())
                    && PendingMoves.sameBrokers(now.replicas(), move.from())
                    && !now.replicas().equals(move.from());
            if (cancelledEarlier || cancelled.contains(move.partition())) {
                orders.put(move.partition(), move.from());
            }
        }
        cluster.reassign(orders);
        awaitVisible(() -> cluster.placements(PendingMoves.topics(moves)).entrySet().stream()
                .allMatch(e -> !orders.containsKey(e.getKey())
                        || e.getValue().replicas().equals(orders.get(e.getKey()))));
    }

    private void cancelLogDirMoves(List<PlannedLogDirMove> logDirMoves) {
        try {
            cluster.moveLogDirs(PendingMoves.of(cluster, List.of(), logDirMoves).logDirMoves().stream()
                    .collect(Collectors.toMap(PlannedLogDirMove::replica, PlannedLogDirMove::from)));
        } catch (CommandException failure) {
            listener.message("Failed to cancel a move between log directories; it will run to completion. "
                    + failure.getMessage());
        }
    }

    /** Brokers apply a change shortly after the controller has committed it. */
    private void awaitVisible(Supplier<Boolean> visible) {
        long end = clock.nowMs() + PROPAGATION_TIMEOUT_MS;
        while (!visible.get() && clock.nowMs() < end) {
            var _ = journal.renew();
            clock.sleep(50);
        }
    }
}
