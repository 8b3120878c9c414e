package io.odradek.broker.net;

import io.netty.util.internal.PlatformDependent;
import io.odradek.wire.api.ApiKey;
import org.jspecify.annotations.Nullable;

/**
 * Which budget a request is charged to before it is read. Thread-safe.
 *
 * <p>What may wait here, and what may not, keeps the cluster moving:
 *
 * <ul>
 *   <li><b>Produce</b> is charged to {@code queued.max.request.bytes} until its records are in the
 *       log. It needs nobody for that: no replica, no other client. That its answer is long in
 *       coming costs nothing here. One half is for requests that have arrived, and so for most: they
 *       never wait for somebody who sends slowly, or stops.
 *   <li><b>Everything else</b> is charged until it is understood, which is before it is handled:
 *       nothing that waits for an answer (a fetch for news, a member for its group) holds any of
 *       it. What replicas and administrators send is of this kind, and so never queues behind
 *       records.
 *   <li>Up to {@link #SMALL} bytes such a request is not charged at all: what a connection reads at
 *       once has room for it. Larger ones have a budget of their own, and half a minute to arrive.
 * </ul>
 */
final class RequestMemory {
    static final int SMALL = 256 << 10;

    /** Who has sent no more of a request has only announced it. */
    static final int MIN_BYTES_TO_RESERVE = 1 << 10;

    private final MemoryBudget records;
    private final MemoryBudget arriving;
    private final MemoryBudget others;
    private final long directBytes;

    /**
     * @param recordBytes {@code queued.max.request.bytes}
     * @param directBytes memory outside the heap, where requests are gathered
     */
    RequestMemory(long recordBytes, long directBytes) {
        this.records = new MemoryBudget(recordBytes - recordBytes / 2);
        this.arriving = new MemoryBudget(recordBytes / 2);
        this.others = new MemoryBudget(directBytes / 8);
        this.directBytes = directBytes;
    }

    /** The memory outside the heap that this process may use. */
    static long directBytes() {
        long max = PlatformDependent.maxDirectMemory();
        return max > 0 ? max : Runtime.getRuntime().maxMemory();
    }

    /**
     * Null where a request need not be charged.
     *
     * @param complete whether all of it is there
     */
    @Nullable
    MemoryBudget of(int apiKey, int bytes, boolean complete) {
        if (apiKey == ApiKey.PRODUCE.id()) {
            return complete ? records : arriving;
        }
        return bytes <= SMALL ? null : others;
    }

    /** Whether a request that holds some of it must be there soon: it may keep replicas waiting. */
    boolean hasArrivalTimeout(MemoryBudget budget) {
        return budget == others;
    }

    /** Why a request of so many bytes can never be held, to end a sentence; empty if it can. */
    String rejectionReason(int bytes) {
        if (bytes <= directBytes / 2) {
            return "";
        }
        return "its next request has %d bytes, and of the %d bytes of memory outside the heap one request may take half: raise -Xmx in KAFKA_HEAP_OPTS (or -XX:MaxDirectMemorySize in KAFKA_OPTS), or have the client send less at once"
                .formatted(bytes, directBytes);
    }

    /** Bytes that are charged. */
    long used() {
        return records.used() + arriving.used() + others.used();
    }
}
