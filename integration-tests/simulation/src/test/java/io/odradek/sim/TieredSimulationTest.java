package io.odradek.sim;

import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;

@VirtualTime
final class TieredSimulationTest {
    @Test
    void noSeedViolatesAProperty() {
        SeedKind.TIERED.assertNoSeedViolatesAProperty();
    }
}
