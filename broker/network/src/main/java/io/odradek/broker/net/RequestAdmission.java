package io.odradek.broker.net;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reserves memory for the next request of a connection. Confined to the connection's event loop.
 *
 * <p>Once memory is reserved, the request is read to its end, whatever else the connection is waiting for, so that no
 * connection holds memory while it waits for others. If its client falls silent while others wait, it gives up the reservation until more
 * arrives. What has arrived is charged to {@link ConnectionMemory} meanwhile.
 */
final class RequestAdmission {
    /** The time limit for receiving a request whose memory others may be waiting for. */
    private static final long ARRIVAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** How long a silent client may keep others waiting. */
    static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** An entry in a budget's wait queue. */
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

    /** The next request reserves memory once it is complete, or this many of its bytes have arrived. */
    private int bytesToReserve = RequestMemory.MIN_BYTES_TO_RESERVE;

    RequestAdmission(ClientConnection connection, SocketServerContext port) {
        this.connection = connection;
        this.memory = port.memory();
        this.metrics = port.metrics();
    }

    /** Whether memory is reserved for a request that has not fully arrived. */
    boolean isReserved() {
        return charged != null;
    }

    boolean isWaiting() {
        return waiter != null;
    }

    /**
     * Reserves memory for the next request. If it has to wait, the connection is resumed later.
     *
     * @param arrived the bytes of the request received so far
     * @return whether the request may be read now
     * @throws BadFrameException if the request can never fit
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
        if (!complete && arrived < bytesToReserve) {
            // A client that has sent little more than the size prefix reserves nothing, so it cannot block others.
            return true;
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
        sinceNanos = System.nanoTime();
    }

    private void admitted(Waiter queued) {
        if (waiter != queued) {
            // The connection was closed in the meantime.
            queued.budget.release(queued.bytes);
            return;
        }
        waiter = null;
        onReserved(queued.budget, queued.bytes);
        connection.resumeReading();
    }

    /**
     * Transfers the reservation of a complete request to the caller, who must release it. Returns null if nothing was
     * reserved.
     */
    @Nullable
    MemoryBudget transfer() {
        MemoryBudget budget = charged;
        charged = null;
        bytesToReserve = RequestMemory.MIN_BYTES_TO_RESERVE;
        return budget;
    }

    /** Whether the request has held memory that others may need for too long without arriving. */
    boolean isOverdue(long nowNanos) {
        return charged != null && memory.hasArrivalTimeout(charged) && nowNanos - sinceNanos >= ARRIVAL_TIMEOUT_NANOS;
    }

    /** The client has sent {@code arrived} bytes of its request, and then nothing for {@link #SILENCE_NANOS}. */
    void onSilence(int arrived) {
        if (charged != null && charged.hasWaiters()) {
            charged.release(bytes);
            charged = null;
            bytesToReserve = arrived + 1;
        }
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
