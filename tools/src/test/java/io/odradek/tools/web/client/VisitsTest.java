package io.odradek.tools.web.client;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.web.http.Refusal;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class VisitsTest {
    private static Visit once(Visits visits, String user) {
        try (var lease = visits.lease(Map.of("user", user))) {
            return lease.visit();
        }
    }

    @Test
    void anIdleVisitMakesRoomAndOneInUseDoesNot() {
        try (var visits = new Visits(Duration.ofHours(1));
                var held = visits.lease(Map.of("user", "held"))) {
            Visit idle = once(visits, "idle");
            assertSame(idle, once(visits, "idle"));
            IntStream.range(0, Visits.AT_ONCE).forEach(i -> once(visits, "u" + i));
            assertThrows(Refusal.class, idle::admin);
            assertSame(held.visit(), once(visits, "held"));
        }
    }

    @Test
    void aVisitEndsWhenNobodyLooks() throws InterruptedException {
        try (var visits = new Visits(Duration.ofMillis(10))) {
            Visit first = once(visits, "a");
            for (int looks = 0; once(visits, "a").equals(first); looks++) {
                assertTrue(looks < 600, "still open");
                Thread.sleep(50);
            }
            assertThrows(Refusal.class, first::admin);
        }
    }
}
