package io.odradek.it.disk;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The writes and truncations of a file since its last fsync. Thread-safe: every method is synchronized. */
final class UnsyncedChanges {
    private static final long NOT_TRUNCATED = Long.MAX_VALUE;

    /** Maps the start of each written range to its end. No two ranges touch. */
    private final NavigableMap<Long, Long> written = new TreeMap<>();

    private long truncatedTo = NOT_TRUNCATED;

    /**
     * The changes in the order in which they must be replayed.
     *
     * @param truncate the size to truncate to first
     * @param written the byte ranges to copy afterwards
     */
    record Changes(long truncate, NavigableMap<Long, Long> written) {
        boolean isEmpty() {
            return truncate == NOT_TRUNCATED && written.isEmpty();
        }

        boolean isTruncated() {
            return truncate != NOT_TRUNCATED;
        }
    }

    synchronized void wrote(long from, long to) {
        long begin = from;
        long end = to;
        for (var other = written.floorEntry(end);
                other != null && other.getValue() >= begin;
                other = written.floorEntry(end)) {
            begin = Math.min(begin, other.getKey());
            end = Math.max(end, other.getValue());
            written.remove(other.getKey());
        }
        if (begin < end) {
            written.put(begin, end);
        }
    }

    synchronized void truncate(long size) {
        truncatedTo = Math.min(truncatedTo, size);
        written.tailMap(size, true).clear();
        Map.Entry<Long, Long> across = written.floorEntry(size);
        if (across != null && across.getValue() > size) {
            written.put(across.getKey(), size);
        }
    }

    /** Returns and clears all changes. The caller must make them durable. */
    synchronized Changes take() {
        var taken = new Changes(truncatedTo, new TreeMap<>(written));
        truncatedTo = NOT_TRUNCATED;
        written.clear();
        return taken;
    }
}
