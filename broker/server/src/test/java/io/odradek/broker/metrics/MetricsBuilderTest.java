package io.odradek.broker.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MetricsBuilderTest {

    @Test
    void eachMetricKeepsTheSeriesThatSortFirst() {
        Map<Labels, Double> values = new HashMap<>();
        for (int i = 10_000; i < 21_000; i++) {
            values.put(Labels.of("topic", "t" + i), 1.0);
        }
        var builder = new MetricsBuilder();
        builder.gauges("size", "help", values);
        builder.counters("requests", "help", values);
        assertEquals(
                List.of("t19999", "t19999"),
                builder.snapshots().stream()
                        .map(metric ->
                                metric.getDataPoints().getLast().getLabels().get("topic"))
                        .toList());
    }
}
