package io.odradek.broker.validation;

import io.odradek.common.schemas.validation.RecordValidator;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings this node's registry up to date for the batches that have an unknown schema. They share paced rounds, so a flood
 * of unknown ids causes at most 50 requests per second to the leader of {@code _schemas}. After a round has failed, batches
 * fail without waiting until one succeeds, so they do not block their partitions. Confined to the control event loop,
 * except for {@link #loaded}.
 */
final class RegistryCatchUp {
    static final long INTERVAL_NANOS = 20_000_000;
    static final long RETRY_NANOS = 250_000_000;
    static final long TIMEOUT_NANOS = 10_000_000_000L;

    private final Shard loop;
    private final Supplier<CompletableFuture<RecordValidator>> source;
    private List<Consumer<@Nullable String>> nextRound = new ArrayList<>();

    /** A round is in flight, or the pause after it has not ended. */
    private boolean busy;

    private @Nullable String failure;
    private volatile @Nullable RecordValidator loaded;

    RegistryCatchUp(Shard loop, Supplier<CompletableFuture<RecordValidator>> source) {
        this.loop = loop;
        this.source = source;
    }

    /** Null until a round has succeeded. Any thread may call this. */
    @Nullable
    RecordValidator loaded() {
        return loaded;
    }

    /** Calls back after a round that starts after this call: with null, or with the reason of its failure. */
    void await(Consumer<@Nullable String> callback) {
        if (failure != null) {
            callback.accept(failure);
            return;
        }
        nextRound.add(callback);
        if (!busy) {
            startRound();
        }
    }

    private void startRound() {
        busy = true;
        List<Consumer<@Nullable String>> waiters = nextRound;
        nextRound = new ArrayList<>();
        CompletableFuture<RecordValidator> round = CompletableFuture.completedFuture(source)
                .thenCompose(Supplier::get)
                .thenCompose(validator -> validator.catchUp().thenApply(_ -> validator));
        Shard.Timer timeout = loop.schedule(
                () -> round.completeExceptionally(new IllegalStateException("it was not read within 10 s")),
                TIMEOUT_NANOS);
        var _ = round.whenComplete((validator, error) -> loop.execute(() -> {
            timeout.cancel();
            if (error == null) {
                loaded = validator;
            }
            endRound(waiters, error == null ? null : describe(error));
        }));
    }

    private void endRound(List<Consumer<@Nullable String>> waiters, @Nullable String reason) {
        failure = reason;
        if (reason != null) {
            waiters.addAll(nextRound);
            nextRound.clear();
        }
        Shard.Timer _ = loop.schedule(
                () -> {
                    busy = false;
                    if (failure != null || !nextRound.isEmpty()) {
                        startRound();
                    }
                },
                reason == null ? INTERVAL_NANOS : RETRY_NANOS);
        waiters.forEach(waiter -> waiter.accept(reason));
    }

    private static String describe(Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
