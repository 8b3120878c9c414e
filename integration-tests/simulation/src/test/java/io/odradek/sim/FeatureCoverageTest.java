package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.sim.mixed.model.FeatureCoverage;
import io.odradek.testing.VirtualTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Verifies that the mixed workload reaches every combination of features. It searches only if the pinned seeds do not. */
@VirtualTime
final class FeatureCoverageTest {
    private static final List<Long> PINNED = List.of(30L, 48L, 90L, 123L, 144L, 342L);
    private static final int SEEDS_MAX = 300;

    private final Map<Long, FeatureCoverage> runs = new LinkedHashMap<>();

    @Test
    void everyTwoFeaturesMeet() {
        PINNED.forEach(this::run);
        if (missing(runs.values()).isEmpty()) {
            return;
        }
        // Tiered runs are shorter, and have every feature.
        LongStream.iterate(1, seed -> !missing(runs.values()).isEmpty(), seed -> seed + 1)
                .filter(seed -> !RunPlan.of(seed).mixed().isEmpty()
                        && RunPlan.of(seed).tier().isEnabled())
                .limit(SEEDS_MAX)
                .forEach(this::run);
        assertEquals(List.of(), missing(runs.values()), "features that were never exercised together");
        dropRedundantRuns();
        System.out.printf("Seeds %s no longer cover every combination: pin seeds %s%n", PINNED, runs.keySet());
    }

    private void run(long seed) {
        runs.computeIfAbsent(seed, _ -> new Simulation(seed).run().coverage());
    }

    private void dropRedundantRuns() {
        for (long seed : List.copyOf(runs.keySet())) {
            var others = new LinkedHashMap<>(runs);
            others.remove(seed);
            if (missing(others.values()).isEmpty()) {
                runs.remove(seed);
            }
        }
    }

    private static List<String> missing(Collection<FeatureCoverage> coverages) {
        FeatureCoverage total = new FeatureCoverage();
        coverages.forEach(total::add);
        return total.missing();
    }
}
