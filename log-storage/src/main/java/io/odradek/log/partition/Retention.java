package io.odradek.log.partition;

/**
 * A log's retention limits. Whole segments are deleted, oldest first.
 *
 * @param maxAgeMs {@code retention.ms}: the maximum age of a segment's newest record, or -1
 * @param maxBytes {@code retention.bytes}: the oldest segment is deleted if the log has at least this size
 *     without it; or -1
 */
public record Retention(long maxAgeMs, long maxBytes) {
    public static final Retention FOREVER = new Retention(-1, -1);

    public boolean isForever() {
        return maxAgeMs < 0 && maxBytes < 0;
    }

    /**
     * @param maxTimestampMs the largest timestamp of the segment
     */
    public boolean isTooOld(long maxTimestampMs, long nowMs) {
        return maxAgeMs >= 0 && nowMs - maxTimestampMs > maxAgeMs;
    }

    /**
     * @param remainingBytes the size of the log without the segment
     */
    public boolean exceedsSize(long remainingBytes) {
        return maxBytes >= 0 && remainingBytes >= maxBytes;
    }
}
