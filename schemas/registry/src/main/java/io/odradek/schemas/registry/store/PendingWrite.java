package io.odradek.schemas.registry.store;

import static java.util.Objects.requireNonNullElse;

import io.odradek.common.retry.Backoff;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.log.shard.Shard;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.rules.Decision;
import io.odradek.schemas.registry.rules.Operation;
import io.odradek.schemas.registry.state.RegistryState;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Confined to the store's event loop. Catches up, decides and appends, until the operation is stored, refused or timed out. */
final class PendingWrite<T> {
    private final Operation<T> operation;
    private final CompletableFuture<T> result;
    private final SchemaLog log;
    private final RegistryState state;
    private final LogFollower follower;
    private final LogCalls calls;
    private final Shard loop;
    private final Backoff backoff = Backoff.proportional(1, 200);
    private CompletableFuture<Void> barrier = new CompletableFuture<>();
    private @Nullable AppendAttempt<T> attempt;
    private @Nullable T firstResult;
    private @Nullable String appendFailure;
    private boolean partlyStored;

    PendingWrite(
            Operation<T> operation,
            CompletableFuture<T> result,
            SchemaLog log,
            RegistryState state,
            LogFollower follower,
            LogCalls calls,
            Shard loop) {
        this.operation = operation;
        this.result = result;
        this.log = log;
        this.state = state;
        this.follower = follower;
        this.calls = calls;
        this.loop = loop;
    }

    CompletableFuture<T> result() {
        return result;
    }

    void start() {
        var _ = result.whenComplete((_, _) -> barrier.cancel(false));
        catchUpThen(this::decide);
    }

    void onApplied(SchemaLog.Entry entry) {
        if (attempt != null) {
            attempt.onApplied(entry);
        }
    }

    /** The end of a timeout's message. */
    String status() {
        return requireNonNullElse(appendFailure, follower.status()) + outcome();
    }

    private String outcome() {
        return attempt != null || partlyStored ? ". The change may still be stored" : ". Nothing was changed";
    }

    private void catchUpThen(Runnable next) {
        if (result.isDone()) {
            return;
        }
        barrier = new CompletableFuture<>();
        var _ = barrier.thenRun(() -> {
            try {
                next.run();
            } catch (RuntimeException | StackOverflowError e) {
                result.completeExceptionally(e);
            }
        });
        var _ = barrier.whenComplete((_, failure) -> {
            if (failure instanceof RegistryException refusal) {
                result.completeExceptionally(new RegistryException(refusal.error(), refusal.getMessage() + outcome()));
            }
        });
        follower.catchUp(barrier);
    }

    private void decide() {
        attempt = null;
        Decision<T> decision = operation.decide(loop.wallClockMs());
        if (decision.records().isEmpty()) {
            onStored(decision);
        } else {
            attempt = new AppendAttempt<>(decision, state.nextOffset());
            send(attempt);
        }
    }

    private void send(AppendAttempt<T> sent) {
        calls.call(
                () -> log.append(sent.offset(), sent.decision().records()),
                response -> onResponse(sent, response),
                failure -> {
                    sent.onResponseLost();
                    appendFailure = LogCalls.describe(failure);
                    retry(sent);
                });
    }

    private void onResponse(AppendAttempt<T> sent, SchemaLog.AppendResult response) {
        switch (response) {
            case SchemaLog.AppendResult.Committed _ -> {
                follower.apply(sent.entries(), sent.endOffset());
                onStored(sent.decision());
            }
            case SchemaLog.AppendResult.Conflict _ -> {
                appendFailure = "other writes came first";
                retry(sent);
            }
            case SchemaLog.AppendResult.Rejected(String reason) ->
                result.completeExceptionally(
                        new RegistryException(RegistryError.STORE_ERROR, "Failed to write to _schemas: " + reason));
        }
    }

    /** The backoff is for a log that does not advance, such as while the record that came first is not yet committed. */
    private void retry(AppendAttempt<T> sent) {
        if (state.nextOffset() > sent.offset()) {
            backoff.reset();
        }
        calls.after(backoff.next(), () -> catchUpThen(() -> resolve(sent)));
    }

    private void resolve(AppendAttempt<T> sent) {
        switch (sent.outcome(state.nextOffset())) {
            case OPEN -> send(sent);
            case STORED -> onStored(sent.decision());
            case OVERTAKEN -> {
                backoff.reset();
                decide();
            }
            case UNKNOWN ->
                throw new RegistryException(
                        RegistryError.STORE_ERROR,
                        "The response to a write to _schemas was lost. The change may have been stored");
        }
    }

    private void onStored(Decision<T> decision) {
        attempt = null;
        if (firstResult == null) {
            firstResult = decision.result();
        }
        if (decision.partial()) {
            partlyStored = true;
            catchUpThen(this::decide);
        } else {
            result.complete(firstResult);
        }
    }
}
