package io.odradek.broker.coordinator.runtime;

import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The outstanding requests of a coordinator partition: those parked in its state machine, and those whose response
 * waits for a commit. Confined to its event loop.
 */
final class PendingReplies {
    /** A request that was handed to the state machine. */
    private final class TrackedReply<R> implements ReplyTo<R> {
        private final ReplyTo<R> to;

        TrackedReply(ReplyTo<R> to) {
            this.to = to;
        }

        @Override
        public void send(R response) {
            if (trackedReply.remove(this)) {
                to.send(response);
            }
        }

        @Override
        public void fail(ErrorCode error) {
            if (trackedReply.remove(this)) {
                to.fail(error);
            }
        }
    }

    private record Waiting(long offset, long deadlineNanos, StepEffects.PendingReply<?> response) {}

    private final Shard shard;
    private final long timeoutNanos;
    private final Set<TrackedReply<?>> trackedReply = new LinkedHashSet<>();
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** The responses that never time out. */
    private final ArrayDeque<Waiting> untimed = new ArrayDeque<>();

    private Shard.@Nullable Timer timer;

    PendingReplies(Shard shard, long timeoutNanos) {
        this.shard = shard;
        this.timeoutNanos = timeoutNanos;
    }

    <R> ReplyTo<R> open(ReplyTo<R> to) {
        TrackedReply<R> tracked = new TrackedReply<>(to);
        trackedReply.add(tracked);
        return tracked;
    }

    /** Sends the responses once {@code offset} is committed. Offsets must not decrease between calls. */
    void await(long offset, List<StepEffects.PendingReply<?>> responses) {
        long deadline = shard.nanoTime() + timeoutNanos;
        for (StepEffects.PendingReply<?> response : responses) {
            (response.to().neverTimesOut() ? untimed : waiting).add(new Waiting(offset, deadline, response));
        }
        startTimer();
    }

    boolean noneWaiting() {
        return waiting.isEmpty() && untimed.isEmpty();
    }

    void release(long committed) {
        release(waiting, committed);
        release(untimed, committed);
    }

    private static void release(ArrayDeque<Waiting> queue, long committed) {
        for (Waiting head = queue.peek(); head != null && head.offset <= committed; head = queue.peek()) {
            queue.poll();
            head.response.send();
        }
    }

    private void startTimer() {
        @Nullable Waiting head = waiting.peek();
        if (timer == null && head != null) {
            timer = shard.schedule(this::expire, head.deadlineNanos - shard.nanoTime());
        }
    }

    /** Only the response times out: the records stay in the log and may still be committed. */
    private void expire() {
        timer = null;
        long now = shard.nanoTime();
        for (Waiting head = waiting.peek(); head != null && head.deadlineNanos - now <= 0; head = waiting.peek()) {
            waiting.poll();
            head.response.to().fail(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        startTimer();
    }

    /** Fails all requests in arrival order. */
    void failAll(ErrorCode error) {
        waiting.clear();
        untimed.clear();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        for (TrackedReply<?> request : List.copyOf(trackedReply)) {
            request.fail(error);
        }
    }
}
