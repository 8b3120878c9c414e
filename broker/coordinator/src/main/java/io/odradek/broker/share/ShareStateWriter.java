package io.odradek.broker.share;

import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.share.rules.InFlightRecords;
import io.odradek.common.retry.Backoff;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Persists the changes of one share partition through its share coordinator. One write is in flight at a time and
 * carries all changes since the last; it is retried until it is accepted or permanently rejected. Confined to its event
 * loop.
 */
final class ShareStateWriter {
    /** Receives the outcome of the writes. */
    interface Listener {
        /** The in-flight records have changed. */
        void changed();

        /** This leader was fenced, or the partition was deleted. */
        void onRejected(ErrorCode cause);
    }

    private record Waiter(long write, long sinceMs, Consumer<ErrorCode> then) {}

    private final SharePartitionContext context;
    private final SharePartitionKey key;
    private final int stateEpoch;
    private final int leaderEpoch;
    private final InFlightRecords inFlight;
    private final Listener listener;
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private final Backoff backoff = SharePartitionContext.newBackoff();
    private long started;
    private long completed;
    private long requested;
    private boolean ended;

    ShareStateWriter(
            SharePartitionContext context,
            SharePartitionKey key,
            int stateEpoch,
            int leaderEpoch,
            InFlightRecords inFlight,
            Listener listener) {
        this.context = context;
        this.key = key;
        this.stateEpoch = stateEpoch;
        this.leaderEpoch = leaderEpoch;
        this.inFlight = inFlight;
        this.listener = listener;
    }

    /** Requests a write that starts after this call, even without changes; returns its sequence number. */
    long requestWrite() {
        requested = started + 1;
        return requested;
    }

    boolean isWritten(long write) {
        return completed >= write;
    }

    /** Calls {@code then} when all current changes are persisted, or on a timeout, after which they may still be. */
    void await(Consumer<ErrorCode> then) {
        waiters.add(new Waiter(requestWrite(), context.now().monotonicMs(), then));
    }

    boolean isIdle() {
        return completed == started && requested <= completed;
    }

    /** Starts a write if one is due and none is in flight. */
    void maybeWrite() {
        if (!ended && completed == started && (requested > started || inFlight.hasChanges())) {
            started++;
            send(inFlight.takeChanges(stateEpoch, leaderEpoch));
        }
    }

    private void send(ShareState changes) {
        if (!ended) {
            context.states().write(key, changes, error -> onResponse(changes, error));
        }
    }

    private void onResponse(ShareState changes, ErrorCode error) {
        if (ended) {
            return;
        }
        switch (error) {
            case NONE -> {
                completed++;
                backoff.reset();
                inFlight.written(changes);
                completeWaiters(waiter -> waiter.write <= completed, ErrorCode.NONE);
                listener.changed();
            }
            case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH, UNKNOWN_TOPIC_OR_PARTITION -> listener.onRejected(error);
            default -> {
                long tooOldMs = context.now().monotonicMs() - context.settings().writeTimeoutMs();
                completeWaiters(waiter -> waiter.sinceMs <= tooOldMs, ErrorCode.REQUEST_TIMED_OUT);
                Shard.Timer _ = context.after(backoff.next(), () -> send(changes));
            }
        }
    }

    private void completeWaiters(Predicate<Waiter> filter, ErrorCode result) {
        for (Waiter first = waiters.peek(); first != null && filter.test(first); first = waiters.peek()) {
            waiters.remove();
            first.then.accept(result);
        }
    }

    /** Stops writing. A write in flight may still be persisted. */
    void end(ErrorCode cause) {
        ended = true;
        completeWaiters(_ -> true, cause);
    }
}
