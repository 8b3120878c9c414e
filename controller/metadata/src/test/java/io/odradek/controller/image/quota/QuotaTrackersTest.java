package io.odradek.controller.image.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class QuotaTrackersTest {
    private static final long SECOND = 1_000_000_000;
    private static final int BURST = 1_000;

    @Test
    void everyOneOfManyClientsIsLimitedByItself() {
        var trackers = new QuotaTrackers(11, SECOND);

        assertEquals(0, throttled(trackers, 0, 12_000, 0));
        assertEquals(12_000, throttled(trackers, 0, 12_000, 0));
    }

    @Test
    void clientsBeyondTheMemoryAreLimitedTooAndTakeOverThatOfIdleOnes() {
        var trackers = new QuotaTrackers(11, SECOND, 1 << 20);

        assertTrue(throttled(trackers, 0, 30_000, 0) > 0, "some share a tracker");
        assertEquals(30_000, throttled(trackers, 0, 30_000, 0));
        assertEquals(0, throttled(trackers, 30_000, 32_000, 22 * SECOND));
    }

    /** Has each of these clients use one burst, and returns how many must wait. */
    private static long throttled(QuotaTrackers trackers, int from, int to, long nowNanos) {
        return IntStream.range(from, to)
                .mapToObj(i -> new ClientQuotaLimits.QuotaLimit(
                        BURST / 10.0, new ClientQuotaLimits.ClientEntity(null, "client-" + i)))
                .filter(limit -> trackers.record(QuotaType.PRODUCED, limit, BURST, nowNanos) > 0)
                .count();
    }
}
