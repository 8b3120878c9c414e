package io.odradek.tools.perf;

import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.cli.TablePrinter.Column;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/** Formats a client's metrics as a table. Pure. */
final class MetricsText {
    private MetricsText() {}

    static List<String> lines(Collection<? extends Metric> metrics) {
        Map<String, String> values = new TreeMap<>();
        for (Metric metric : metrics) {
            MetricName name = metric.metricName();
            String key = name.group() + ":" + name.name() + ":" + name.tags();
            Object value = metric.metricValue();
            values.put(
                    key,
                    value instanceof Double number
                            ? String.format(Locale.ROOT, "%.3f", number)
                            : String.valueOf(value));
        }
        var names = new Column("Metric Name", 1, List.copyOf(values.keySet()));
        var numbers = new Column(
                "  Value",
                0,
                values.values().stream().map(value -> ": " + value).toList());
        return Stream.concat(Stream.of(""), TablePrinter.lines(List.of(names, numbers), " ").stream())
                .toList();
    }
}
