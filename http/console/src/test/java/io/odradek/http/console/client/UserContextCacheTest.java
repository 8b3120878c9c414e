package io.odradek.http.console.client;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.http.server.HttpError;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class UserContextCacheTest {
    private static UserContext once(UserContextCache contexts, String user) {
        try (var lease = contexts.lease(Map.of("user", user))) {
            return lease.context();
        }
    }

    @Test
    void idleContextIsEvictedAndOneInUseIsNot() {
        try (var contexts = new UserContextCache(Duration.ofHours(1));
                var held = contexts.lease(Map.of("user", "held"))) {
            UserContext idle = once(contexts, "idle");
            assertSame(idle, once(contexts, "idle"));
            IntStream.range(0, UserContextCache.MAX_OPEN).forEach(i -> once(contexts, "u" + i));
            assertThrows(HttpError.class, idle::admin);
            assertSame(held.context(), once(contexts, "held"));
        }
    }

    @Test
    void contextIsClosedAfterTheIdleTimeout() throws InterruptedException {
        try (var contexts = new UserContextCache(Duration.ofMillis(10))) {
            UserContext first = once(contexts, "a");
            for (int attempts = 0; once(contexts, "a").equals(first); attempts++) {
                assertTrue(attempts < 600, "still open");
                Thread.sleep(50);
            }
            assertThrows(HttpError.class, first::admin);
        }
    }
}
