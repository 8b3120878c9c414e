package io.odradek.broker.queue;

import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.queue.rules.InFlightRecords;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Has the changes of one share partition kept by its coordinator: one write at a time, with all that came meanwhile,
 * repeated until it is taken or refused for good. Confined to its shard.
 */
final class ShareStateWriter {
    /** What becomes of the writes. */
    interface Listener {
        /** The ledger has changed. */
        void changed();

        /** Somebody else has the share partition now, or it is gone. */
        void onRejected(ErrorCode cause);
    }

    private record Waiter(long write, long sinceMs, Consumer<ErrorCode> then) {}

    private final SharePartitionContext tools;
    private final SharePartitionKey key;
    private final int stateEpoch;
    private final int leaderEpoch;
    private final InFlightRecords inFlight;
    private final Listener listener;
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private final ShareRetryBackoff backoff = new ShareRetryBackoff();
    private long started;
    private long completed;
    private long requested;
    private boolean ended;

    ShareStateWriter(SharePartitionContext tools, SharePartitionKey key, int stateEpoch, int leaderEpoch, InFlightRecords inFlight, Listener listener) {
        this.tools = tools;
        this.key = key;
        this.stateEpoch = stateEpoch;
        this.leaderEpoch = leaderEpoch;
        this.inFlight = inFlight;
        this.listener = listener;
    }

    /** Has a write begin after now, with or without changes; returns its number. */
    long requestWrite() {
        requested = started + 1;
        return requested;
    }

    boolean isWritten(long write) {
        return completed >= write;
    }

    /** Tells when all that the ledger has now is kept; or that this takes too long, though it may still be. */
    void await(Consumer<ErrorCode> then) {
        waiters.add(new Waiter(requestWrite(), tools.now().monotonicMs(), then));
    }

    boolean isIdle() {
        return completed == started && requested <= completed;
    }

    /** Begins a write if one is due and none is under way. */
    void maybeWrite() {
        if (!ended && completed == started && (requested > started || inFlight.hasChanges())) {
            started++;
            send(inFlight.takeChanges(stateEpoch, leaderEpoch));
        }
    }

    private void send(ShareState changes) {
        if (!ended) {
            tools.states().write(key, changes, error -> onResponse(changes, error));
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
                long tooOldMs = tools.now().monotonicMs() - tools.settings().writeTimeoutMs();
                completeWaiters(waiter -> waiter.sinceMs <= tooOldMs, ErrorCode.REQUEST_TIMED_OUT);
                Shard.Timer _ = tools.after(backoff.nextMs(), () -> send(changes));
            }
        }
    }

    private void completeWaiters(Predicate<Waiter> filter, ErrorCode result) {
        for (Waiter first = waiters.peek(); first != null && filter.test(first); first = waiters.peek()) {
            waiters.remove();
            first.then.accept(result);
        }
    }

    /** Nothing more is written. What is under way may be kept all the same. */
    void end(ErrorCode cause) {
        ended = true;
        completeWaiters(_ -> true, cause);
    }
}
