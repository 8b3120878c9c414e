package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Eventually;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the watchdog with real event loops that really block. */
final class EventLoopWatchdogTest {
    private final Shards shards = new Shards(2);
    private final EventLoopWatchdog watch = new EventLoopWatchdog(shards.iterations());

    @AfterEach
    void close() {
        watch.close();
        shards.close();
    }

    @Test
    void blockedIterationIsCountedOnceWhileStillRunning() throws Exception {
        for (int i = 0; i < 3; i++) {
            var shard = i < 2 ? shards.shard(i) : shards.control();
            CountDownLatch release = new CountDownLatch(1);
            shard.execute(() -> awaitQuietly(release));
            int before = i;
            Eventually.await("the report", () -> watch.longIterations() > before);
            assertEquals(i + 1, watch.longIterations());
            Thread.sleep(300);
            release.countDown();
            CompletableFuture.runAsync(() -> {}, shard::execute).get(10, TimeUnit.SECONDS);
            assertEquals(i + 1, watch.longIterations(), "the same iteration was counted twice");
        }
    }

    @Test
    void idleLoopsAndShortIterationsAreNotReported() throws Exception {
        // If the whole machine paused, a short iteration became a long one, so retry.
        for (int i = 0; i < 20; i++) {
            long before = watch.longIterations();
            if (longestOfManyMs() < 100) {
                assertEquals(before, watch.longIterations());
                return;
            }
        }
        throw new AssertionError("5 ms iterations never all completed within 100 ms");
    }

    /** Runs short iterations for long enough that the watchdog samples them. */
    private long longestOfManyMs() throws Exception {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(700);
        long longest = 0;
        while (System.nanoTime() < end) {
            long begun = System.nanoTime();
            CompletableFuture.runAsync(() -> sleep(5), shards.shard(0)::execute).get(10, TimeUnit.SECONDS);
            longest = Math.max(longest, System.nanoTime() - begun);
            Thread.sleep(1);
        }
        return TimeUnit.NANOSECONDS.toMillis(longest);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            assertTrue(latch.await(30, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void sleep(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
