package io.odradek.log.clean;

/**
 * A topic's delayed delivery settings, which determine when a record is due. Time-based retention and compaction count
 * from that time.
 *
 * @param delayMs {@code delivery.delay.ms}
 * @param headerMaxMs {@code delivery.time.max.ms}: the maximum delay after the record's timestamp that a
 *     {@code delivery.time} header can set
 */
public record DeliveryRules(long delayMs, long headerMaxMs) {
    public static final DeliveryRules IMMEDIATE = new DeliveryRules(0, 0);

    /** @param headerMs the value of the record's {@code delivery.time} header */
    public long dueMs(long timestampMs, long headerMs) {
        return Math.max(
                CleanPlan.saturatedAdd(timestampMs, delayMs),
                Math.min(headerMs, CleanPlan.saturatedAdd(timestampMs, headerMaxMs)));
    }

    /** The rules with the topic's delay added to the minimum compaction lag. */
    public CleanRules applyTo(CleanRules rules) {
        return new CleanRules(
                rules.dirtyRatioMin(),
                CleanPlan.saturatedAdd(rules.lagMinMs(), delayMs),
                rules.lagMaxMs(),
                rules.deleteRetentionMs(),
                rules.segmentBytesMax(),
                rules.indexBytesMax());
    }
}
