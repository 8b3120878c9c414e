package io.odradek.broker.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.history.HistoryHandler.QueryQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class QueryQueueTest {
    @Test
    void queriesWaitForTheirPredecessorUpToTheLimitAndOutliveItsFailure() {
        var queue = new QueryQueue();
        var hung = new CompletableFuture<Integer>();
        var started = new AtomicInteger();
        assertTrue(queue.submit(() -> hung).isPresent());
        for (int i = 1; i <= QueryQueue.QUERIES_MAX; i++) {
            assertEquals(
                    i < QueryQueue.QUERIES_MAX,
                    queue.submit(() -> CompletableFuture.completedFuture(started.incrementAndGet()))
                            .isPresent());
        }
        assertEquals(0, started.get());

        hung.completeExceptionally(new IllegalStateException());

        assertEquals(QueryQueue.QUERIES_MAX - 1, started.get());
        assertTrue(queue.submit(() -> hung).isPresent());
    }
}
