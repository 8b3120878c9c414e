package io.odradek.benchmarks.report;

import java.util.List;
import java.util.Locale;

/** The median and range of the samples of one measure and one contender. */
record Spread(double median, double low, double high) {
    /** Requires at least one value. */
    static Spread of(List<Double> values) {
        var sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        double median = sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
        return new Spread(median, sorted.getFirst(), sorted.getLast());
    }

    @Override
    public String toString() {
        return show(median) + " (" + show(low) + " to " + show(high) + ")";
    }

    static String show(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : "%.2f", value);
    }
}
