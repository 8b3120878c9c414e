package io.odradek.broker.metrics;

import io.odradek.broker.tables.TableDescriber;
import io.odradek.wire.api.TableState;
import io.odradek.wire.message.DescribeTablesResponse.DescribedTable;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Metrics of the cluster's Iceberg tables, the same on every broker; none without tables. Thread-safe. */
public record TableMetrics(Supplier<TableDescriber> tables) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        Map<Labels, Double> states = new HashMap<>();
        for (DescribedTable table : tables.get().all()) {
            for (TableState state : TableState.values()) {
                states.merge(
                        Labels.of("state", state.name()), state.name().equals(table.state()) ? 1.0 : 0.0, Double::sum);
            }
        }
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.gauges("odradek_iceberg_tables", "The cluster's Iceberg tables", states);
        return metrics.snapshots();
    }
}
