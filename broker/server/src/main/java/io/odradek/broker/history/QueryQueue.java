package io.odradek.broker.history;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Runs asynchronous queries one after the other, so that only one holds its events in memory. A query keeps its place
 * until its work ends, even if its client has given up, so a hung disk cannot pile up queries. Thread-safe.
 */
final class QueryQueue {
    static final int QUERIES_MAX = 16;

    private final AtomicInteger queries = new AtomicInteger();
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

    /** Empty if the queue is full. {@code query} must not block. */
    synchronized <T> Optional<CompletableFuture<T>> submit(Supplier<CompletableFuture<T>> query) {
        if (queries.get() == QUERIES_MAX) {
            return Optional.empty();
        }
        queries.incrementAndGet();
        CompletableFuture<T> result = last.thenCompose(_ -> query.get());
        last = result.handle((_, _) -> queries.decrementAndGet());
        return Optional.of(result);
    }
}
