package io.odradek.tools.balance.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Drains what is cordoned, then evens out replicas, then leaderships. */
public final class Planner {
    /** So many moves fit into one record of the journal. */
    public static final int MOVES_MAX = 5_000;

    private Planner() {}

    public static Plan plan(List<Broker> brokers, List<Partition> partitions, double tolerancePercent, int movesMax) {
        double tolerance = tolerancePercent / 100;
        var draft = new Draft(brokers, partitions, movesMax);
        var drain = new Drain(draft);
        drain.plan(new ReplicaSearch(draft, tolerance));
        // A new search, for the means have risen by what was drained.
        new ReplicaSearch(draft, tolerance).even();
        new LeaderSearch(draft, tolerance).even();

        List<Move> moves = new ArrayList<>();
        List<Partition> after = new ArrayList<>(partitions);
        Map<Integer, Long> received = new HashMap<>();
        Map<Integer, Long> sent = new HashMap<>();
        draft.touched().stream().forEach(index -> {
            Partition p = partitions.get(index);
            List<Integer> to = Arrays.stream(draft.replicas(index))
                    .mapToObj(b -> brokers.get(b).id())
                    .toList();
            if (!to.equals(p.replicas()) || to.getFirst() != p.leader()) {
                var move = new Move(p.id(), p.replicas(), to, p.bytes());
                moves.add(move);
                move.newcomers().forEach(id -> received.merge(id, p.bytes(), Long::sum));
                sent.merge(p.leader(), move.bytesToCopy(), Long::sum);
                after.set(index, new Partition(p.id(), to, to.getFirst(), p.bytes(), p.bytesPerSecond(), false));
            }
        });
        List<Plan.Effect> effects = brokers.stream()
                .map(b -> new Plan.Effect(
                        b,
                        load(b.id(), partitions),
                        load(b.id(), after),
                        received.getOrDefault(b.id(), 0L),
                        sent.getOrDefault(b.id(), 0L)))
                .toList();
        List<String> notes = draft.isFull()
                ? List.of("The plan ends at its limit of %d moves: plan again when they are done.".formatted(movesMax))
                : drain.notes();
        return new Plan(moves, drain.shifts(), effects, notes);
    }

    private static Plan.Load load(int broker, List<Partition> partitions) {
        List<Partition> here =
                partitions.stream().filter(p -> p.replicas().contains(broker)).toList();
        return new Plan.Load(
                here.stream().mapToLong(Partition::bytes).sum(),
                here.stream().mapToDouble(Partition::bytesPerSecond).sum(),
                here.size(),
                (int) here.stream().filter(p -> p.leader() == broker).count());
    }
}
