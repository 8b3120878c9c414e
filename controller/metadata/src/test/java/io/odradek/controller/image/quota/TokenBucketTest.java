package io.odradek.controller.image.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TokenBucketTest {
    private static final long SECOND = 1_000_000_000;
    private static final long WINDOWS = 10 * SECOND;

    /** The clock may start at any value and overflow. */
    @ParameterizedTest
    @ValueSource(longs = {0, -5 * SECOND, Long.MAX_VALUE - 3 * SECOND})
    void aClientThatHonoursTheThrottleTimeStaysAtTheQuota(long start) {
        var bucket = new TokenBucket(WINDOWS, start);
        assertTrue(bucket.isIdle(start));
        assertEquals(0, bucket.record(1000, 100, start), "ten seconds' worth at once");
        long now = start;
        for (int i = 0; i < 50; i++) {
            long wait = bucket.record(70, 100, now);
            assertEquals(700_000_000, wait);
            now += wait;
        }
        assertFalse(bucket.isIdle(now));
        assertTrue(bucket.isIdle(now + WINDOWS));
    }

    @Test
    void theThrottleTimeIsCapped() {
        assertEquals(3590 * SECOND, new TokenBucket(WINDOWS, 0).record(1e12, 1e-3, 0));
    }
}
