package io.odradek.log.clean;

import io.odradek.log.batch.DeliveryHeader;

/**
 * What bounds one compaction besides its plan.
 *
 * @param logStart the records below it are deleted
 * @param markersBelow the markers below it are committed and flushed, so their transactions are decided
 * @param removableBelow tombstones and markers at or above it stay, because another replica may still need them
 * @param lagMinMs {@code min.compaction.lag.ms}
 */
public record CompactionLimits(
        long logStart, long markersBelow, long removableBelow, DeliveryRules delivery, long lagMinMs, long nowMs) {

    /** When a batch with this latest {@code delivery.time} header may be compacted. */
    long cleanableAtMs(long timestampMs, long headerMs) {
        return delivery.headerMaxMs() == 0 || headerMs <= Math.max(timestampMs, DeliveryHeader.NONE)
                ? 0
                : CleanPlan.saturatedAdd(delivery.dueMs(timestampMs, headerMs), lagMinMs);
    }
}
