package io.odradek.benchmarks.report;

import java.awt.Color;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendPosition;

/**
 * Costs as a function of one growing quantity. Both chart axes are logarithmic, so a linear cost has slope 1 and a
 * superlinear one is steeper.
 *
 * @param title what is measured
 * @param dimension the quantity that grows
 * @param costs the values by name and unit, then by the quantity
 */
public record ScalingCurves(String title, String dimension, Map<String, SortedMap<Integer, Double>> costs) {
    private static final int WIDTH = 900;
    private static final int HEIGHT = 500;

    public ScalingCurves(String title, String dimension) {
        this(title, dimension, new LinkedHashMap<>());
    }

    /** Records a value and prints it as progress output. */
    public void add(int number, String label, Unit unit, double value) {
        String cost = label + ", " + unit;
        costs.computeIfAbsent(cost, _ -> new TreeMap<>()).put(number, value);
        System.err.printf("  %,d %s: %s = %s%n", number, dimension, cost, Spread.show(value));
    }

    /** Returns a Markdown table with one row per value of the quantity. */
    public String table() {
        var table = new StringBuilder("| " + dimension + " |");
        costs.keySet().forEach(cost -> table.append(' ').append(cost).append(" |"));
        table.append("\n|---|").append("---|".repeat(costs.size())).append('\n');
        var numbers = costs.values().stream()
                .flatMap(values -> values.keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        for (int number : numbers) {
            table.append("| %,d |".formatted(number));
            for (var values : costs.values()) {
                Double value = values.get(number);
                table.append(' ')
                        .append(value == null ? "-" : Spread.show(value))
                        .append(" |");
            }
            table.append('\n');
        }
        return table.toString();
    }

    /** Writes a PNG. */
    public void draw(Path file) throws IOException {
        XYChart chart = new XYChartBuilder()
                .width(WIDTH)
                .height(HEIGHT)
                .title(title)
                .xAxisTitle(dimension)
                .build();
        var styler = chart.getStyler();
        styler.setChartBackgroundColor(Color.WHITE);
        styler.setLegendPosition(LegendPosition.OutsideS);
        styler.setXAxisLogarithmic(true);
        styler.setYAxisLogarithmic(true);
        costs.forEach((cost, values) -> {
            // Zero has no logarithm.
            var drawn = values.entrySet().stream().filter(v -> v.getValue() > 0).toList();
            if (!drawn.isEmpty()) {
                chart.addSeries(
                        cost,
                        drawn.stream().mapToDouble(Map.Entry::getKey).toArray(),
                        drawn.stream().mapToDouble(Map.Entry::getValue).toArray());
            }
        });
        ChartEncoder.saveChart(chart, file.toString(), "png");
    }
}
