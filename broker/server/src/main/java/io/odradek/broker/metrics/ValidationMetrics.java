package io.odradek.broker.metrics;

import io.odradek.broker.replica.stats.ValidationCounts;
import io.odradek.common.schemas.validation.Violation;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongBiFunction;

/** The metrics of schema validation: the broker's totals, and each validated topic's counters that are above 0. */
final class ValidationMetrics {
    private ValidationMetrics() {}

    /** @param counts by the label {@code topic}; the totals have no label */
    static void add(MetricsBuilder metrics, Map<Labels, ValidationCounts> counts) {
        metrics.counters(
                "odradek_schema_validation_checked_records",
                "Produced records that were checked against the schema registry",
                MetricsBuilder.mapValues(counts, ValidationCounts::checked));
        metrics.counters(
                "odradek_schema_validation_invalid_records",
                "Checked records that were invalid; in audit mode they were appended",
                byReason(counts, Violation.Reason.values(), ValidationCounts::invalid));
        metrics.counters(
                "odradek_schema_validation_unchecked_records",
                "Records of validated topics that could not be checked; in audit mode they were appended",
                byReason(counts, ValidationCounts.Obstacle.values(), ValidationCounts::unchecked));
    }

    private static <R extends Enum<R>> Map<Labels, Double> byReason(
            Map<Labels, ValidationCounts> counts, R[] reasons, ToLongBiFunction<ValidationCounts, R> counter) {
        Map<Labels, Double> values = new HashMap<>();
        counts.forEach((labels, sum) -> {
            for (R reason : reasons) {
                long value = counter.applyAsLong(sum, reason);
                if (value > 0 || labels.isEmpty()) {
                    values.put(labels.add("reason", reason.name().toLowerCase(Locale.ROOT)), (double) value);
                }
            }
        });
        return values;
    }
}
