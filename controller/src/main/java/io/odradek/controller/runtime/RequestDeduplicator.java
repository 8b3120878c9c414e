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
 * Sees to it that a request that is asked again is not carried out again, but answered as it was,
 * or will be, the first time. Answers to what changed metadata are in the log with the change, so
 * the next leader gives them, too; those to what changed nothing are this node's alone: another may
 * decide anew. Confined to the controller's shard.
 */
public final class RequestDeduplicator {
    private static final long BYTES_MAX = 16 << 20;

    private final Shard shard;
    private final ResponseCache responseCache = new ResponseCache(BYTES_MAX);

    private final Map<UUID, RetryWaiter> inFlight = new HashMap<>();

    /** Of those who asked again the last: whoever did before has given up. */
    private static final class RetryWaiter {
        private Consumer<CommandResult<ByteString>> callback = _ -> {};
    }

    RequestDeduplicator(Shard shard) {
        this.shard = shard;
    }

    /**
     * Whether nobody asked this before: then the caller carries it out, and tells {@link #complete}.
     * Otherwise {@code callback} hears what came of it, once that is certain.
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
        if (attempt.isRetry() && responseCache.mayHaveEvicted(shard.nanoTime())) {
            // Nobody can tell any more, so nobody does: the sender's time runs out.
            callback.accept(new CommandResult.Busy<>());
            return false;
        }
        inFlight.put(attempt.id(), new RetryWaiter());
        return true;
    }

    /** What came of a request that was the first. */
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
