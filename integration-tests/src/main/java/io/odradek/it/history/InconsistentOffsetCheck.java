package io.odradek.it.history;

import java.util.List;

/** Finds offsets at which two different records were acknowledged or read. */
final class InconsistentOffsetCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        return observations.contradictions().stream()
                .map(c -> new Anomaly(
                        Anomaly.Kind.INCONSISTENT_OFFSETS,
                        c.first().partition(),
                        "two records at one offset",
                        List.of(c.first(), c.second())))
                .toList();
    }
}
