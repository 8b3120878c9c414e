package io.odradek.broker.share.rules;

import io.odradek.broker.coordinator.share.OffsetSpan;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * The records of a share partition that are skipped until their delivery time. A new leader must add all of them before
 * delivery is on time again, so an entry is four numbers in arrays instead of an object. Confined to its share
 * partition.
 */
final class DelayedRecords {
    private static final int MIN_CAPACITY = 8;
    private static final long REMOVED = -1;

    // The entries from head to end, in offset order. The entry at head is never a removed one.
    private long[] firsts = new long[0];
    private long[] lasts = new long[0];
    private long[] times = new long[0];
    private int head;
    private int end;

    /** A binary min-heap of the remaining entries, by delivery time. */
    private int[] byTime = new int[0];

    private int size;

    /**
     * @param first higher than every offset added before
     */
    void add(long first, long last, long timeMs) {
        if (end == firsts.length) {
            resize();
        }
        append(first, last, timeMs);
    }

    private void append(long first, long last, long timeMs) {
        firsts[end] = first;
        lasts[end] = last;
        times[end] = timeMs;
        int at = size++;
        while (at > 0 && times[byTime[(at - 1) / 2]] > timeMs) {
            byTime[at] = byTime[(at - 1) / 2];
            at = (at - 1) / 2;
        }
        byTime[at] = end++;
    }

    /** Removes the entries that are due, and passes them to {@code due}. */
    void takeDue(long wallMs, Consumer<OffsetSpan<Boolean>> due) {
        while (size > 0 && nextMs() <= wallMs) {
            int entry = removeEarliest();
            due.accept(new OffsetSpan<>(firsts[entry], lasts[entry], true));
            lasts[entry] = REMOVED;
        }
        while (head < end && lasts[head] == REMOVED) {
            head++;
        }
        if (firsts.length > 4 * (size + MIN_CAPACITY)) {
            resize();
        }
    }

    private int removeEarliest() {
        int earliest = byTime[0];
        int sinking = byTime[--size];
        int at = 0;
        for (int child = 1; child < size; child = 2 * at + 1) {
            if (child + 1 < size && times[byTime[child + 1]] < times[byTime[child]]) {
                child++;
            }
            if (times[sinking] <= times[byTime[child]]) {
                break;
            }
            byTime[at] = byTime[child];
            at = child;
        }
        byTime[at] = sinking;
        return earliest;
    }

    void removeBelow(long offset) {
        if (firstOr(offset) == offset) {
            return;
        }
        while (head < end && lasts[head] < offset) {
            head++;
        }
        if (head < end) {
            firsts[head] = Math.max(firsts[head], offset);
        }
        resize();
    }

    /** Moves the remaining entries to new arrays with 50 % spare capacity. */
    private void resize() {
        long[] oldFirsts = firsts;
        long[] oldLasts = lasts;
        long[] oldTimes = times;
        int from = head;
        int to = end;
        int capacity = size + size / 2 + MIN_CAPACITY;
        firsts = new long[capacity];
        lasts = new long[capacity];
        times = new long[capacity];
        byTime = new int[capacity];
        head = 0;
        end = 0;
        size = 0;
        for (int entry = from; entry < to; entry++) {
            if (oldLasts[entry] != REMOVED) {
                append(oldFirsts[entry], oldLasts[entry], oldTimes[entry]);
            }
        }
    }

    /** The lowest delayed offset, or {@code fallback} if that is lower. */
    long firstOr(long fallback) {
        return head == end ? fallback : Math.min(fallback, firsts[head]);
    }

    /** The lowest delayed offset from {@code offset} on; {@link Long#MAX_VALUE} if there is none. */
    long firstFrom(long offset) {
        int found = Arrays.binarySearch(firsts, head, end, offset);
        for (int entry = found >= 0 ? found : Math.max(head, -found - 2); entry < end; entry++) {
            if (lasts[entry] >= offset) {
                return Math.max(offset, firsts[entry]);
            }
        }
        return Long.MAX_VALUE;
    }

    /** The earliest delivery time; {@link Long#MAX_VALUE} if there is none. */
    long nextMs() {
        return size == 0 ? Long.MAX_VALUE : times[byTime[0]];
    }

    /** The number of entries; adjacent records with the same time count once. */
    int size() {
        return size;
    }
}
