package io.odradek.broker.net;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The memory for the answer that a link to another broker reads. Confined to the link's loop. */
final class PeerResponseAdmission {
    private final MemoryBudget budget;
    private final Executor loop;
    private final Runnable resumeReading;
    private @Nullable Runnable waiter;
    private int charged;

    /**
     * @param resumeReading called on {@code loop} once there is memory that had to be waited for
     */
    PeerResponseAdmission(MemoryBudget budget, Executor loop, Runnable resumeReading) {
        this.budget = budget;
        this.loop = loop;
        this.resumeReading = resumeReading;
    }

    /** Whether an answer of so many bytes may be read, or the rest of it. */
    boolean tryAdmit(int bytes) {
        if (bytes <= RequestMemory.SMALL || charged > 0) {
            return true;
        }
        if (waiter != null) {
            return false;
        }
        Runnable queued = new Runnable() {
            @Override
            public void run() {
                loop.execute(() -> admitted(this, bytes));
            }
        };
        waiter = queued;
        if (budget.reserve(bytes, queued)) {
            waiter = null;
            charged = bytes;
        }
        return charged > 0;
    }

    @SuppressWarnings("ReferenceEquality") // Asks for this very turn.
    private void admitted(Runnable queued, int bytes) {
        if (waiter != queued) {
            // The link was closed meanwhile.
            budget.release(bytes);
            return;
        }
        waiter = null;
        charged = bytes;
        resumeReading.run();
    }

    /** The answer was taken. */
    void release() {
        if (charged > 0) {
            budget.release(charged);
            charged = 0;
        }
    }

    void close() {
        Runnable queued = waiter;
        if (queued != null) {
            waiter = null;
            var _ = budget.cancel(queued);
        }
        release();
    }
}
