package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Plan;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** Keeps continuous balancing from chasing noise: it acts on the second look, and what it has moved rests. Pure. */
final class Restraint {
    static final long REST_MS = 6 * 3_600_000L;

    private final Map<TopicPartition, Long> movedAtMs = new HashMap<>();
    private boolean wasUneven;

    /** The plan to carry out now, if any. */
    Optional<Plan> decide(Survey survey, WriteRates rates, Goals goals, long nowMs) {
        movedAtMs.values().removeIf(at -> nowMs - at >= REST_MS);
        Optional<Plan> plan = survey.troubles().isEmpty()
                ? Optional.of(survey.plan(rates, goals, movedAtMs::containsKey)).filter(p -> !p.isEmpty())
                : Optional.empty();
        boolean act = wasUneven && plan.isPresent();
        wasUneven = plan.isPresent() && !act;
        return act ? plan : Optional.empty();
    }

    void moved(Plan plan, long nowMs) {
        plan.moves().stream().filter(Move::copies).forEach(move -> movedAtMs.put(move.partition(), nowMs));
    }
}
