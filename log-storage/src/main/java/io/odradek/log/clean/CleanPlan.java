package io.odradek.log.clean;

import java.util.List;

/** Decides whether a log is worth compacting, and up to which offset. Pure. */
public final class CleanPlan {

    /** Means that only new records can change the decision. */
    public static final long NEVER = Long.MAX_VALUE;

    /**
     * A segment other than the active one.
     *
     * @param endOffset the base offset of the next segment
     * @param indexBytes the size of the larger index
     * @param maxTimestamp -1 if no record has a timestamp
     */
    public record Sealed(long baseOffset, long endOffset, int bytes, int indexBytes, long maxTimestamp) {}

    /** Collects consecutive segments as long as they fit into one. */
    public static final class Group {
        private final CleanRules rules;
        private long base = -1;
        private long bytes;
        private long indexBytes;

        public Group(CleanRules rules) {
            this.rules = rules;
        }

        /** Adds the next segment, or returns false if it does not fit. The first always fits. */
        public boolean add(Sealed next) {
            if (base < 0) {
                base = next.baseOffset;
            } else if (bytes + next.bytes > rules.segmentBytesMax()
                    || indexBytes + next.indexBytes > rules.indexBytesMax()
                    || next.endOffset - 1 - base > Integer.MAX_VALUE) {
                return false;
            }
            bytes += next.bytes;
            indexBytes += next.indexBytes;
            return true;
        }
    }

    /**
     * The offsets that could be compacted now.
     *
     * @param cleanBytes the size of the log before them
     */
    public record Dirty(long from, long to, long cleanBytes, long bytes) {}

    /** The result of the planning. */
    public sealed interface Decision {}

    /**
     * The log should be compacted.
     *
     * @param from the first dirty offset; equal to {@code to} if only expired tombstones are to be removed
     * @param to records from this offset on are not touched
     * @param dirtyRatio the priority; above 1 if {@code max.compaction.lag.ms} is exceeded
     */
    public record Clean(long from, long to, double dirtyRatio) implements Decision {}

    /** There is nothing to compact until the given time or until more records are committed. */
    public record NotYet(long lookAgainAtMs) implements Decision {}

    private CleanPlan() {}

    /**
     * @param sealed all segments except the active one, oldest first
     * @param from the first dirty offset
     * @param limit records at or above it must not be touched: the lower of the high watermark and the last
     *     stable offset
     * @param oldestDirtyMs the timestamp of the first dirty record, or -1 if it has none
     */
    public static Decision decide(
            List<Sealed> sealed, long from, long limit, long oldestDirtyMs, CleanRules rules, long nowMs) {
        long clean = 0;
        long dirty = 0;
        long to = from;
        long recheckAtMs = NEVER;
        for (Sealed segment : sealed) {
            if (segment.endOffset <= from) {
                clean += segment.bytes;
                continue;
            }
            if (segment.endOffset > limit) {
                break;
            }
            if (rules.lagMinMs() > 0 && segment.maxTimestamp > nowMs - rules.lagMinMs()) {
                recheckAtMs = saturatedAdd(segment.maxTimestamp, rules.lagMinMs());
                break;
            }
            dirty += segment.bytes;
            to = segment.endOffset;
        }
        return decide(new Dirty(from, to, clean, dirty), oldestDirtyMs, recheckAtMs, rules, nowMs);
    }

    /** @param recheckAtMs when {@code min.compaction.lag.ms} lets the range grow */
    public static Decision decide(Dirty range, long oldestDirtyMs, long recheckAtMs, CleanRules rules, long nowMs) {
        if (range.bytes == 0) {
            return new NotYet(recheckAtMs);
        }
        double ratio = (double) range.bytes / (range.cleanBytes + range.bytes);
        long overdueAt = oldestDirtyMs < 0 ? NEVER : saturatedAdd(oldestDirtyMs, rules.lagMaxMs());
        if (nowMs > overdueAt) {
            return new Clean(range.from, range.to, 1 + ratio);
        }
        return ratio > rules.dirtyRatioMin()
                ? new Clean(range.from, range.to, ratio)
                : new NotYet(Math.min(recheckAtMs, saturatedAdd(overdueAt, 1)));
    }

    /** The sum, or {@link #NEVER} if it overflows. */
    public static long saturatedAdd(long timeMs, long spanMs) {
        return spanMs >= Long.MAX_VALUE - Math.max(0, timeMs) ? NEVER : timeMs + spanMs;
    }
}
