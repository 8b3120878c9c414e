package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.DefaultEventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DeferredWakeupsTest {
    private final Shards shards = new Shards(3);

    @AfterEach
    void close() {
        shards.close();
    }

    @Test
    void tasksOfOneIterationShareOneWakeupAndKeepTheirOrder() throws Exception {
        var wakeups = new AtomicInteger();
        var receiver = new DefaultEventLoop() {
            @Override
            protected void wakeup(boolean inEventLoop) {
                wakeups.incrementAndGet();
                super.wakeup(inEventLoop);
            }
        };
        try {
            List<Integer> received = new ArrayList<>();
            var done = new CountDownLatch(100);
            var sent = new CompletableFuture<Integer>();
            shards.shard(0).execute(() -> {
                IntStream.range(0, 100)
                        .forEach(i -> DeferredWakeups.execute(receiver, () -> {
                            received.add(i);
                            done.countDown();
                        }));
                shards.shard(0).execute(() -> sent.complete(wakeups.get()));
            });
            assertTrue(sent.get(10, TimeUnit.SECONDS) <= 1, () -> wakeups + " wake-ups");
            assertTrue(done.await(10, TimeUnit.SECONDS));
            assertEquals(IntStream.range(0, 100).boxed().toList(), received);
        } finally {
            var _ = receiver.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    /** These loops have no timers and no sockets, so one lost wake-up would stop the relay for good. */
    @Test
    void noWakeupIsLost() throws Exception {
        var done = new CountDownLatch(2);
        relay(2_000, done);
        relay(2_001, done);
        assertTrue(done.await(30, TimeUnit.SECONDS));
    }

    private void relay(int hops, CountDownLatch done) {
        if (hops == 0) {
            done.countDown();
        } else {
            (hops % 4 == 3 ? shards.control() : shards.shard(hops % 4)).execute(() -> relay(hops - 1, done));
        }
    }
}
