package io.odradek.tools.balance.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Computes a balancing plan: drains cordoned log directories, spreads replicas over racks, then balances replicas, then
 * leaders.
 */
public final class BalancePlanner {
    /** The number of moves that fit into one journal record. */
    public static final int MAX_MOVES = 5_000;

    private BalancePlanner() {}

    public static BalancePlan plan(
            List<BrokerModel> brokers, List<PartitionModel> partitions, double tolerancePercent, int maxMoves) {
        double tolerance = tolerancePercent / 100;
        var draft = new AssignmentDraft(brokers, partitions, maxMoves);
        var drainer = new CordonDrainer(draft);
        var spreader = new RackSpreader(draft);
        List<TopicPartition> crowdedBefore = spreader.crowded();
        var search = new ReplicaBalancer(draft, tolerance);
        drainer.plan(search);
        spreader.plan(search);
        // Use a new instance, because draining has raised the means.
        new ReplicaBalancer(draft, tolerance).balance();
        new LeaderBalancer(draft, tolerance).balance();

        List<PartitionMove> moves = new ArrayList<>();
        List<PartitionModel> after = new ArrayList<>(partitions);
        Map<Integer, Long> received = new HashMap<>();
        Map<Integer, Long> sent = new HashMap<>();
        draft.touched().stream().forEach(index -> {
            PartitionModel p = partitions.get(index);
            List<Integer> to = Arrays.stream(draft.replicas(index))
                    .mapToObj(b -> brokers.get(b).id())
                    .toList();
            if (!to.equals(p.replicas()) || to.getFirst() != p.leader()) {
                var move = new PartitionMove(p.id(), p.replicas(), to, p.bytes());
                moves.add(move);
                move.addedReplicas().forEach(id -> received.merge(id, p.bytes(), Long::sum));
                sent.merge(p.leader(), move.bytesToCopy(), Long::sum);
                after.set(index, new PartitionModel(p.id(), to, to.getFirst(), p.bytes(), p.bytesPerSecond(), false));
            }
        });
        List<BalancePlan.BrokerEffect> effects = brokers.stream()
                .map(b -> new BalancePlan.BrokerEffect(
                        b,
                        brokerLoad(b.id(), partitions),
                        brokerLoad(b.id(), after),
                        received.getOrDefault(b.id(), 0L),
                        sent.getOrDefault(b.id(), 0L)))
                .toList();
        List<String> notes = draft.isFull()
                ? List.of("The plan reached its limit of %d moves: plan again when they are complete."
                        .formatted(maxMoves))
                : Stream.concat(drainer.notes().stream(), spreader.notes().stream())
                        .toList();
        var rackSpread = new BalancePlan.RackSpread(crowdedBefore, spreader.crowded());
        return new BalancePlan(moves, drainer.logDirMoves(), effects, rackSpread, notes);
    }

    private static BalancePlan.BrokerLoad brokerLoad(int broker, List<PartitionModel> partitions) {
        List<PartitionModel> here =
                partitions.stream().filter(p -> p.replicas().contains(broker)).toList();
        return new BalancePlan.BrokerLoad(
                here.stream().mapToLong(PartitionModel::bytes).sum(),
                here.stream().mapToDouble(PartitionModel::bytesPerSecond).sum(),
                here.size(),
                (int) here.stream().filter(p -> p.leader() == broker).count());
    }
}
