package io.odradek.it.history;

import java.util.Arrays;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The sends of one producer to one partition, numbered from 0 in send order. A send's outcome is unknown until a
 * response is recorded. Thread-safe: every method is synchronized, because both the producer's caller and its I/O
 * thread write here.
 */
public final class WriterHistory {
    private static final long UNKNOWN = -1;
    private static final long REJECTED = -2;
    private static final long WITHOUT_OFFSET = -3;
    private static final int INITIAL = 1 << 8;

    private final int id;
    private final String producer;
    private final Partition partition;
    private long[] startTimes = new long[INITIAL];
    private long[] responseTimes = new long[INITIAL];
    private long[] outcomes = new long[INITIAL];
    private int[] transaction = new int[INITIAL];
    private final NavigableSet<Long> expiryTimes = new TreeSet<>();
    private int count;

    public WriterHistory(int id, String producer, Partition partition) {
        this.id = id;
        this.producer = producer;
        this.partition = partition;
    }

    public int id() {
        return id;
    }

    public String producer() {
        return producer;
    }

    public Partition partition() {
        return partition;
    }

    /** Records the start of a send and returns its sequence number. */
    public int begin(long nowNanos) {
        return begin(nowNanos, Transaction.NONE);
    }

    public synchronized int begin(long nowNanos, int inTransaction) {
        if (count == outcomes.length) {
            startTimes = Arrays.copyOf(startTimes, count * 2);
            responseTimes = Arrays.copyOf(responseTimes, count * 2);
            outcomes = Arrays.copyOf(outcomes, count * 2);
            transaction = Arrays.copyOf(transaction, count * 2);
        }
        startTimes[count] = nowNanos;
        outcomes[count] = UNKNOWN;
        transaction[count] = inTransaction;
        return count++;
    }

    /** Records an acknowledgement. A negative offset means that the response had no offset. */
    public synchronized void acknowledged(int sequence, long offset, long nowNanos) {
        outcomes[sequence] = offset < 0 ? WITHOUT_OFFSET : offset;
        responseTimes[sequence] = nowNanos;
    }

    /** Records that the record definitely never reached the log. */
    public synchronized void rejected(int sequence, long nowNanos) {
        outcomes[sequence] = REJECTED;
        responseTimes[sequence] = nowNanos;
    }

    /** Records that the producer stopped retrying; the outcome stays unknown. */
    public synchronized void expired(int sequence, long nowNanos) {
        responseTimes[sequence] = nowNanos;
        expiryTimes.add(nowNanos);
    }

    /** Whether the producer gave up on any record of this partition while this one was in flight. */
    synchronized boolean expiredWhileInFlight(int sequence) {
        Long next = expiryTimes.ceiling(startTimes[sequence]);
        return next != null && (responseTimes[sequence] == 0 || next <= responseTimes[sequence]);
    }

    public synchronized int count() {
        return count;
    }

    public synchronized boolean isAcknowledged(int sequence) {
        return outcomes[sequence] >= 0 || outcomes[sequence] == WITHOUT_OFFSET;
    }

    public synchronized boolean isRejected(int sequence) {
        return outcomes[sequence] == REJECTED;
    }

    /** The acknowledged offset, or -1 if there is none. */
    public synchronized long offset(int sequence) {
        return Math.max(-1, outcomes[sequence]);
    }

    public synchronized long startNanos(int sequence) {
        return startTimes[sequence];
    }

    /** When the response arrived or the producer gave up; 0 if neither happened. */
    public synchronized long responseNanos(int sequence) {
        return responseTimes[sequence];
    }

    public synchronized int transaction(int sequence) {
        return transaction[sequence];
    }

    public synchronized int acknowledged() {
        int n = 0;
        for (int i = 0; i < count; i++) {
            n += isAcknowledged(i) ? 1 : 0;
        }
        return n;
    }

    public synchronized int rejected() {
        int n = 0;
        for (int i = 0; i < count; i++) {
            n += isRejected(i) ? 1 : 0;
        }
        return n;
    }
}
