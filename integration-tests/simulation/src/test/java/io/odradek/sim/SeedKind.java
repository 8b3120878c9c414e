package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.odradek.testing.Seeds;
import org.junit.jupiter.api.function.Executable;

/** Divides the cluster simulator's seeds among several test classes, so that they can run in parallel. */
enum SeedKind {
    PLAIN,
    TRANSACTIONS,
    TIERED,
    MIXED,
    MIXED_AND_TIERED;

    /** Of all kinds together. */
    private static final int SEEDS = 300;

    static SeedKind of(long seed) {
        RunPlan plan = RunPlan.of(seed);
        if (!plan.mixed().isEmpty()) {
            return plan.tier().isEnabled() ? MIXED_AND_TIERED : MIXED;
        }
        if (plan.tier().isEnabled()) {
            return TIERED;
        }
        return plan.transactionalIds() > 0 ? TRANSACTIONS : PLAIN;
    }

    void assertNoSeedViolatesAProperty() {
        assertAll(Seeds.stream(SEEDS)
                .filter(seed -> of(seed) == this)
                .<Executable>mapToObj(seed -> () -> new Simulation(seed).run()));
    }
}
