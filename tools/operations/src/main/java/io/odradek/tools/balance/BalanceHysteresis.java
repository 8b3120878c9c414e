package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.BalancePlan;
import io.odradek.tools.balance.plan.PartitionMove;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps continuous balancing from reacting to noise: it acts only when two consecutive rounds find an imbalance, and a
 * partition that it has moved gets a cooldown. Pure.
 */
final class BalanceHysteresis {
    static final long COOLDOWN_MS = 6 * 3_600_000L;

    private final Map<TopicPartition, Long> movedAtMs = new HashMap<>();
    private boolean wasImbalanced;

    /** Returns the plan to execute now, if any. */
    Optional<BalancePlan> decide(
            ClusterSnapshot snapshot, WriteRateEstimator rates, BalanceOptions balanceOptions, long nowMs) {
        movedAtMs.values().removeIf(at -> nowMs - at >= COOLDOWN_MS);
        Optional<BalancePlan> plan = snapshot.healthIssues().isEmpty()
                ? Optional.of(snapshot.plan(rates, balanceOptions, movedAtMs::containsKey))
                        .filter(p -> !p.isEmpty())
                : Optional.empty();
        boolean act = wasImbalanced && plan.isPresent();
        wasImbalanced = plan.isPresent() && !act;
        return act ? plan : Optional.empty();
    }

    void recordMoves(BalancePlan plan, long nowMs) {
        plan.moves().stream().filter(PartitionMove::copies).forEach(move -> movedAtMs.put(move.partition(), nowMs));
    }
}
