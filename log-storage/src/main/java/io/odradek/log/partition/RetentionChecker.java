package io.odradek.log.partition;

import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.clean.DeliveryRules;
import java.io.IOException;
import java.util.function.LongPredicate;

/**
 * Finds the segments that retention should delete. Caches the oldest segment's maximum timestamp, so that checking a
 * log with nothing to delete opens no file.
 */
final class RetentionChecker {
    private static final long NONE = -1;

    private long oldestBase = NONE;
    private long oldestEnd = NONE;
    private long oldestMaxTimestampMs;

    /** Returns how many of the oldest segments to delete. None of them extends beyond the high watermark. */
    int expiredSegments(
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
        long remainingBytes = retention.maxBytes() < 0 ? 0 : segments.sizeInBytes(indexIntervalBytes);
        int expired = 0;
        while (expired < segments.count()
                && segments.endOffset(expired) <= highWatermark
                && segments.endOffset(expired) > segments.baseOffset(expired)) {
            if (retention.maxBytes() >= 0) {
                remainingBytes -= segments.sizeInBytes(expired, indexIntervalBytes);
            }
            if (!(retention.exceedsSize(remainingBytes) && !isSpared(segments, expired, nowMs, config, thorough))
                    && !isTooOld(segments, expired, retention, nowMs, config, thorough)) {
                break;
            }
            expired++;
        }
        return expired;
    }

    /** @param byHeader only share groups wait for a header, so without them it must not lift the limit that protects the disk */
    private boolean isSpared(SegmentList segments, int i, long nowMs, LogConfig config, boolean byHeader)
            throws IOException {
        DeliveryRules delivery = config.delivery();
        if (delivery.delayMs() == 0 && !byHeader) {
            return false;
        }
        long newestMs = newestTimestampMs(segments, i, nowMs, config.indexIntervalBytes());
        LongPredicate sparedWith = headerMs -> delivery.spares(newestMs, headerMs, nowMs);
        return sparedWith.test(DeliveryHeader.NONE)
                || (byHeader
                        && sparedWith.test(Long.MAX_VALUE)
                        && sparedWith.test(latestHeaderMs(segments, i, config, true)));
    }

    private static long latestHeaderMs(SegmentList segments, int i, LogConfig config, boolean thorough)
            throws IOException {
        return segments.deliveries(i).latestMs((int) segments.sizeInBytes(i, config.indexIntervalBytes()), thorough);
    }

    private boolean isTooOld(
            SegmentList segments, int i, Retention retention, long nowMs, LogConfig config, boolean thorough)
            throws IOException {
        if (retention.maxAgeMs() < 0) {
            return false;
        }
        if (segments.sizeInBytes(i, config.indexIntervalBytes()) == 0) {
            return true; // It stands for a gap in the offsets.
        }
        long newestMs = newestTimestampMs(segments, i, nowMs, config.indexIntervalBytes());
        LongPredicate expiredWith =
                headerMs -> retention.isTooOld(config.delivery().dueMs(newestMs, headerMs), nowMs);
        if (!expiredWith.test(DeliveryHeader.NONE)) {
            return false;
        }
        // The segment is read only if a header could change the result.
        return expiredWith.test(Long.MAX_VALUE) || expiredWith.test(latestHeaderMs(segments, i, config, thorough));
    }

    /**
     * A segment without timestamps, as written by clients before 0.10, uses its file's modification time. If that is
     * unavailable, it uses the time of the first check after it was sealed.
     */
    private long newestTimestampMs(SegmentList segments, int i, long nowMs, int indexIntervalBytes) throws IOException {
        boolean sealed = i + 1 < segments.count();
        long base = segments.baseOffset(i);
        long end = segments.endOffset(i);
        if (sealed && base == oldestBase && end == oldestEnd) {
            return oldestMaxTimestampMs;
        }
        long stamped = segments.maxTimestamp(i, indexIntervalBytes);
        long newest = stamped < 0 ? segments.writtenMs(i).orElse(nowMs) : stamped;
        if (sealed) {
            oldestBase = base;
            oldestEnd = end;
            oldestMaxTimestampMs = newest;
        }
        return newest;
    }
}
