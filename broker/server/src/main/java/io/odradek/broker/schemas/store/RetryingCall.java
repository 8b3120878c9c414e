package io.odradek.broker.schemas.store;

import io.odradek.common.retry.Backoff;
import io.odradek.common.schemas.SchemaLogException;
import io.odradek.log.shard.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Repeats a call without side effects after retriable failures, so that a failover is not reported as an error. */
final class RetryingCall<T> {
    /** Below the time after which the registry abandons a call, so that it learns the reason. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Shard loop;
    private final Supplier<CompletableFuture<T>> call;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final Backoff backoff = Backoff.proportional(5, 100);
    private final long startNanos;

    private RetryingCall(Shard loop, Supplier<CompletableFuture<T>> call) {
        this.loop = loop;
        this.call = call;
        this.startNanos = loop.nanoTime();
    }

    /** Any thread may call this. {@code call} runs on the loop, and its future must complete there; it may also throw. */
    static <T> CompletableFuture<T> start(Shard loop, Supplier<CompletableFuture<T>> call) {
        RetryingCall<T> retrying = new RetryingCall<>(loop, call);
        loop.execute(retrying::attempt);
        return retrying.result;
    }

    private void attempt() {
        try {
            var _ = call.get().whenComplete((value, failure) -> {
                if (failure == null) {
                    result.complete(value);
                } else {
                    onFailure(failure);
                }
            });
        } catch (RuntimeException e) {
            onFailure(e);
        }
    }

    private void onFailure(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof SchemaLogException known
                && known.isRetriable()
                && loop.nanoTime() - startNanos < RETRY_NANOS) {
            Shard.Timer _ = loop.schedule(this::attempt, TimeUnit.MILLISECONDS.toNanos(backoff.next()));
        } else {
            result.completeExceptionally(cause);
        }
    }
}
