package io.odradek.controller.runtime;

import io.odradek.log.shard.Shard;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Answers to clients who changed metadata, held back until every broker in service knows of the
 * change: whichever a client asks next, it finds its topic there. Confined to the controller's shard.
 */
final class MetadataPropagationBarrier {
    /** A broker that does not say by then that it knows is not waited for. */
    private static final long TIMEOUT_MS = 1_000;

    private static final int MAX_DELAYED = 10_000;

    private final Shard shard;
    private final LongPredicate isPropagated;

    /** By offset, and so by age. */
    private final ArrayDeque<DelayedResponse> delayed = new ArrayDeque<>();

    private long awaitedOffset = -1;

    private record DelayedResponse(long offset, Runnable respond) {}

    /**
     * @param isPropagated whether every broker in service has replayed metadata up to an offset
     */
    MetadataPropagationBarrier(Shard shard, LongPredicate isPropagated) {
        this.shard = shard;
        this.isPropagated = isPropagated;
    }

    /** A client waits for the change at {@code offset}. */
    void awaitOffset(long offset) {
        awaitedOffset = offset;
    }

    /** Runs {@code respond} once every broker knows what clients have changed so far. */
    void whenPropagated(Runnable respond) {
        if (delayed.size() >= MAX_DELAYED || isPropagated.test(awaitedOffset)) {
            respond.run();
            return;
        }
        long offset = awaitedOffset;
        delayed.add(new DelayedResponse(offset, respond));
        shard.schedule(() -> release(o -> o <= offset), TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS));
    }

    /** Some broker has said how far it has come, or none is waited for any more. */
    void checkAndRelease() {
        release(isPropagated);
    }

    private void release(LongPredicate due) {
        while (!delayed.isEmpty() && due.test(delayed.element().offset())) {
            delayed.remove().respond().run();
        }
    }
}
