package io.odradek.sim;

import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;

@VirtualTime
final class MixedSimulationTest {
    @Test
    void noSeedViolatesAProperty() {
        SeedKind.MIXED.assertNoSeedViolatesAProperty();
    }
}
