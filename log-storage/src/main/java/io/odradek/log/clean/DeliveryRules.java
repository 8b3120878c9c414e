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

    /** How long consumers have for a record that has just become due, and how far brokers' clocks may differ. */
    private static final long MARGIN_MS = 60_000;

    /** @param headerMs the value of the record's {@code delivery.time} header */
    public long dueMs(long timestampMs, long headerMs) {
        return Math.max(
                CleanPlan.saturatedAdd(timestampMs, delayMs),
                Math.min(headerMs, CleanPlan.saturatedAdd(timestampMs, headerMaxMs)));
    }

    /** Whether a delay has kept consumers from a record until now or just before, so that a size limit must spare it. */
    public boolean spares(long timestampMs, long headerMs, long nowMs) {
        long dueMs = dueMs(timestampMs, headerMs);
        return dueMs > timestampMs
                && nowMs - timestampMs > -MARGIN_MS
                && nowMs < CleanPlan.saturatedAdd(dueMs, MARGIN_MS);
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
