package io.odradek.benchmarks.report;

import java.util.OptionalDouble;

/**
 * A cell of a table: a median or a ratio of medians, if it was measured.
 *
 * @param failures the number of failed trials that would have contributed to it
 */
public record Figure(OptionalDouble value, long failures) {
    public Figure dividedBy(Figure base) {
        boolean defined = value.isPresent() && base.value.orElse(0) != 0;
        return new Figure(
                defined ? OptionalDouble.of(value.getAsDouble() / base.value.getAsDouble()) : OptionalDouble.empty(),
                failures + base.failures);
    }

    /** Returns {@code text} for a figure that has a value, and marks failed trials. */
    String render(String text) {
        if (value.isEmpty()) {
            return failures > 0 ? "failed" : "-";
        }
        return failures > 0 ? "%s (%d failed)".formatted(text, failures) : text;
    }

    @Override
    public String toString() {
        return render(Spread.show(value.orElse(0)));
    }
}
