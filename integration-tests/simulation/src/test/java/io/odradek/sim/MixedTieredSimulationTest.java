package io.odradek.sim;

import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;

@VirtualTime
final class MixedTieredSimulationTest {
    @Test
    void noSeedViolatesAProperty() {
        SeedKind.MIXED_AND_TIERED.assertNoSeedViolatesAProperty();
    }
}
