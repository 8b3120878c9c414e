package io.odradek.log.io;

import org.jspecify.annotations.Nullable;

/**
 * The range of a file that a reader has found in the page cache. One {@code mincore} call costs as much as checking
 * about 500 more pages, so it checks ahead, and further the longer the reader continues sequentially. Not thread-safe.
 */
final class CachedRange {
    private static final int AHEAD_BYTES_MIN = 2 << 20;
    private static final int AHEAD_BYTES_MAX = 16 << 20;

    private @Nullable SharedFile file;
    private long from;
    private long to;

    boolean isIn(SharedFile other) {
        return other.equals(file);
    }

    void clear() {
        file = null;
    }

    /** Whether the page cache has these bytes. */
    boolean isCached(SharedFile other, long position, int bytes) {
        boolean sequential = isIn(other) && position >= from;
        if (sequential && position + bytes <= to) {
            return true;
        }
        int ahead = sequential ? Math.clamp(2 * (to - from), AHEAD_BYTES_MIN, AHEAD_BYTES_MAX) : AHEAD_BYTES_MIN;
        // A fetch reads its end before its middle, so extend the range from its previous end.
        long start = sequential && position - to < ahead / 2 ? Math.min(position, to) : position;
        long length = Math.max(ahead, position + bytes - start);
        if (other.isCached(start, (int) Math.min(length, Integer.MAX_VALUE))) {
            from = sequential && start <= to ? from : start;
            to = start + length;
            file = other;
            return true;
        }
        clear();
        return other.isCached(position, bytes);
    }
}
