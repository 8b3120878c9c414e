package io.odradek.broker.metadata;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.log.shard.Shard;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Holds callbacks until this broker's metadata has reached a given offset. Confined to the control event loop. */
public final class MetadataOffsetWaiters implements MetadataListener {
    private static final int MAX_WAITERS = 10_000;

    private final Shard shard;
    private final MetadataView view;
    private final PriorityQueue<Waiter> waiters = new PriorityQueue<>(Comparator.comparingLong((Waiter w) -> w.offset));

    /** One waiting callback; its timer is set right after it is added. */
    private static final class Waiter {
        final long offset;
        final Runnable callback;
        Shard.@Nullable Timer timer;

        Waiter(long offset, Runnable callback) {
            this.offset = offset;
            this.callback = callback;
        }

        void complete() {
            if (timer != null) {
                timer.cancel();
            }
            callback.run();
        }
    }

    public MetadataOffsetWaiters(Shard shard, MetadataView view) {
        this.shard = shard;
        this.view = view;
        view.addListener(this);
    }

    /**
     * Runs {@code callback} on the control event loop once the image has reached {@code offset}, after
     * {@code timeoutMs}, or immediately if too many callbacks are waiting. May be called from any thread.
     */
    public void awaitOffset(long offset, long timeoutMs, Runnable callback) {
        shard.execute(() -> add(offset, timeoutMs, callback));
    }

    private void add(long offset, long timeoutMs, Runnable callback) {
        if (view.current().offset() >= offset || waiters.size() >= MAX_WAITERS) {
            callback.run();
            return;
        }
        Waiter waiter = new Waiter(offset, callback);
        waiters.add(waiter);
        waiter.timer = shard.schedule(
                () -> {
                    if (waiters.remove(waiter)) {
                        callback.run();
                    }
                },
                TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        for (Waiter first = waiters.peek(); first != null && first.offset <= image.offset(); first = waiters.peek()) {
            waiters.poll();
            first.complete();
        }
    }
}
