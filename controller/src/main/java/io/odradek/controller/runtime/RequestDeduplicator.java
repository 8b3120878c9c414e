package io.odradek.controller.runtime;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.Uuids;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.metadata.Answered;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes retried requests idempotent: a duplicate is not executed again, but gets the response of the first attempt.
 * Responses to metadata changes are stored in the log with the change, so the next leader returns them too. Responses
 * to requests that changed nothing are local to this node; another leader may evaluate those again. Confined to the
 * controller's event loop.
 */
public final class RequestDeduplicator {
    private static final long BYTES_MAX = 16 << 20;

    private final Shard shard;
    private final ResponseCache responseCache = new ResponseCache(BYTES_MAX);

    private final Map<UUID, RetryWaiter> inFlight = new HashMap<>();

    /** The latest retry of an in-flight request; the sender has abandoned earlier ones. */
    private static final class RetryWaiter {
        private Consumer<CommandResult<ByteString>> callback = _ -> {};
    }

    RequestDeduplicator(Shard shard) {
        this.shard = shard;
    }

    /**
     * Whether this is the request's first attempt; if so, the caller executes it and calls {@link #complete}. Otherwise
     * {@code callback} receives the first attempt's outcome once it is final.
     */
    public boolean isFirstAttempt(RequestAttempt attempt, Consumer<CommandResult<ByteString>> callback) {
        @Nullable ByteString cached = responseCache.find(attempt.id());
        if (cached != null) {
            callback.accept(new CommandResult.Done<>(cached));
            return false;
        }
        @Nullable RetryWaiter waiter = inFlight.get(attempt.id());
        if (waiter != null) {
            waiter.callback.accept(new CommandResult.Busy<>());
            waiter.callback = callback;
            return false;
        }
        if (attempt.isRetry() && responseCache.mayHaveEvicted(attempt.id(), shard.nanoTime())) {
            // The first response may have been evicted, so executing again is unsafe: let the sender time out.
            callback.accept(new CommandResult.Busy<>());
            return false;
        }
        inFlight.put(attempt.id(), new RetryWaiter());
        return true;
    }

    /** Whether an earlier attempt may have been executed. One that was lost or throttled was not. */
    public boolean mayHaveExecuted(UUID id) {
        return inFlight.containsKey(id)
                || responseCache.find(id) != null
                || responseCache.mayHaveEvicted(id, shard.nanoTime());
    }

    /** Records the outcome of a first attempt, and passes it to a waiting retry. */
    public void complete(UUID id, CommandResult<ByteString> outcome) {
        if (outcome instanceof CommandResult.Done<ByteString>(ByteString response)) {
            responseCache.add(id, response, shard.nanoTime());
        }
        @Nullable RetryWaiter waiter = inFlight.remove(id);
        if (waiter != null) {
            waiter.callback.accept(outcome);
        }
    }

    void committed(List<Answered> responses) {
        for (Answered response : responses) {
            responseCache.add(Uuids.fromProto(response.getRequestId()), response.getAnswer(), shard.nanoTime());
        }
    }

    List<Answered> snapshot() {
        return responseCache.all(shard.nanoTime());
    }

    void restore(List<Answered> responses) {
        responseCache.clear();
        committed(responses);
    }
}
