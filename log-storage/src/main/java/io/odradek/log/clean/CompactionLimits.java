package io.odradek.log.clean;

import io.odradek.log.batch.DeliveryHeader;

/**
 * The limits of one compaction in addition to its planned range.
 *
 * @param logStart the log start offset; records below it are deleted
 * @param markersBelow markers below this offset are committed and flushed, so their transactions are decided
 * @param removableBelow tombstones and markers at or above this offset are retained, because another replica may
 *     still need them
 * @param lagMinMs {@code min.compaction.lag.ms}
 */
public record CompactionLimits(
        long logStart, long markersBelow, long removableBelow, DeliveryRules delivery, long lagMinMs, long nowMs) {

    /** Returns when a batch whose latest {@code delivery.time} header is {@code headerMs} may be compacted. */
    long cleanableAtMs(long timestampMs, long headerMs) {
        return delivery.headerMaxMs() == 0 || headerMs <= Math.max(timestampMs, DeliveryHeader.NONE)
                ? 0
                : CleanPlan.saturatedAdd(delivery.dueMs(timestampMs, headerMs), lagMinMs);
    }
}
