package io.odradek.sim;

import io.odradek.sim.mixed.client.MixedPlan;
import io.odradek.sim.plant.PlantedBug;
import io.odradek.sim.tier.TierPlan;
import java.util.Optional;
import java.util.Set;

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
                run(bug, seed);
            } catch (ClusterFailure failure) {
                String first =
                        String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
                return Optional.of(new Found(bug, failure.property(), seed - from + 1, first));
            }
        }
        return Optional.empty();
    }

    static void run(PlantedBug bug, long seed) {
        new Simulation(seed, plan(bug, seed), Set.of(), bug, false).run();
    }

    /** Tiered only for the bugs of tiered storage. One bug is too unlikely to show without frequent power cuts. */
    static RunPlan plan(PlantedBug bug, long seed) {
        if (bug.needsTiering()) {
            return RunPlan.tiered(seed, TierPlan.draw(seed), MixedPlan.NONE);
        }
        ClusterSwarm swarm = RunPlan.swarmOf(seed);
        return RunPlan.untiered(
                seed, bug == PlantedBug.FOLLOWER_CLAIMS_FLUSHED ? swarm.withFailingPower() : swarm, MixedPlan.NONE);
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
