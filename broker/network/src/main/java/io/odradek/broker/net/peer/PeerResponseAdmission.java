package io.odradek.broker.net.peer;

import io.odradek.broker.net.MemoryBudget;
import io.odradek.broker.net.RequestMemory;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Reserves memory for the next response on a connection to another broker, and holds it back while other event loops
 * still work on too many earlier ones. Confined to the connection's event loop.
 */
final class PeerResponseAdmission {
    /** Small responses are not charged to the budget, so their number is limited. */
    static final int MAX_RETAINED = 8;

    private final MemoryBudget budget;
    private final Executor loop;
    private final Runnable resumeReading;
    private final AtomicInteger retained = new AtomicInteger();
    private @Nullable Runnable waiter;
    private @Nullable Reservation current;

    /** The memory of one response. Thread-safe. */
    private final class Reservation {
        private final int charged;
        private final AtomicInteger holders = new AtomicInteger(1);
        private volatile boolean isRetained;

        Reservation(int charged) {
            this.charged = charged;
        }

        void release() {
            if (holders.decrementAndGet() > 0) {
                return;
            }
            if (charged > 0) {
                budget.release(charged);
            }
            if (isRetained && retained.getAndDecrement() == MAX_RETAINED) {
                try {
                    loop.execute(resumeReading);
                } catch (RejectedExecutionException _) {
                    // The node is shutting down.
                }
            }
        }
    }

    /**
     * @param resumeReading called on {@code loop} when memory becomes available after a wait
     */
    PeerResponseAdmission(MemoryBudget budget, Executor loop, Runnable resumeReading) {
        this.budget = budget;
        this.loop = loop;
        this.resumeReading = resumeReading;
    }

    /** Whether a response of this size, or the rest of it, may be read now. */
    boolean tryAdmit(int bytes) {
        if (current != null) {
            return true;
        }
        if (waiter != null || retained.get() >= MAX_RETAINED) {
            return false;
        }
        if (bytes <= RequestMemory.SMALL) {
            return true;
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
            current = new Reservation(bytes);
        }
        return current != null;
    }

    @SuppressWarnings("ReferenceEquality") // Compares the waiters by identity.
    private void admitted(Runnable queued, int bytes) {
        if (waiter != queued) {
            // The connection was closed in the meantime.
            budget.release(bytes);
            return;
        }
        waiter = null;
        current = new Reservation(bytes);
        resumeReading.run();
    }

    /** Keeps the memory of the response that is being processed until the result is run, on any thread. */
    Runnable retain() {
        Reservation reservation = current == null ? new Reservation(0) : current;
        current = reservation;
        if (!reservation.isRetained) {
            reservation.isRetained = true;
            retained.incrementAndGet();
        }
        reservation.holders.incrementAndGet();
        return reservation::release;
    }

    /** Releases the memory after the response has been processed. */
    void release() {
        @Nullable Reservation processed = current;
        if (processed != null) {
            current = null;
            processed.release();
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
