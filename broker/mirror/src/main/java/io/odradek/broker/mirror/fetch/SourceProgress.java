package io.odradek.broker.mirror.fetch;

/** How far a partition is behind its source. Times are epoch milliseconds, and -1 means unknown. Not thread-safe. */
final class SourceProgress {
    /** A fetch waits at the source, so a fresher confirmation cannot be expected. */
    private static final long FRESH_MS = 2_000;

    private final long sinceMs;
    private long start = -1;
    private long end = -1;
    private long seenMs = -1;
    private long caughtUpMs = -1;
    private long changedMs = -1;

    /** An earlier {@link #end} that had not been reached, and when it was seen. */
    private long target = -1;

    private long targetMs = -1;

    SourceProgress(long nowMs) {
        this.sinceMs = nowMs;
    }

    /** The source's log start offset. */
    long start() {
        return start;
    }

    /** The source's high watermark. */
    long end() {
        return end;
    }

    long seenMs() {
        return seenMs;
    }

    /** The latest moment of which all the source's records are known to have arrived. */
    long caughtUpMs() {
        return caughtUpMs;
    }

    /** For how long the source's end is known not to have changed. */
    long quietMs() {
        return end < 0 ? -1 : Math.max(0, seenMs - changedMs);
    }

    void observe(long sourceStart, long sourceEnd, long watermark, long nowMs) {
        changedMs = sourceEnd == end ? changedMs : nowMs;
        start = sourceStart;
        end = sourceEnd;
        confirm(watermark, nowMs);
    }

    /** The source's offsets were unchanged at {@code timeMs}. */
    void confirm(long watermark, long timeMs) {
        if (end < 0) {
            return;
        }
        seenMs = Math.max(seenMs, timeMs);
        if (watermark >= target) {
            caughtUpMs = watermark >= end ? seenMs : Math.max(caughtUpMs, targetMs);
            target = end;
            targetMs = seenMs;
        }
    }

    long lagMs(long watermark, long nowMs) {
        confirm(watermark, seenMs);
        return end >= 0 && watermark >= end && nowMs - seenMs < FRESH_MS
                ? 0
                : Math.max(0, nowMs - (caughtUpMs < 0 ? sinceMs : caughtUpMs));
    }
}
