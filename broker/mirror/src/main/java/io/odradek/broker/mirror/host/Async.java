package io.odradek.broker.mirror.host;

import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Futures whose dependents run on one event loop. */
public final class Async {
    private Async() {}

    /** The same result or failure, on {@code loop}. */
    public static <T> CompletableFuture<T> on(Shard loop, CompletableFuture<T> future) {
        return future.whenCompleteAsync((_, _) -> {}, loop::execute);
    }

    /** Runs {@code work} on {@code loop}. What it throws fails the future. */
    public static <T> CompletableFuture<T> start(Shard loop, Supplier<CompletableFuture<T>> work) {
        return CompletableFuture.completedFuture(work).thenComposeAsync(Supplier::get, loop::execute);
    }

    public static CompletableFuture<Boolean> sleep(Shard loop, long ms) {
        var done = new CompletableFuture<Boolean>();
        Shard.Timer _ = loop.schedule(() -> done.complete(true), TimeUnit.MILLISECONDS.toNanos(ms));
        return done;
    }

    /** Processes the items a chunk at a time, and concatenates the results. The first failure ends it. */
    public static <T, R> CompletableFuture<List<R>> inChunks(
            List<T> items,
            ToLongFunction<T> weight,
            long chunkWeight,
            Function<List<T>, CompletableFuture<List<R>>> work) {
        List<R> results = new ArrayList<>();
        CompletableFuture<Boolean> chain = CompletableFuture.completedFuture(true);
        for (int from = 0, to = 0; from < items.size(); from = to) {
            for (long sum = 0;
                    to < items.size() && (to == from || sum + weight.applyAsLong(items.get(to)) <= chunkWeight);
                    to++) {
                sum += weight.applyAsLong(items.get(to));
            }
            List<T> chunk = items.subList(from, to);
            chain = chain.thenCompose(_ -> work.apply(chunk)).thenApply(results::addAll);
        }
        return chain.thenApply(_ -> results);
    }
}
