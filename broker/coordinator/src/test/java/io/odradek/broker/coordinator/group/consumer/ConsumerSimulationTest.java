package io.odradek.broker.coordinator.group.consumer;

import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;

/** Randomized simulation of the consumer protocol. */
@VirtualTime
final class ConsumerSimulationTest {
    private static final int RUNS = 12;
    private static final int FAULTY_MS = 300_000;

    @Test
    void noPartitionIsReadByTwoMembersAndEveryGroupConverges() {
        for (long seed : Seeds.stream(RUNS).toArray()) {
            new ConsumerSimulation(seed).run(FAULTY_MS);
        }
    }
}
