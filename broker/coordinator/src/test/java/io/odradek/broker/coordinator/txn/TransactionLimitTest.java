package io.odradek.broker.coordinator.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;

final class TransactionLimitTest {
    @Test
    void onlyNewIdsAreRefusedUntilOthersExpire() {
        var coordinator = new TestTransactionCoordinator();
        coordinator.failOver();
        for (int i = 0; i < 3_000; i++) {
            coordinator.initProducerId("job-" + i, ProducerIdAndEpoch.NONE);
        }
        coordinator.failOver();
        assertEquals(
                ErrorCode.POLICY_VIOLATION,
                coordinator.initProducerId("job-3000", ProducerIdAndEpoch.NONE).error());

        ProducerIdAndEpoch existing =
                coordinator.initProducerId("job-0", ProducerIdAndEpoch.NONE).producer();
        assertEquals(ErrorCode.NONE, coordinator.add("job-0", existing, 2, "t", 0, 1));
        assertEquals(ErrorCode.NONE, coordinator.end("job-0", existing, true, 2).error());
        coordinator.writeMarkers();

        coordinator.advanceMs(2 * TestTransactionCoordinator.ID_EXPIRATION_MS);
        assertEquals(0, coordinator.budget.usedBytes());
        assertEquals(
                ErrorCode.NONE,
                coordinator.initProducerId("job-3000", ProducerIdAndEpoch.NONE).error());
    }
}
