package io.odradek.broker.api;

import io.odradek.log.partition.TimestampedOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the result of ListOffsets version 0: the base offsets, newest first, of the segments whose records all
 * precede a timestamp. Pure.
 */
final class LegacyOffsetLookup {
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;

    private LegacyOffsetLookup() {}

    /**
     * @param timestamp in ms, or -1 (latest) or -2 (earliest)
     * @param count the maximum number of offsets
     * @param segments base offsets with each segment's largest timestamp, oldest first
     * @param logEnd the log end offset
     * @param limit the high watermark, or the log end offset for a follower
     */
    static List<Long> before(long timestamp, int count, List<TimestampedOffset> segments, long logEnd, long limit) {
        List<Long> offsets = new ArrayList<>();
        int last = timestamp == EARLIEST ? 0 : segments.size() - 1;
        if (timestamp == LATEST) {
            add(offsets, logEnd, limit);
        } else if (timestamp >= 0) {
            while (last >= 0 && !isBefore(segments.get(last), last, timestamp)) {
                last--;
            }
        }
        for (int i = last; i >= 0 && offsets.size() < count; i--) {
            add(offsets, segments.get(i).offset(), limit);
        }
        return offsets.subList(0, Math.min(offsets.size(), Math.max(0, count)));
    }

    /** Offsets above the limit are reported as the limit, without duplicates. */
    private static void add(List<Long> offsets, long offset, long limit) {
        long visible = Math.min(offset, limit);
        if (offsets.isEmpty() || offsets.getLast() != visible) {
            offsets.add(visible);
        }
    }

    /**
     * Records from clients before 0.10 have no timestamp. Err towards an earlier offset: of such segments, only the
     * oldest counts as preceding the timestamp.
     */
    private static boolean isBefore(TimestampedOffset segment, int index, long timestamp) {
        return segment.timestamp() >= 0 ? segment.timestamp() <= timestamp : index == 0;
    }
}
