package io.odradek.common.objectstore;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides which failed requests to the object store are repeated, and repeats them. A missing object and a wrong setting
 * are final. Wrong content gets a few attempts, because a download can be damaged. An unavailable store gets those, and
 * more until {@code outageNanos} have passed. {@link RetryingReads} applies it to reads.
 *
 * @param delayNanos the backoff, by the number of failures so far
 * @param onRetry is told of each failure that will be retried
 */
public record StoreRetries(
        Timer timer,
        LongSupplier nanoTime,
        IntToLongFunction delayNanos,
        long outageNanos,
        Consumer<ObjectStoreException> onRetry) {

    private static final int ATTEMPTS_MIN = 3;

    /** Runs tasks on the thread on which results complete. It may be called on any thread with a delay of 0. */
    public interface Timer {
        void schedule(Runnable task, long delayNanos);
    }

    public <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> request) {
        var result = new CompletableFuture<T>();
        attempt(request, 1, nanoTime.getAsLong(), result);
        return result;
    }

    private <T> void attempt(
            Supplier<CompletableFuture<T>> request, int attempt, long startNanos, CompletableFuture<T> result) {
        var _ = request.get()
                .whenCompleteAsync(
                        (value, failure) -> {
                            if (failure == null) {
                                result.complete(value);
                            } else if (isRetried(ObjectStoreException.of(failure), attempt, startNanos)) {
                                onRetry.accept(ObjectStoreException.of(failure));
                                timer.schedule(
                                        () -> attempt(request, attempt + 1, startNanos, result),
                                        delayNanos.applyAsLong(attempt));
                            } else {
                                result.completeExceptionally(failure);
                            }
                        },
                        task -> timer.schedule(task, 0));
    }

    boolean isRetried(ObjectStoreException failure, int attempt, long startNanos) {
        return switch (failure.kind()) {
            case NOT_FOUND, UNREADABLE, MISCONFIGURED -> false;
            case CORRUPT -> attempt < ATTEMPTS_MIN;
            case UNAVAILABLE -> attempt < ATTEMPTS_MIN || nanoTime.getAsLong() - startNanos < outageNanos;
        };
    }
}
