package io.odradek.log.clean;

/**
 * When the records of a topic are due. Retention by time and compaction count from then.
 *
 * @param delayMs {@code delivery.delay.ms}
 * @param headerMaxMs {@code delivery.time.max.ms}: how far after the timestamp a {@code delivery.time} header counts
 */
public record DeliveryRules(long delayMs, long headerMaxMs) {
    public static final DeliveryRules IMMEDIATE = new DeliveryRules(0, 0);

    /** @param headerMs the value of the record's {@code delivery.time} header */
    public long dueMs(long timestampMs, long headerMs) {
        return Math.max(
                CleanPlan.saturatedAdd(timestampMs, delayMs), Math.min(headerMs, CleanPlan.saturatedAdd(timestampMs, headerMaxMs)));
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
