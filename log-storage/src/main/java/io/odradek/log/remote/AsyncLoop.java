package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectStoreException;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Repeats an asynchronous step. Steps that complete at once, such as cache hits, do not deepen the stack. */
public final class AsyncLoop {
    private AsyncLoop() {}

    /** Runs {@code step} again each time it completes empty. An exception that it throws fails the result. */
    public static <T> CompletableFuture<T> untilPresent(Supplier<CompletableFuture<Optional<T>>> step) {
        var result = new CompletableFuture<T>();
        run(step, result);
        return result;
    }

    /** Runs {@code step} for one item after the other. */
    public static <T> CompletableFuture<Boolean> forEach(Iterable<T> items, Function<T, CompletableFuture<?>> step) {
        Iterator<T> remaining = items.iterator();
        return untilPresent(
                () -> remaining.hasNext() ? step.apply(remaining.next()).thenApply(_ -> Optional.empty()) : done(true));
    }

    /** Empty if the read fails because its object is missing or corrupt. */
    public static <T> CompletableFuture<Optional<T>> unlessDamaged(CompletableFuture<T> read) {
        return read.thenApply(Optional::of)
                .exceptionallyCompose(
                        failure -> ObjectStoreException.of(failure).isDamage()
                                ? again()
                                : CompletableFuture.failedFuture(failure));
    }

    /** The result of a step that is to be repeated. */
    public static <T> CompletableFuture<Optional<T>> again() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** The result of the last step. */
    public static <T> CompletableFuture<Optional<T>> done(T value) {
        return CompletableFuture.completedFuture(Optional.of(value));
    }

    private static <T> void run(Supplier<CompletableFuture<Optional<T>>> step, CompletableFuture<T> result) {
        while (true) {
            CompletableFuture<Optional<T>> next =
                    CompletableFuture.completedFuture(step).thenCompose(Supplier::get);
            if (next.state() == CompletableFuture.State.SUCCESS && next.join().isEmpty()) {
                continue;
            }
            var _ = next.whenComplete((value, failure) -> {
                if (failure != null) {
                    result.completeExceptionally(failure);
                } else if (value.isPresent()) {
                    result.complete(value.get());
                } else {
                    run(step, result);
                }
            });
            return;
        }
    }
}
