package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@VirtualTime
class ReplicationSimulationTest {
    @ParameterizedTest
    @EnumSource
    void noAcknowledgedRecordIsLostUnderCrashes(Durability durability) {
        int acked = 0;
        int truncations = 0;
        for (long seed : Seeds.stream(150).toArray()) {
            ReplicationSimulation simulation = new ReplicationSimulation(new Random(seed), durability);
            try {
                simulation.run(1500);
                simulation.converge();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                        durability + ": replay with ./test broker ReplicationSimulationTest -Dodradek.seed=" + seed, e);
            }
            acked += simulation.acknowledged();
            truncations += simulation.truncations;
        }
        System.out.println("replication simulation "
                + durability
                + ": seeds from "
                + Seeds.first()
                + ", "
                + acked
                + " records acknowledged, "
                + truncations
                + " truncations");
        if (Seeds.replayed().isPresent()) {
            return;
        }
        assertTrue(acked > 1000, "only " + acked + " records were acknowledged");
        assertTrue(truncations > 0, "no log was ever truncated");
    }
}
