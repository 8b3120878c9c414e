package io.odradek.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Every measured value, in the order of measurement. Confined to the thread that measures. */
public final class Samples {
    private final List<Sample> all = new ArrayList<>();

    /** Records a sample and prints it as progress output. */
    public void add(Sample sample) {
        all.add(sample);
        Measure measure = sample.measure();
        System.err.printf(
                "  %s: %s = %s %s%n", sample.contender(), measure.label(), Spread.show(sample.value()), measure.unit());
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
