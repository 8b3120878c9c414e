package io.odradek.sim;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Minimizes a failing run by skipping as many of its faults as possible while it still violates the same property. */
final class Minimiser {
    private static final int RUNS_MAX = 300;

    private final long seed;
    private int runs;

    Minimiser(long seed) {
        this.seed = seed;
    }

    /** The minimized run. */
    record Smallest(ClusterFailure failure, Set<Integer> skipped, int faults, int runs) {}

    /** Returns empty if the seed does not fail. */
    Optional<Smallest> minimise() {
        Simulation fullRun = new Simulation(seed);
        Optional<ClusterFailure> first = failure(fullRun);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        ClusterFailure smallest = first.get();
        int faultCount = fullRun.faultCount();
        Set<Integer> skipped = new HashSet<>();
        for (int width = Math.max(1, faultCount / 2); width >= 1; width /= 2) {
            for (int at = 0; at < faultCount && runs < RUNS_MAX; at += width) {
                Set<Integer> more = new HashSet<>(skipped);
                for (int i = at; i < Math.min(faultCount, at + width); i++) {
                    more.add(i);
                }
                if (more.size() > skipped.size()) {
                    Optional<ClusterFailure> still = failure(new Simulation(seed, more, false));
                    if (still.isPresent() && still.get().property().equals(smallest.property())) {
                        skipped = more;
                        smallest = still.get();
                    }
                }
            }
        }
        return Optional.of(new Smallest(smallest, skipped, faultCount - skipped.size(), runs));
    }

    private Optional<ClusterFailure> failure(Simulation simulation) {
        runs++;
        try {
            simulation.run();
            return Optional.empty();
        } catch (ClusterFailure e) {
            return Optional.of(e);
        }
    }

    /** Formats fault numbers for {@code --without}. */
    static String list(Set<Integer> numbers) {
        List<String> sorted = new ArrayList<>();
        numbers.stream().sorted().forEach(n -> sorted.add(String.valueOf(n)));
        return String.join(",", sorted);
    }
}
