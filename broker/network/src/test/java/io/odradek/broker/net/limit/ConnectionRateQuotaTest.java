package io.odradek.broker.net.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ConnectionRateQuotaTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final ConnectionRateQuota quota = new ConnectionRateQuota();
    private final long now = System.nanoTime() + 10 * SECOND;

    @Test
    void allowsBurstOfOneSecondThenThrottles() {
        quota.update(10, "REPLICATION");
        for (int i = 0; i < 10; i++) {
            assertEquals(0, quota.accepted("CLIENTS", now));
        }
        assertEquals(SECOND / 10, quota.accepted("CLIENTS", now));
        assertEquals(SECOND / 5, quota.accepted("OTHERS", now));
        assertEquals(0, quota.accepted("CLIENTS", now + SECOND));
    }

    @Test
    void interBrokerListenerAndUnlimitedRateAreNeverThrottled() {
        quota.update(1, "REPLICATION");
        for (int i = 0; i < 5; i++) {
            assertEquals(0, quota.accepted("REPLICATION", now));
        }
        quota.update(Integer.MAX_VALUE, "REPLICATION");
        for (int i = 0; i < 1000; i++) {
            assertEquals(0, quota.accepted("CLIENTS", now));
        }
    }
}
