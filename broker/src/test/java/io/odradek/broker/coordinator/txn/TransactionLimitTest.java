package io.odradek.broker.coordinator.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;

final class TransactionLimitTest {
    @Test
    void onlyNewIdsAreRefusedUntilOthersExpire() {
        var coordinator = new LoneCoordinator();
        coordinator.failOver();
        for (int i = 0; i < 3_000; i++) {
            coordinator.take("job-" + i, Producer.NONE);
        }
        coordinator.failOver();
        assertEquals(
                ErrorCode.POLICY_VIOLATION,
                coordinator.take("job-3000", Producer.NONE).error());

        Producer existing = coordinator.take("job-0", Producer.NONE).producer();
        assertEquals(ErrorCode.NONE, coordinator.add("job-0", existing, 2, "t", 0, 1));
        assertEquals(ErrorCode.NONE, coordinator.end("job-0", existing, true, 2).error());
        coordinator.mark();

        coordinator.pass(2 * LoneCoordinator.ID_EXPIRATION_MS);
        assertEquals(0, coordinator.budget.usedBytes());
        assertEquals(ErrorCode.NONE, coordinator.take("job-3000", Producer.NONE).error());
    }
}
