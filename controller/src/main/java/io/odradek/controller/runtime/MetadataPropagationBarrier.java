package io.odradek.controller.runtime;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Delays the response to a metadata change until every unfenced broker has applied it, so that a client finds its new
 * topic on whichever broker it asks next. Confined to the controller's event loop.
 */
final class MetadataPropagationBarrier {
    /** How long to wait for a broker that does not confirm the change. */
    private static final long TIMEOUT_MS = 1_000;

    private static final int MAX_DELAYED = 10_000;

    private final Shard shard;
    private final LongPredicate isPropagated;

    /** Ordered by offset, and therefore by age. */
    private final ArrayDeque<DelayedResponse> delayed = new ArrayDeque<>();

    private long awaitedOffset = -1;

    private record DelayedResponse(long offset, Runnable respond) {}

    /**
     * @param isPropagated whether every unfenced broker has replayed metadata up to an offset
     */
    MetadataPropagationBarrier(Shard shard, LongPredicate isPropagated) {
        this.shard = shard;
        this.isPropagated = isPropagated;
    }

    /** Notes that a client waits for the change at {@code offset}. */
    void awaitOffset(long offset) {
        awaitedOffset = offset;
    }

    /** Runs {@code respond} once every broker has applied all client changes so far. */
    void whenPropagated(Runnable respond) {
        if (delayed.size() >= MAX_DELAYED || isPropagated.test(awaitedOffset)) {
            respond.run();
            return;
        }
        long offset = awaitedOffset;
        delayed.add(new DelayedResponse(offset, respond));
        shard.schedule(() -> release(o -> o <= offset), TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS));
    }

    /** Called when a broker has reported its offset, or when this controller is no longer active. */
    void checkAndRelease() {
        release(isPropagated);
    }

    private void release(LongPredicate due) {
        while (!delayed.isEmpty() && due.test(delayed.element().offset())) {
            delayed.remove().respond().run();
        }
    }
}
