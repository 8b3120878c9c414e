package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;

@VirtualTime
final class OutageSimulationTest {
    @Test
    void losingOneNodeDoesNotStallProducers() throws InterruptedException {
        OutageReport found = OutageReport.run(Seeds.first(), Seeds.stream(8).count(), 1);
        System.out.println(found);
        assertEquals(List.of(), found.failures());
    }
}
