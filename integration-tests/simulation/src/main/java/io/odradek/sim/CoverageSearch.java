package io.odradek.sim;

import io.odradek.sim.mixed.model.FeatureCoverage;

/** Verifies that random runs of the mixed workload reach every combination of features unaided. */
final class CoverageSearch {
    private CoverageSearch() {}

    /** Prints the coverage, and returns false if a combination is missing after {@code runsMax} runs. */
    static boolean run(long from, long runsMax) {
        var total = new FeatureCoverage();
        long runs = 0;
        for (long seed = from; runs < runsMax && !total.missing().isEmpty(); seed++) {
            RunPlan plan = RunPlan.of(seed);
            // Tiered runs are shorter, and can have every feature.
            if (!plan.mixed().isEmpty() && plan.tier().isEnabled()) {
                total.add(new Simulation(seed).run().coverage());
                runs++;
            }
        }
        System.out.printf("%d runs from seed %d%n%s%n", runs, from, total);
        return total.missing().isEmpty();
    }
}
