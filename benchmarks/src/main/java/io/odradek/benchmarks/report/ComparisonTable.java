package io.odradek.benchmarks.report;

import java.util.List;
import java.util.Locale;

/** Renders a Markdown table with one row per measure, and each contender's ratio to the first. */
record ComparisonTable(Samples samples, List<String> contenders) {
    String of(String workload) {
        var table = new StringBuilder("| |");
        for (String contender : contenders) {
            table.append(' ').append(contender).append(isFirst(contender) ? " |" : " | ratio |");
        }
        table.append("\n|---|").append("---|".repeat(2 * contenders.size() - 1)).append('\n');
        samples.measures(workload).forEach(measure -> row(table, measure));
        return table.toString();
    }

    private void row(StringBuilder table, Measure measure) {
        table.append("| ").append(measure.label()).append(", ").append(measure.unit());
        table.append(measure.unit().moreIsBetter() ? " (more is better) |" : " |");
        var base = samples.spread(measure, contenders.getFirst());
        for (String contender : contenders) {
            var spread = samples.spread(measure, contender);
            table.append(' ').append(spread.map(Spread::toString).orElse("-")).append(" |");
            if (!isFirst(contender)) {
                var ratio = base.flatMap(b -> spread.map(s -> s.median() / b.median()));
                table.append(
                        ratio.map(r -> String.format(Locale.ROOT, " %.2f |", r)).orElse(" - |"));
            }
        }
        table.append('\n');
    }

    private boolean isFirst(String contender) {
        return contender.equals(contenders.getFirst());
    }
}
