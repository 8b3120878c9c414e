package io.odradek.broker.authorizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DenialLineLimiterTest {
    private final Map<String, Long> suppressed = new HashMap<>();
    private final DenialLineLimiter limiter = new DenialLineLimiter(suppressed::put);

    @Test
    void oneClientHidesNoDenialOfAnotherAndItsSuppressedLinesAreCounted() {
        assertEquals(
                1_000,
                IntStream.range(0, 50_000).filter(_ -> limiter.allows("a", 0)).count());
        assertTrue(limiter.allows("b", 1));
        assertTrue(limiter.allows("a", DenialLineLimiter.WINDOW_NANOS));
        assertEquals(Map.of("a", 49_000L), suppressed);
    }

    @Test
    void manyClientsShareALimit() {
        assertEquals(
                10_000,
                IntStream.range(0, 50_000)
                        .filter(i -> limiter.allows("c" + i, 0))
                        .count());
        assertTrue(limiter.allows("a", DenialLineLimiter.WINDOW_NANOS));
        assertEquals(Map.of("other clients", 40_000L), suppressed);
    }
}
