package io.odradek.broker.replica.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.PartitionKey;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class IntegrityIncidentsTest {

    @Test
    void aFloodOfRepairsKeepsTheNewestAndHidesNoLoss() {
        var incidents = new IntegrityIncidents();
        var key = new PartitionKey(new UUID(1, 1), 0);
        incidents.add(IntegrityIncidents.Kind.LOST, 0, key, "lost");
        for (int ms = 1; ms <= 320; ms++) {
            incidents.add(IntegrityIncidents.Kind.REPAIRED, ms, key, "repaired");
        }
        assertEquals(33, incidents.latest().size());
        assertEquals(320, incidents.latest().getFirst().atMs());
        assertEquals("lost", incidents.latest().getLast().detail());
    }
}
