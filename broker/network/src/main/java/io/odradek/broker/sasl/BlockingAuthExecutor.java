package io.odradek.broker.sasl;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Runs authentication steps that read files or call a KDC off the event loops. Thread-safe.
 *
 * @param executor bounded in threads and queue
 * @param timeoutMs includes the time in the queue
 */
public record BlockingAuthExecutor(Executor executor, long timeoutMs) {
    /** Fails if the step throws, times out or finds the queue full. */
    <T> CompletableFuture<T> run(Callable<T> step) {
        CompletableFuture<T> result = new CompletableFuture<T>().orTimeout(timeoutMs, TimeUnit.MILLISECONDS);
        try {
            executor.execute(() -> {
                try {
                    if (!result.isDone()) {
                        result.complete(step.call());
                    }
                } catch (Exception e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(e);
        }
        return result;
    }
}
