package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class ResponseMemoryTest {
    @Test
    void aRefusedReservationIsNeverVisibleToOtherThreads() throws InterruptedException {
        var memory = new ResponseMemory(10);
        var running = new AtomicBoolean(true);
        Thread refused = Thread.ofPlatform().start(() -> {
            while (running.get()) {
                memory.tryReserve(11);
            }
        });
        try {
            for (int i = 0; i < 2_000_000; i++) {
                assertTrue(memory.tryReserve(10));
                assertEquals(10, memory.used());
                memory.release(10);
            }
        } finally {
            running.set(false);
            refused.join();
        }
    }
}
