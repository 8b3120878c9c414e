package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Shift;
import io.odradek.tools.balance.run.Traces.Setting;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.partitions.Placement;
import io.odradek.tools.partitions.Throttles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Takes the journal's traces out of the cluster: first the moves under way, then their throttles. May be repeated. */
record Sweeper(Cluster cluster, Journal journal, Time time, Progress.Listener listener) {
    private static final long VISIBLE_MS = 10_000;

    void sweep() {
        journal.confirm();
        Traces traces = journal.traces();
        if (traces.equals(Traces.NONE)) {
            return;
        }
        Set<Integer> alive = cluster.brokers();
        cancelMoves(traces.moves());
        cancelShifts(
                traces.shifts().stream().filter(s -> alive.contains(s.broker())).toList());

        // Only a broker that runs lets its configs be changed.
        var reachable = alive.stream().map(Throttles::broker).collect(Collectors.toSet());
        List<Setting> later = traces.throttles().stream()
                .filter(s -> s.isRate() && !reachable.contains(s.resource()))
                .toList();
        List<Setting> now =
                traces.throttles().stream().filter(s -> !later.contains(s)).toList();
        var throttles = new OwnThrottles(cluster);
        throttles.remove(now);
        awaitVisible(() -> !throttles.lingers(now));
        journal.note(Traces.of(later));
        later.stream()
                .map(s -> s.resource().name())
                .distinct()
                .forEach(id -> listener.say(
                        "Broker %s is down and keeps its throttled rates, which no replica is under: once it is back, --stop or the next run removes them."
                                .formatted(id)));
    }

    private void cancelMoves(List<Move> moves) {
        var moving = cluster.reassignments();
        Set<TopicPartition> cancelled = cluster.cancel(moves.stream()
                .filter(m -> m.to().equals(moving.get(m.partition())))
                .map(Move::partition)
                .collect(Collectors.toSet()));
        // A cancelled reassignment leaves the old replicas in another order, and so with another preferred leader.
        var placements = cluster.placements(Remainder.topics(moves));
        Map<TopicPartition, List<Integer>> orders = new HashMap<>();
        for (Move move : moves) {
            Placement now = placements.get(move.partition());
            boolean cancelledEarlier = now != null
                    && move.copies()
                    && !moving.containsKey(move.partition())
                    && Remainder.sameBrokers(now.replicas(), move.from())
                    && !now.replicas().equals(move.from());
            if (cancelledEarlier || cancelled.contains(move.partition())) {
                orders.put(move.partition(), move.from());
            }
        }
        cluster.reassign(orders);
        awaitVisible(() -> cluster.placements(Remainder.topics(moves)).entrySet().stream()
                .allMatch(e -> !orders.containsKey(e.getKey())
                        || e.getValue().replicas().equals(orders.get(e.getKey()))));
    }

    private void cancelShifts(List<Shift> shifts) {
        try {
            cluster.shift(Remainder.of(cluster, List.of(), shifts).shifts().stream()
                    .collect(Collectors.toMap(Shift::replica, Shift::from)));
        } catch (Failure refused) {
            listener.say(
                    "A move between directories cannot be cancelled and will end by itself. " + refused.getMessage());
        }
    }

    /** Brokers learn of a change a moment after the controller has made it. */
    private void awaitVisible(Supplier<Boolean> visible) {
        long end = time.nowMs() + VISIBLE_MS;
        while (!visible.get() && time.nowMs() < end) {
            var _ = journal.renew();
            time.sleep(50);
        }
    }
}
