package io.odradek.sim;

import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;

@VirtualTime
final class TransactionalSimulationTest {
    @Test
    void noSeedViolatesAProperty() {
        SeedKind.TRANSACTIONS.assertNoSeedViolatesAProperty();
    }
}
