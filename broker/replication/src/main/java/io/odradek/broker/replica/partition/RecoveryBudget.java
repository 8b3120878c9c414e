package io.odradek.broker.replica.partition;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the bytes that this broker would have to verify after a crash ({@code log.recovery.max.bytes}). Each log's
 * first bytes do not count, because reading them costs less than the fsyncs that would avoid it. Thread-safe: the
 * {@link RecoveryMarkScheduler}s of all event loops share it.
 */
public final class RecoveryBudget {
    private static final long MAX_ALLOWANCE_BYTES = 512 << 10;
    private static final int ALLOWANCE_DIVISOR = 512;

    /** Every mark contains the producer state, so a log with many producers is marked less often. */
    private static final int ALLOWANCE_BYTES_PER_PRODUCER = 256;

    private final long maxBytes;
    private final long allowanceBytes;
    private final int eventLoops;
    private final AtomicLong usedBytes = new AtomicLong();

    public RecoveryBudget(long maxBytes, int eventLoops) {
        this.maxBytes = maxBytes;
        this.allowanceBytes = Math.min(MAX_ALLOWANCE_BYTES, maxBytes / ALLOWANCE_DIVISOR);
        this.eventLoops = eventLoops;
    }

    /** The part of a log's unverified bytes that counts, rounded up so that it changes with few appends. */
    long charge(long unverifiedBytes, int producers) {
        long excess = unverifiedBytes - allowanceBytes - (long) producers * ALLOWANCE_BYTES_PER_PRODUCER;
        long step = Math.max(1, allowanceBytes / 8);
        return excess <= 0 ? 0 : Math.ceilDiv(excess, step) * step;
    }

    void add(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** Whether appends to the logs that count must wait. */
    boolean isExhausted() {
        return usedBytes.get() >= maxBytes;
    }

    /**
     * Whether an event loop should mark another log. Marking starts at half the budget, which leaves the other half
     * for the appends meanwhile.
     *
     * @param unmarkedBytes the loop's charges, without those of the logs that it is marking
     */
    boolean needsMark(long unmarkedBytes) {
        long used = usedBytes.get();
        return unmarkedBytes > 0
                && (used >= maxBytes || (used >= maxBytes / 2 && unmarkedBytes >= maxBytes / 2 / eventLoops));
    }
}
