package io.odradek.broker.replica.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShardThrottleTest {
    private final List<Long> requested = new ArrayList<>();
    private final List<String> released = new ArrayList<>();
    private final ShardThrottle throttle = new ShardThrottle((_, bytes) -> requested.add(bytes));

    /** Consumes the given bytes each time it is released, then waits again. */
    private void stream(String name, int bytes) {
        throttle.await(name, () -> {
            released.add(name);
            throttle.consume(bytes);
            stream(name, bytes);
        });
    }

    @Test
    void withoutAQuotaBytesAreAlwaysAvailableAndNoGrantIsRequested() {
        assertFalse(throttle.limited());
        throttle.consume(1_000_000);
        assertTrue(throttle.available() > 1_000_000);
        assertEquals(List.of(), requested);
    }

    @Test
    void waitersAreReleasedInOrderAsGrantsArrive() {
        throttle.limit(10_000);
        assertTrue(throttle.available() <= 0);
        stream("a", 600);
        stream("b", 600);
        stream("c", 600);
        assertEquals(List.of(1_000L), requested, "one grant at a time");
        throttle.onGranted(1_000);
        assertEquals(List.of("a", "b"), released);
        assertEquals(List.of(1_000L, 1_200L), requested, "the debt is requested too");
        throttle.onGranted(1_200);
        assertEquals(List.of("a", "b", "c", "a"), released);
    }

    @Test
    void withoutTheQuotaAllAreReleasedOnce() {
        throttle.limit(10);
        stream("a", 1);
        stream("b", 1);
        throttle.limit(ByteRateLimiter.UNLIMITED);
        assertEquals(List.of("a", "b"), released);
    }

    @Test
    void cancelledWaiterIsSkipped() {
        throttle.limit(1_000);
        stream("a", 1);
        stream("b", 1_000);
        throttle.cancel("a");
        throttle.onGranted(100);
        assertEquals(List.of("b"), released);
    }

    @Test
    void refundedBytesBecomeAvailable() {
        throttle.limit(10_000);
        stream("a", 1_000);
        throttle.onGranted(1_000);
        assertEquals(0, throttle.available());
        throttle.refund(900);
        assertEquals(900, throttle.available());
        throttle.refund(-1_900);
        assertEquals(-1_000, throttle.available());
    }
}
