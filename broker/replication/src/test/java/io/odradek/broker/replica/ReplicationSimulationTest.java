package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.Durability;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReplicationSimulationTest {
    private static final int SEEDS = Integer.getInteger("replica.seeds", 150);

    /** Replay one with {@code -Dreplica.seed=N}. */
    @ParameterizedTest
    @EnumSource
    void noAcknowledgedRecordIsLostUnderCrashes(Durability durability) {
        Long only = Long.getLong("replica.seed");
        long first = only != null ? only : Long.getLong("odradek.firstSeed", 1);
        int acked = 0;
        int truncations = 0;
        for (long seed = first; seed < first + (only != null ? 1 : SEEDS); seed++) {
            ReplicationSimulation simulation = new ReplicationSimulation(new Random(seed), durability);
            try {
                simulation.run(1500);
                simulation.converge();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                        durability + ": replay with ./test broker ReplicationSimulationTest -Dreplica.seed=" + seed, e);
            }
            acked += simulation.acknowledged();
            truncations += simulation.truncations;
        }
        System.out.println("replication simulation "
                + durability
                + ": seeds from "
                + first
                + ", "
                + acked
                + " records acknowledged, "
                + truncations
                + " truncations");
        if (only != null) {
            return;
        }
        assertTrue(acked > 1000, "only " + acked + " records were acknowledged");
        assertTrue(truncations > 0, "no log was ever truncated");
    }
}
