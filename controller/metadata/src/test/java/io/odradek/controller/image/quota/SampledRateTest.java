package io.odradek.controller.image.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SampledRateTest {
    private static final long SECOND = 1_000_000_000;

    /** The clock may start at any value and overflow. */
    @ParameterizedTest
    @ValueSource(longs = {0, -5 * SECOND, Long.MAX_VALUE - 3 * SECOND})
    void aBurstCountsUntilItsWindowExpires(long start) {
        var rate = new SampledRate(11, SECOND, start);
        assertTrue(rate.isIdle(start));
        assertEquals(0, rate.record(1000, 100, start), "ten seconds' worth at once");
        assertEquals(SECOND, rate.record(100, 100, start));
        assertEquals(SECOND, rate.record(0, 100, start + 9 * SECOND));
        assertEquals(SECOND / 2, rate.record(0, 100, start + 10 * SECOND + SECOND / 2));
        assertFalse(rate.isIdle(start + 10 * SECOND));
        assertEquals(0, rate.record(1000, 100, start + 11 * SECOND));
        assertTrue(rate.isIdle(start + 22 * SECOND));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 300})
    void aContinuousClientStaysAtTheQuota(int amount) {
        var rate = new SampledRate(11, SECOND, 0);
        long now = 0;
        double total = 0;
        while (now < 600 * SECOND) {
            now += 1 + rate.record(amount, 100, now);
            total += amount;
        }
        assertEquals(100, total / (now / 1e9), 10);
    }
}
