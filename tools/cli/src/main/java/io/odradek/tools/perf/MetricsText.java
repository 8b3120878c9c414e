package io.odradek.tools.perf;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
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
        int width = values.keySet().stream().mapToInt(String::length).max().orElse(0);
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add(padded("Metric Name", width) + "   Value");
        values.forEach((name, value) -> lines.add(padded(name, width) + " : " + value));
        return lines;
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }
}
