package io.odradek.benchmarks.report;

import java.awt.Color;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.HorizontalBarChart;
import org.knowm.xchart.HorizontalBarChartBuilder;
import org.knowm.xchart.style.Styler.LegendPosition;

/**
 * Draws a workload's results as each contender's ratio to the first. Ratios let records/s and milliseconds share one
 * axis.
 */
record RatioChart(Samples samples, List<String> contenders) {
    private static final int WIDTH = 1_100;
    private static final int FRAME_HEIGHT = 130;
    private static final int BAR_HEIGHT = 16;

    /** Returns whether there was anything to compare. */
    boolean draw(String workload, Path file) throws IOException {
        List<Measure> measures =
                samples.measures(workload).stream().filter(this::isComplete).toList();
        if (contenders.size() < 2 || measures.isEmpty()) {
            return false;
        }
        HorizontalBarChart chart = new HorizontalBarChartBuilder()
                .width(WIDTH)
                .height(FRAME_HEIGHT + BAR_HEIGHT * contenders.size() * measures.size())
                .title(workload + ": times better than " + contenders.getFirst())
                .build();
        var styler = chart.getStyler();
        styler.setChartBackgroundColor(Color.WHITE);
        styler.setLegendPosition(LegendPosition.OutsideS);
        // Despite the method's name, this labels every category. The library rejects 1.
        styler.setXAxisMaxLabelCount(Math.max(2, measures.size()));
        // The scale is logarithmic, so that twice as good and half as good have bars of equal length.
        styler.setXAxisTickLabelsFormattingFunction(log -> String.format(Locale.ROOT, "%.3g", Math.pow(2, log)));
        for (String contender : contenders.subList(1, contenders.size())) {
            var labels = new ArrayList<String>();
            var logs = new ArrayList<Double>();
            for (Measure measure : measures) {
                labels.add(measure.label() + ", " + measure.unit());
                logs.add(Math.log(timesBetter(measure, contender)) / Math.log(2));
            }
            chart.addSeries(contender, logs, labels);
        }
        ChartEncoder.saveChart(chart, file.toString(), "png");
        return true;
    }

    private boolean isComplete(Measure measure) {
        return contenders.stream().allMatch(c -> median(measure, c) > 0);
    }

    private double timesBetter(Measure measure, String contender) {
        double ratio = median(measure, contender) / median(measure, contenders.getFirst());
        return measure.unit().moreIsBetter() ? ratio : 1 / ratio;
    }

    private double median(Measure measure, String contender) {
        return samples.spread(measure, contender).map(Spread::median).orElse(0.0);
    }
}
