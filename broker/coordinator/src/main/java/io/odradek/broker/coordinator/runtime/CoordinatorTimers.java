package io.odradek.broker.coordinator.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * The timers of one coordinator's state machine. Confined to it.
 *
 * <p>Extending a deadline, as each heartbeat does, costs one hash lookup: the priority queue is updated only when the
 * earlier deadline arrives.
 */
public final class CoordinatorTimers {
    /** Runs when a deadline has passed. */
    public interface Action {
        void run(StepTime now, CoordinatorEffects out);
    }

    private static final class Timer implements Comparable<Timer> {
        final Object key;
        final long sequence;
        long queuedAtMs;
        long deadlineMs;
        Action action;
        boolean cancelled;

        Timer(Object key, long sequence, long deadlineMs, Action action) {
            this.key = key;
            this.sequence = sequence;
            this.queuedAtMs = deadlineMs;
            this.deadlineMs = deadlineMs;
            this.action = action;
        }

        @Override
        public int compareTo(Timer other) {
            int byTime = Long.compare(queuedAtMs, other.queuedAtMs);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }

    private static final int CANCELLED_SLACK = 16;

    private final Map<Object, Timer> byKey = new HashMap<>();
    private final PriorityQueue<Timer> queue = new PriorityQueue<>();
    private long sequence;

    /**
     * Sets or replaces the deadline of {@code key}, in monotonic milliseconds.
     *
     * @param key compared by value, such as a record of a group id and a member id
     */
    public void set(Object key, long deadlineMs, Action action) {
        Timer timer = byKey.get(key);
        if (timer != null && deadlineMs >= timer.queuedAtMs) {
            timer.deadlineMs = deadlineMs;
            timer.action = action;
            return;
        }
        if (timer != null) {
            timer.cancelled = true;
        }
        Timer fresh = new Timer(key, sequence++, deadlineMs, action);
        byKey.put(key, fresh);
        queue.add(fresh);
        // A cancelled timer keeps its group or member on the heap, where no budget counts it any more.
        if (queue.size() > 2 * byKey.size() + CANCELLED_SLACK) {
            queue.removeIf(queued -> queued.cancelled);
        }
    }

    public void cancel(Object key) {
        Timer timer = byKey.remove(key);
        if (timer != null) {
            timer.cancelled = true;
        }
    }

    public boolean isSet(Object key) {
        return byKey.containsKey(key);
    }

    /** No later than the earliest deadline; empty if there is none. */
    public OptionalLong nextMs() {
        advanceQueue(Long.MIN_VALUE);
        Timer first = queue.peek();
        return first == null ? OptionalLong.empty() : OptionalLong.of(first.queuedAtMs);
    }

    /** Runs what is due, the earliest first. */
    public void fire(StepTime now, CoordinatorEffects out) {
        while (true) {
            advanceQueue(now.monotonicMs());
            Timer first = queue.peek();
            if (first == null || first.queuedAtMs > now.monotonicMs()) {
                return;
            }
            queue.remove();
            byKey.remove(first.key);
            first.action.run(now, out);
        }
    }

    /** Drops cancelled timers at the head of the queue, and requeues due ones whose deadline was extended. */
    private void advanceQueue(long nowMs) {
        while (true) {
            Timer first = queue.peek();
            if (first == null) {
                return;
            }
            if (first.cancelled) {
                queue.remove();
            } else if (first.queuedAtMs <= nowMs && first.deadlineMs > first.queuedAtMs) {
                queue.remove();
                first.queuedAtMs = first.deadlineMs;
                queue.add(first);
            } else {
                return;
            }
        }
    }
}
