package io.odradek.log.segment;

import java.util.Arrays;

/**
 * Caches the positions of the last few batches, so that reads at the log end and the high watermark need no index
 * lookup or scan. Not thread-safe.
 */
final class RecentBatches {
    private static final int SIZE = 16;

    private final long[] offsets = new long[SIZE];
    private final int[] positions = new int[SIZE];
    private int next;

    RecentBatches() {
        Arrays.fill(offsets, -1);
    }

    void add(long baseOffset, int position) {
        offsets[next] = baseOffset;
        positions[next] = position;
        next = (next + 1) % SIZE;
    }

    /** The start of the batch whose base offset this is, or -1. */
    int positionOf(long baseOffset) {
        for (int i = 0; i < offsets.length; i++) {
            if (offsets[i] == baseOffset) {
                return positions[i];
            }
        }
        return -1;
    }

    /** The base offset of the batch that starts there, or -1. */
    long offsetAt(int position) {
        for (int i = 0; i < offsets.length; i++) {
            if (positions[i] == position && offsets[i] >= 0) {
                return offsets[i];
            }
        }
        return -1;
    }
}
