package io.odradek.broker.net;

import io.netty.util.internal.PlatformDependent;
import io.odradek.wire.api.ApiKey;
import org.jspecify.annotations.Nullable;

/**
 * Selects the memory budget that a request is charged to before it is read. Thread-safe.
 *
 * <p>The budgets are divided so that backpressure cannot deadlock the cluster:
 *
 * <ul>
 *   <li><b>Produce</b> is charged to {@code queued.max.request.bytes} until its records are in the log, which
 *       depends on no replica or other client. A delayed response holds no memory here. Half of the budget is for
 *       requests that have fully arrived, as most have, so that they never wait for a slow or stalled sender.
 *   <li><b>All other requests</b> are charged only until they are parsed, which is before they are handled. So a
 *       delayed request (a fetch waiting for data, a member waiting for its group) holds no memory. Requests from
 *       replicas and administrators are of this kind, and so never queue behind produced records.
 *   <li>Such a request of up to {@link #SMALL} bytes is not charged at all, because it fits into one read of the
 *       connection. Larger ones have their own budget and must arrive within 30 s.
 * </ul>
 */
public final class RequestMemory {
    public static final int SMALL = 256 << 10;

    /** An incomplete request reserves no memory until this many bytes have arrived. */
    static final int MIN_BYTES_TO_RESERVE = 1 << 10;

    private final MemoryBudget records;
    private final MemoryBudget arriving;
    private final MemoryBudget others;
    private final long directBytes;

    /**
     * @param recordBytes {@code queued.max.request.bytes}
     * @param directBytes the limit of direct memory, in which requests are accumulated
     */
    RequestMemory(long recordBytes, long directBytes) {
        this.records = new MemoryBudget(recordBytes - recordBytes / 2);
        this.arriving = new MemoryBudget(recordBytes / 2);
        this.others = new MemoryBudget(directBytes / 8);
        this.directBytes = directBytes;
    }

    /** Returns the direct memory limit of this process. */
    public static long directBytes() {
        long max = PlatformDependent.maxDirectMemory();
        return max > 0 ? max : Runtime.getRuntime().maxMemory();
    }

    /**
     * Returns null if the request is not charged.
     *
     * @param complete whether the request has fully arrived
     */
    @Nullable
    MemoryBudget of(int apiKey, int bytes, boolean complete) {
        if (apiKey == ApiKey.PRODUCE.id()) {
            return complete ? records : arriving;
        }
        return bytes <= SMALL ? null : others;
    }

    /** Whether requests charged to this budget must arrive within a time limit, because replicas may be waiting for it, or producers are. */
    boolean hasArrivalTimeout(MemoryBudget budget) {
        return budget == others || budget.hasWaiters();
    }

    /** Returns why a request of this size can never be held in memory, as a phrase for the log; empty if it can. */
    String rejectionReason(int bytes) {
        if (bytes <= directBytes / 2) {
            return "";
        }
        return ("the next request has %d bytes, more than half of the %d bytes of direct memory: raise"
                        + " -Xmx in KAFKA_HEAP_OPTS (or -XX:MaxDirectMemorySize in KAFKA_OPTS), or make the client"
                        + " send smaller requests")
                .formatted(bytes, directBytes);
    }

    /** Returns the bytes currently charged. */
    long used() {
        return records.used() + arriving.used() + others.used();
    }
}
