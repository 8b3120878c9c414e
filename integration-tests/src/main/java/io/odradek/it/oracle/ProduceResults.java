package io.odradek.it.oracle;

import java.util.Arrays;

/**
 * Every response that a producer got for one partition, by the record's sequence number. Written only by the producer's
 * I/O thread, and read after that thread has exited.
 */
public final class ProduceResults {
    private static final long UNKNOWN = -1;
    private static final long REJECTED = -2;
    private static final int INITIAL = 1 << 12;

    /** Acknowledged without an offset. */
    private static final long NO_OFFSET = -3;

    private long[] offsets = new long[INITIAL];
    private long[] ackNanos = new long[INITIAL];
    private int sent;
    private int acks;
    private int rejected;

    ProduceResults() {
        Arrays.fill(offsets, UNKNOWN);
    }

    void sent(int number) {
        sent = Math.max(sent, number + 1);
    }

    void acknowledged(int number, long offset, long nowNanos) {
        setOutcome(number, offset < 0 ? NO_OFFSET : offset);
        if (acks == ackNanos.length) {
            ackNanos = Arrays.copyOf(ackNanos, acks * 2);
        }
        ackNanos[acks++] = nowNanos;
    }

    void rejected(int number) {
        setOutcome(number, REJECTED);
        rejected++;
    }

    private void setOutcome(int number, long outcome) {
        if (number >= offsets.length) {
            int old = offsets.length;
            offsets = Arrays.copyOf(offsets, Math.max(number + 1, old * 2));
            Arrays.fill(offsets, old, offsets.length, UNKNOWN);
        }
        offsets[number] = outcome;
    }

    public int sent() {
        return sent;
    }

    public int acknowledged() {
        return acks;
    }

    public int rejected() {
        return rejected;
    }

    /** The number of records with an unknown outcome. Each may be in the log, at most once. */
    public int unknown() {
        return sent - acks - rejected;
    }

    boolean isAcknowledged(int number) {
        return number < offsets.length && (offsets[number] >= 0 || offsets[number] == NO_OFFSET);
    }

    boolean isRejected(int number) {
        return number < offsets.length && offsets[number] == REJECTED;
    }

    long offset(int number) {
        return offsets[number];
    }

    /** The longest period without an acknowledgement that overlaps the window. Past the window's end it counts in full. */
    public long longestGapNanos(long fromNanos, long toNanos) {
        long longest = 0;
        long previous = acks == 0 ? fromNanos : Math.min(fromNanos, ackNanos[0]);
        for (int i = 0; i < acks; i++) {
            long at = ackNanos[i];
            if (at > fromNanos && previous < toNanos) {
                longest = Math.max(longest, at - previous);
            }
            previous = at;
        }
        return Math.max(longest, toNanos - previous);
    }
}
