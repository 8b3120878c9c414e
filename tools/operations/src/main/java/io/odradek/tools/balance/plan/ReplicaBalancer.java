package io.odradek.tools.balance.plan;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;

/**
 * Balances bytes, write rates and replica counts by greedy descent: between the two brokers that differ most, it moves
 * the replica with the highest gain per byte copied. Every move reduces one cost function, so the search terminates and
 * never cycles.
 */
final class ReplicaBalancer {
    private static final double NOISE_BYTES = 1 << 20;
    private static final double NOISE_BYTES_PER_SECOND = 64 << 10;

    /** A move must gain at least this fraction of what moving an average replica would gain. */
    private static final double MIN_RELATIVE_GAIN = 0.02;

    private final AssignmentDraft draft;
    private final double tolerance;
    private final BalanceDimension[] dimensions;
    private final double[] costs;
    private final double replicasPerBroker;

    ReplicaBalancer(AssignmentDraft draft, double tolerance) {
        this.draft = draft;
        this.tolerance = tolerance;
        dimensions = new BalanceDimension[] {
            dimension(p -> (double) p.bytes(), NOISE_BYTES, 1),
            dimension(PartitionModel::bytesPerSecond, NOISE_BYTES_PER_SECOND, 1),
            // Each replica counts as a fraction of a leader. If these fractions are balanced, whole leaders can be
            // balanced too.
            dimension(p -> 1.0 / p.replicas().size(), 1, 0.5)
        };
        double perMove = 1
                + draft.partitions.stream()
                        .mapToLong(PartitionModel::bytes)
                        .average()
                        .orElse(0);
        costs = draft.partitions.stream().mapToDouble(p -> perMove + p.bytes()).toArray();
        replicasPerBroker =
                draft.partitions.stream().mapToDouble(p -> p.replicas().size()).sum()
                        / Math.max(1, draft.eligible.length);
    }

    private BalanceDimension dimension(ToDoubleFunction<PartitionModel> weight, double noise, double importance) {
        double[] weights = draft.partitions.stream().mapToDouble(weight).toArray();
        double[] loads = new double[draft.brokers.size()];
        for (int p = 0; p < weights.length; p++) {
            for (int broker : draft.replicas(p)) {
                if (broker != AssignmentDraft.FENCED) {
                    loads[broker] += weights[p];
                }
            }
        }
        double mean = Arrays.stream(draft.eligible)
                .mapToDouble(b -> loads[b])
                .average()
                .orElse(0);
        return new BalanceDimension(weights, loads, mean, tolerance, noise, importance);
    }

    /** Moves the replica to the least loaded of the targets that may hold it; returns false if there is none. */
    boolean evict(int partition, int from, IntPredicate targets) {
        Optional<Integer> to = Arrays.stream(draft.eligible)
                .filter(b -> targets.test(b) && draft.allows(partition, from, b))
                .boxed()
                .min(Comparator.comparingDouble(b -> load(partition, b)));
        to.ifPresent(broker -> move(partition, from, broker));
        return to.isPresent();
    }

    /** The broker's load, weighted by what the partition contributes to each dimension. */
    double load(int partition, int broker) {
        return Arrays.stream(dimensions)
                .mapToDouble(m -> m.weightedLoad(partition, broker))
                .sum();
    }

    void balance() {
        boolean moved = needsBalancing();
        while (moved) {
            moved = pass();
        }
    }

    private boolean needsBalancing() {
        for (int from : draft.eligible) {
            for (int to : draft.eligible) {
                if (Arrays.stream(dimensions).anyMatch(m -> m.exceedsTolerance(from, to)) && best(from, to) >= 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Runs until every pair of brokers has once had nothing to move. */
    private boolean pass() {
        int n = draft.brokers.size();
        var exhausted = new BitSet();
        boolean moved = false;
        for (int pair = steepest(exhausted); pair >= 0 && !draft.isFull(); pair = steepest(exhausted)) {
            int partition = best(pair / n, pair % n);
            if (partition < 0) {
                exhausted.set(pair);
            } else {
                move(partition, pair / n, pair % n);
                moved = true;
            }
        }
        return moved;
    }

    private int steepest(BitSet exhausted) {
        int found = -1;
        double most = 0;
        for (int from : draft.eligible) {
            for (int to : draft.eligible) {
                int pair = from * draft.brokers.size() + to;
                double slope = exhausted.get(pair) ? 0 : slope(from, to);
                if (slope > most) {
                    most = slope;
                    found = pair;
                }
            }
        }
        return found;
    }

    private double slope(int from, int to) {
        double sum = 0;
        for (BalanceDimension dimension : dimensions) {
            sum += dimension.slope(from, to);
        }
        return sum;
    }

    private int best(int from, int to) {
        double minGain = 1e-9 + MIN_RELATIVE_GAIN * slope(from, to) / replicasPerBroker;
        BitSet candidates = draft.movable(from);
        int found = -1;
        double most = 0;
        for (int p = candidates.nextSetBit(0); p >= 0; p = candidates.nextSetBit(p + 1)) {
            double gain = 0;
            for (BalanceDimension dimension : dimensions) {
                gain += dimension.gain(p, from, to);
            }
            if (gain > minGain && gain > most * costs[p] && draft.allows(p, from, to)) {
                most = gain / costs[p];
                found = p;
            }
        }
        return found;
    }

    private void move(int partition, int from, int to) {
        draft.move(partition, from, to);
        for (BalanceDimension dimension : dimensions) {
            dimension.move(partition, from, to);
        }
    }
}
