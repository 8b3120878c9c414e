package io.odradek.benchmarks.report;

import java.util.List;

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
        Figure base = samples.figure(measure, contenders.getFirst());
        for (String contender : contenders) {
            Figure figure = samples.figure(measure, contender);
            String spread =
                    samples.spread(measure, contender).map(Spread::toString).orElse("");
            table.append(' ').append(figure.render(spread)).append(" |");
            if (!isFirst(contender)) {
                table.append(' ').append(figure.dividedBy(base)).append(" |");
            }
        }
        table.append('\n');
    }

    private boolean isFirst(String contender) {
        return contender.equals(contenders.getFirst());
    }
}
