package io.odradek.log.partition;

import io.odradek.log.batch.DeliveryHeader;
import java.io.IOException;
import java.util.function.LongPredicate;

/**
 * Finds how much of a log is to go. Remembers how young the oldest segment is, so that a look at a
 * log of which nothing is due opens no file.
 */
final class RetentionWatch {
    private static final long NONE = -1;

    private long oldestBase = NONE;
    private long oldestEnd = NONE;
    private long oldestYoungestMs;

    /** How many segments, from the oldest, are to go; none that reaches beyond the watermark. */
    int due(
            SegmentList segments,
            Retention retention,
            long highWatermark,
            long nowMs,
            LogConfig config,
            boolean thorough)
            throws IOException {
        int indexIntervalBytes = config.indexIntervalBytes();
        if (retention.isForever()) {
            return 0;
        }
        long rest = retention.maxBytes() < 0 ? 0 : segments.sizeInBytes(indexIntervalBytes);
        int due = 0;
        while (due < segments.count()
                && segments.endOffset(due) <= highWatermark
                && segments.endOffset(due) > segments.baseOffset(due)) {
            if (retention.maxBytes() >= 0) {
                rest -= segments.sizeInBytes(due, indexIntervalBytes);
            }
            if (!retention.isTooMuch(rest) && !isTooOld(segments, due, retention, nowMs, config, thorough)) {
                break;
            }
            due++;
        }
        return due;
    }

    private boolean isTooOld(
            SegmentList segments, int i, Retention retention, long nowMs, LogConfig config, boolean thorough)
            throws IOException {
        if (retention.maxAgeMs() < 0) {
            return false;
        }
        long youngestMs = youngestMs(segments, i, nowMs, config.indexIntervalBytes());
        LongPredicate expiredWith =
                headerMs -> retention.isTooOld(config.delivery().dueMs(youngestMs, headerMs), nowMs);
        if (!expiredWith.test(DeliveryHeader.NONE)) {
            return false;
        }
        // The segment is read only if a header could change the result.
        return expiredWith.test(Long.MAX_VALUE)
                || expiredWith.test(segments.deliveries(i)
                        .latestMs((int) segments.sizeInBytes(i, config.indexIntervalBytes()), thorough));
    }

    /**
     * A segment without any timestamp, as clients before 0.10 leave it, is as young as its file; if
     * the disk cannot tell, as the first look at it since it takes no more.
     */
    private long youngestMs(SegmentList segments, int i, long nowMs, int indexIntervalBytes) throws IOException {
        boolean sealed = i + 1 < segments.count();
        long base = segments.baseOffset(i);
        long end = segments.endOffset(i);
        if (sealed && base == oldestBase && end == oldestEnd) {
            return oldestYoungestMs;
        }
        long stamped = segments.maxTimestamp(i, indexIntervalBytes);
        long youngest =
                stamped < 0 ? segments.get(i, indexIntervalBytes).writtenMs().orElse(nowMs) : stamped;
        if (sealed) {
            oldestBase = base;
            oldestEnd = end;
            oldestYoungestMs = youngest;
        }
        return youngest;
    }
}
