package io.odradek.controller.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The batches that were proposed but are not yet committed, with the callbacks that wait for them. Bounded by Raft's
 * limit on uncommitted entries. Confined to its event loop.
 */
final class PendingBatches {
    private static final int SWEEP_EVERY = 16;

    private final ArrayDeque<Batch> batches = new ArrayDeque<>();

    /**
     * Callbacks for the batch's commit and for the loss of leadership.
     *
     * @param abandoned whether nobody needs them any more
     */
    record Waiter(Runnable onCommit, IntConsumer onLeadershipLost, BooleanSupplier abandoned) {
        static final Waiter NONE = new Waiter(() -> {}, _ -> {}, () -> true);
    }

    /**
     * A proposed batch.
     *
     * @param image the metadata image once the batch is committed
     */
    record Batch(long index, MetadataBatch content, ClusterImage image, List<Waiter> waiters) {}

    void add(long index, MetadataBatch content, ClusterImage image, Waiter waiter) {
        List<Waiter> waiters = new ArrayList<>(1);
        waiters.add(waiter);
        batches.add(new Batch(index, content, image, waiters));
    }

    /** Adds a waiter to the last pending batch; false if there is none. */
    boolean joinLast(Waiter waiter) {
        @Nullable Batch last = batches.peekLast();
        if (last == null) {
            return false;
        }
        // While a commit is stalled, callers give up and ask again.
        if (last.waiters().size() % SWEEP_EVERY == 0) {
            last.waiters().removeIf(earlier -> earlier.abandoned().getAsBoolean());
        }
        last.waiters().add(waiter);
        return true;
    }

    /**
     * Removes and returns the batch at {@code index} if this leader proposed it; null for batches of earlier leaders.
     */
    @Nullable
    Batch committed(long index) {
        @Nullable Batch first = batches.peekFirst();
        if (first == null || first.index() != index) {
            return null;
        }
        return batches.poll();
    }

    void failAll(int leaderId) {
        List<Batch> all = List.copyOf(batches);
        batches.clear();
        all.forEach(b -> b.waiters().forEach(w -> w.onLeadershipLost().accept(leaderId)));
    }
}
