package io.odradek.log.partition;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeSet;

/** The offsets of a partition's transactions that are open, or whose markers may not be committed yet. Confined to its log. */
final class UndecidedTransactions {
    private static final int ENDED_MAX = 32;

    /** A transaction from its first record to its marker. */
    private record Ended(long first, long marker) {}

    private final TreeSet<Long> open = new TreeSet<>();

    /** In the order of the markers. */
    private final Deque<Ended> ended = new ArrayDeque<>(1);

    void begin(long first) {
        open.add(first);
    }

    /**
     * If too many have ended, it joins the newest, which holds back the last stable offset for one more replication delay. Joining the oldest
     * would hold it back for as long as the load lasts.
     */
    void end(long first, long marker) {
        open.remove(first);
        long from = ended.size() < ENDED_MAX ? first : Math.min(first, ended.removeLast().first);
        ended.add(new Ended(from, marker));
    }

    /** Forgets the open transactions that begin at or after {@code offset}. */
    void removeOpenFrom(long offset) {
        open.tailSet(offset).clear();
    }

    /** Forgets the transactions whose markers are below {@code highWatermark}. */
    void committed(long highWatermark) {
        while (!ended.isEmpty() && ended.getFirst().marker < highWatermark) {
            ended.removeFirst();
        }
    }

    /** The first offset of the oldest open transaction, or -1. */
    long firstOpenOffset() {
        return open.isEmpty() ? -1 : open.first();
    }

    /** The first offset of any of them; {@code Long.MAX_VALUE} if there is none. */
    long firstOffset() {
        long first = open.isEmpty() ? Long.MAX_VALUE : open.first();
        for (Ended transaction : ended) {
            first = Math.min(first, transaction.first);
        }
        return first;
    }

    boolean isEmpty() {
        return open.isEmpty() && ended.isEmpty();
    }
}
