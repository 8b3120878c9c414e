package io.odradek.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Every measured value, in the order of measurement. Confined to the thread that measures. */
public final class Samples {
    private final List<Sample> all = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private final List<WarmUpPoint> warmUp = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** Records a sample and prints it as progress output. */
    public void add(Sample sample) {
        Measure measure = sample.measure();
        if (!Double.isFinite(sample.value())) {
            throw new IllegalArgumentException("Invalid sample of " + measure.label() + ": " + sample.value());
        }
        all.add(sample);
        System.err.printf(
                "  %s: %s = %s %s%n", sample.contender(), measure.label(), Spread.show(sample.value()), measure.unit());
    }

    public void addWarmUp(WarmUpPoint point) {
        warmUp.add(point);
    }

    List<WarmUpPoint> warmUp() {
        return warmUp;
    }

    /** Records a failed trial, and discards what it had measured. */
    public void fail(Failure failure) {
        failures.add(failure);
        all.removeIf(s -> s.measure().workload().equals(failure.workload())
                && s.contender().equals(failure.contender())
                && s.round() == failure.round());
    }

    /** Records a caveat for the report, and prints it. */
    public void note(String text) {
        notes.add(text);
        System.err.println("  Note: " + text);
    }

    public boolean hasFailures() {
        return !failures.isEmpty();
    }

    /** Returns the median. */
    public Figure figure(Measure measure, String contender) {
        return new Figure(
                spread(measure, contender).stream().mapToDouble(Spread::median).findFirst(),
                failures.stream()
                        .filter(f -> f.workload().equals(measure.workload())
                                && f.contender().equals(contender))
                        .count());
    }

    List<Failure> failures() {
        return failures;
    }

    List<String> notes() {
        return notes;
    }

    List<Sample> all() {
        return all;
    }

    List<String> workloads() {
        return all.stream().map(s -> s.measure().workload()).distinct().toList();
    }

    List<Measure> measures(String workload) {
        return all.stream()
                .map(Sample::measure)
                .filter(m -> m.workload().equals(workload))
                .distinct()
                .toList();
    }

    /** Returns empty if the contender has no sample for this measure. */
    Optional<Spread> spread(Measure measure, String contender) {
        var values = all.stream()
                .filter(s -> s.measure().equals(measure) && s.contender().equals(contender))
                .map(Sample::value)
                .toList();
        return values.isEmpty() ? Optional.empty() : Optional.of(Spread.of(values));
    }
}
