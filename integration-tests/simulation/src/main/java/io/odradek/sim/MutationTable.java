package io.odradek.sim;

import io.odradek.sim.plant.PlantedBug;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Mutation testing of the checkers: plants one bug at a time and counts the seeds until a checker detects it. */
final class MutationTable {
    private final long from;
    private final long seedsMax;

    MutationTable(long from, long seedsMax) {
        this.from = from;
        this.seedsMax = seedsMax;
    }

    /** Which checker detected the bug, and after how many seeds. */
    record Found(PlantedBug bug, String property, long seeds, String message) {}

    /** Returns empty if no seed exposed the bug. */
    Optional<Found> find(PlantedBug bug) {
        for (long seed = from; seed < from + seedsMax; seed++) {
            try {
                new Simulation(seed, world(bug, seed), Set.of(), bug, false).run();
            } catch (ClusterFailure failure) {
                String first =
                        String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
                return Optional.of(new Found(bug, failure.property(), seed - from + 1, first));
            }
        }
        return Optional.empty();
    }

    /** The seed's usual configuration, except for a bug that is too unlikely to show without frequent power cuts. */
    private static ClusterSwarm world(PlantedBug bug, long seed) {
        ClusterSwarm config = ClusterSwarm.draw(new SplittableRandom(seed));
        return bug == PlantedBug.FOLLOWER_CLAIMS_FLUSHED ? config.withFailingPower() : config;
    }

    /** Prints the table, and returns false if a bug went undetected. */
    boolean print() {
        boolean all = true;
        System.out.println("| planted | found by | seeds |\n|---|---|---|");
        for (PlantedBug bug : PlantedBug.values()) {
            Optional<Found> found = find(bug);
            all &= found.isPresent();
            System.out.printf(
                    "| %s | %s | %s |%n",
                    bug.description(),
                    found.map(Found::property).orElse("nobody"),
                    found.map(f -> String.valueOf(f.seeds)).orElse("more than " + seedsMax));
        }
        return all;
    }
}
