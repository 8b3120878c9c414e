package io.odradek.broker.replica.wait;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A queue of one partition's waiters, each for an offset to be reached. Appends are ordered, so the head is always the
 * next to complete. Confined to its event loop.
 *
 * @param <T> a waiter; one that has timed out stays queued until its offset is reached
 */
public final class OffsetWaiters<T> {
    private record Entry<T>(long offset, T waiter) {}

    private final ArrayDeque<Entry<T>> queue = new ArrayDeque<>(0);

    /**
     * Adds a waiter for {@code offset}. Behind a waiter for a later offset it waits for that one: a duplicate batch may
     * be acknowledged late, but never early.
     */
    public void add(long offset, T waiter) {
        @Nullable Entry<T> last = queue.peekLast();
        queue.add(new Entry<>(last == null ? offset : Math.max(offset, last.offset), waiter));
    }

    /** Removes every waiter for an offset up to {@code reached}, in order. */
    public void release(long reached, Consumer<T> released) {
        for (Entry<T> head = queue.peek(); head != null && head.offset <= reached; head = queue.peek()) {
            queue.poll();
            released.accept(head.waiter);
        }
    }

    /** Removes every waiter for an offset above {@code end}. */
    public void releaseAbove(long end, Consumer<T> released) {
        while (!queue.isEmpty() && queue.getLast().offset > end) {
            released.accept(queue.removeLast().waiter);
        }
    }

    /** Removes every waiter. */
    public void releaseAll(Consumer<T> released) {
        release(Long.MAX_VALUE, released);
    }

    public boolean isEmpty() {
        return queue.isEmpty();
    }
}
