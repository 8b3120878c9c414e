package io.odradek.broker.fetch;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the consumers' fetch sessions on all event loops together. A consumer without a session sends full fetch requests. Thread-safe;
 * concurrent requests may each add their partitions.
 */
public final class FetchSessionLimits {
    /** A partition of a session takes about 512 bytes, and all may take an eighth of the heap. */
    private static final int HEAP_BYTES_PER_PARTITION = 8 * 512;

    private final int sessionsMax;
    private final long partitionsMax;
    private final AtomicInteger sessions = new AtomicInteger();
    private final AtomicLong partitions = new AtomicLong();
    private final SessionlessFetches sessionless;

    /** @param sessionsMax {@code max.incremental.fetch.session.cache.slots} */
    public FetchSessionLimits(int sessionsMax, long heapBytes) {
        this.sessionsMax = sessionsMax;
        this.partitionsMax = heapBytes / HEAP_BYTES_PER_PARTITION;
        this.sessionless = new SessionlessFetches(partitionsMax);
    }

    SessionlessFetches sessionless() {
        return sessionless;
    }

    boolean tryTakeSlot() {
        return sessions.getAndUpdate(taken -> taken < sessionsMax ? taken + 1 : taken) < sessionsMax;
    }

    void releaseSlot() {
        sessions.decrementAndGet();
    }

    boolean hasRoomFor(int morePartitions) {
        return morePartitions == 0 || partitions.get() + morePartitions <= partitionsMax;
    }

    void countPartitions(int change) {
        partitions.addAndGet(change);
    }
}
