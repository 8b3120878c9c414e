package io.odradek.common.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BackoffTest {
    @Test
    void exponentialDelaysDoubleUpToTheMaximum() {
        assertEquals(List.of(20L, 40L, 80L, 160L, 200L, 200L), delays(Backoff.exponential(20, 200), 6));
    }

    @Test
    void theMaximumAlsoBoundsTheFirstDelay() {
        assertEquals(List.of(1L, 1L), delays(Backoff.exponential(2, 1), 2));
        assertEquals(List.of(0L, 0L), delays(Backoff.exponential(2, 0), 2));
    }

    @Test
    void proportionalDelaysAreAnEighthOfTheTimeWaited() {
        Backoff backoff = Backoff.proportional(5, 1_000);
        long waited = 0;
        for (int attempt = 0; attempt < 100; attempt++) {
            long expected = Math.clamp(waited / 8, 5, 1_000);
            assertEquals(expected, backoff.peek());
            assertEquals(expected, backoff.next());
            waited += expected;
            assertEquals(waited, backoff.total());
        }
        assertEquals(1_000, backoff.peek());
    }

    @Test
    void resetStartsOver() {
        for (Backoff backoff : List.of(Backoff.exponential(5, 1_000), Backoff.proportional(5, 1_000))) {
            List<Long> before = delays(backoff, 20);
            backoff.reset();
            assertEquals(0, backoff.total());
            assertEquals(before, delays(backoff, 20));
        }
    }

    private static List<Long> delays(Backoff backoff, int count) {
        return Stream.generate(backoff::next).limit(count).toList();
    }
}
