package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class OutageSimulationTest {
    @Test
    void losingOneNodeDoesNotStallProducers() throws InterruptedException {
        OutageReport found = OutageReport.run(1, 8, Runtime.getRuntime().availableProcessors());
        System.out.println(found);
        assertEquals(List.of(), found.failures());
    }
}
