package io.odradek.log.clean;

/**
 * A topic's compaction settings.
 *
 * @param dirtyRatioMin {@code min.cleanable.dirty.ratio}: the fraction of uncompacted bytes above which a log is
 *     compacted
 * @param lagMinMs {@code min.compaction.lag.ms}: the minimum age of a segment's newest record before the segment
 *     is compacted
 * @param lagMaxMs {@code max.compaction.lag.ms}: the age at which a record is compacted regardless of the ratio;
 *     {@link Long#MAX_VALUE} for no limit
 * @param deleteRetentionMs {@code delete.retention.ms}: how long a tombstone is retained after all earlier
 *     records with its key were removed
 * @param segmentBytesMax {@code segment.bytes}: the size up to which small segments are merged
 * @param indexBytesMax {@code segment.index.bytes}
 */
public record CleanRules(
        double dirtyRatioMin,
        long lagMinMs,
        long lagMaxMs,
        long deleteRetentionMs,
        int segmentBytesMax,
        int indexBytesMax) {

    /** Apache Kafka's defaults. */
    public static final CleanRules DEFAULT = new CleanRules(0.5, 0, Long.MAX_VALUE, 86_400_000, 1 << 30, 10 << 20);
}
