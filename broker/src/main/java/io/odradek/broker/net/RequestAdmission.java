package io.odradek.broker.net;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The memory for the request that a connection reads next. Confined to the connection's loop.
 *
 * <p>Once it is there, the request is read to its end whatever else the connection waits for:
 * nobody holds memory and waits for others.
 */
final class RequestAdmission {
    /** So long may a request take to arrive that replicas may have to wait for. */
    private static final long ARRIVAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A place in the line of a budget. */
    private final class Waiter implements Runnable {
        final MemoryBudget budget;
        final int bytes;

        Waiter(MemoryBudget budget, int bytes) {
            this.budget = budget;
            this.bytes = bytes;
        }

        @Override
        public void run() {
            connection.onLoopLater(() -> admitted(this));
        }
    }

    private final ClientConnection connection;
    private final RequestMemory memory;
    private final NetworkMetrics metrics;
    private @Nullable Waiter waiter;
    private @Nullable MemoryBudget charged;
    private int bytes;
    private long sinceNanos;

    RequestAdmission(ClientConnection connection, SocketServerContext port) {
        this.connection = connection;
        this.memory = port.memory();
        this.metrics = port.metrics();
    }

    /** Whether a request's memory is there while not all of the request is. */
    boolean isReserved() {
        return charged != null;
    }

    boolean isWaiting() {
        return waiter != null;
    }

    /**
     * Asks for the next request's memory; the connection is told when it has to wait for it.
     *
     * @param arrived what is there of it
     * @return whether the request may be read
     * @throws BadFrameException when it can never be
     */
    boolean tryAdmit(int apiKey, int length, int arrived) {
        boolean complete = arrived >= length;
        MemoryBudget budget = memory.of(apiKey, length, complete);
        if (budget == null) {
            return true;
        }
        String rejection = memory.rejectionReason(length);
        if (!rejection.isEmpty()) {
            throw new BadFrameException(rejection);
        }
        if (!complete && arrived < RequestMemory.MIN_BYTES_TO_RESERVE) {
            return true; // Whoever only announces a request keeps nobody waiting.
        }
        if (budget.tryReserve(length)) {
            onReserved(budget, length);
            return true;
        }
        metrics.waitedForMemory();
        Waiter queued = new Waiter(budget, length);
        waiter = queued;
        if (budget.reserve(length, queued)) {
            waiter = null;
            onReserved(budget, length);
            return true;
        }
        return false;
    }

    private void onReserved(MemoryBudget budget, int length) {
        charged = budget;
        bytes = length;
        sinceNanos = memory.hasArrivalTimeout(budget) ? System.nanoTime() : 0;
    }

    private void admitted(Waiter queued) {
        if (waiter != queued) {
            // The connection was closed meanwhile.
            queued.budget.release(queued.bytes);
            return;
        }
        waiter = null;
        onReserved(queued.budget, queued.bytes);
        connection.resumeReading();
    }

    /** The request is whole: whoever takes it over gives its memory back. Null if it has none. */
    @Nullable
    MemoryBudget transfer() {
        MemoryBudget budget = charged;
        charged = null;
        return budget;
    }

    /** Whether others may have waited long enough for the request to arrive. */
    boolean isOverdue(long nowNanos) {
        return charged != null && memory.hasArrivalTimeout(charged) && nowNanos - sinceNanos >= ARRIVAL_TIMEOUT_NANOS;
    }

    void close() {
        if (waiter != null) {
            Waiter queued = waiter;
            waiter = null;
            queued.budget.cancel(queued);
        }
        if (charged != null) {
            charged.release(bytes);
            charged = null;
        }
    }
}
