package io.odradek.log.partition;

import java.util.Arrays;
import java.util.List;

/**
 * A sorted set of non-negative offsets in an array. A log usually has none or one, for which a {@code TreeSet} takes up
 * to 160 bytes. Not thread-safe.
 */
final class SortedOffsets {
    private static final long[] NONE = new long[0];

    private long[] offsets = NONE;
    private int size;

    void add(long offset) {
        int at = countBelow(offset);
        if (at < size && offsets[at] == offset) {
            return;
        }
        if (size == offsets.length) {
            offsets = Arrays.copyOf(offsets, Math.max(1, 2 * size));
        }
        System.arraycopy(offsets, at, offsets, at + 1, size - at);
        offsets[at] = offset;
        size++;
    }

    /** Returns whether it was present. */
    boolean remove(long offset) {
        boolean present = contains(offset);
        if (present) {
            int at = countBelow(offset);
            System.arraycopy(offsets, at + 1, offsets, at, --size - at);
        }
        return present;
    }

    boolean contains(long offset) {
        return Arrays.binarySearch(offsets, 0, size, offset) >= 0;
    }

    /** The highest offset, or -1. */
    long last() {
        return size == 0 ? -1 : offsets[size - 1];
    }

    /** The highest offset that is at most {@code offset}, or -1. */
    long floor(long offset) {
        int below = countBelow(offset);
        return contains(offset) ? offset : below == 0 ? -1 : offsets[below - 1];
    }

    /** A copy of the offsets from {@code from} up to, but without, {@code to}. */
    List<Long> between(long from, long to) {
        int first = countBelow(from);
        return Arrays.stream(offsets, first, Math.max(first, countBelow(to)))
                .boxed()
                .toList();
    }

    private int countBelow(long offset) {
        int found = Arrays.binarySearch(offsets, 0, size, offset);
        return found >= 0 ? found : -found - 1;
    }
}
