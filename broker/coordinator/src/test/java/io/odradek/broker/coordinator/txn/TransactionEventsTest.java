package io.odradek.broker.coordinator.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TransactionEventsTest {
    private final TestTransactionCoordinator coordinator = new TestTransactionCoordinator();

    private ProducerIdAndEpoch begin() {
        ProducerIdAndEpoch producer =
                coordinator.initProducerId("tx", ProducerIdAndEpoch.NONE).producer();
        coordinator.add("tx", producer, 1, "t", 0, 1);
        return producer;
    }

    private List<String> events() {
        return coordinator.events.stream()
                .map(event -> event.kind().code() + " " + event.cause().code())
                .toList();
    }

    @Test
    void aProducersOwnCommitsAndAbortsAreNoEvents() {
        for (boolean commit : new boolean[] {true, false}) {
            coordinator.end("tx", begin(), commit, 1);
            coordinator.writeMarkers();
        }
        assertEquals(List.of(), events());
    }

    @Test
    void timeoutFencingAndExpiryAreReportedOnceDespiteFailovers() {
        begin();
        coordinator.advanceMs(60_000);
        coordinator.failOver();
        coordinator.writeMarkers();
        begin();
        coordinator.initProducerId("tx", ProducerIdAndEpoch.NONE);
        coordinator.writeMarkers();
        coordinator.advanceMs(TestTransactionCoordinator.ID_EXPIRATION_MS + 3_600_000);
        coordinator.failOver();
        assertEquals(
                List.of(
                        "transaction-aborted transaction-timeout",
                        "transaction-aborted producer-fenced",
                        "transactional-id-expired expired"),
                events());
        assertTrue(coordinator.events.getFirst().oldValue().endsWith("partitions [t [0, 1]]"));
    }
}
