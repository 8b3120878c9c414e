package io.odradek.log.partition;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.CompactionLimits;
import io.odradek.log.clean.KeyScan;

/**
 * Tracks what a log's compaction is waiting for: other replicas, a transaction marker, or delayed records. Not
 * persisted. Confined to its log.
 */
final class CleanerGate {
    private long removableBelow = Long.MAX_VALUE;
    private long lastWithheld = -1;
    private long markersBelow;
    private long stalledAt = -1;
    private long markersScannedTo;
    private long heldUntilMs;

    void removableBelow(long offset) {
        removableBelow = offset;
    }

    CompactionLimits limits(LogState parts, CleanRules rules, long nowMs) {
        return new CompactionLimits(
                parts.offsets.logStart(),
                markersBelow,
                removableBelow,
                parts.config.delivery(),
                rules.lagMinMs(),
                nowMs);
    }

    /**
     * Postpones a compaction that would stop where the last one did, and adds one for tombstones that no replica needs any more.
     *
     * @param durable the log is committed and flushed below it
     */
    CleanPlan.Decision apply(CleanPlan.Decision planned, long from, long durable, long nowMs) {
        markersBelow = durable;
        CleanPlan.Decision decision = planned;
        if (from == stalledAt && nowMs < heldUntilMs) {
            decision = new CleanPlan.NotYet(heldUntilMs);
        } else if (from == stalledAt && durable <= markersScannedTo) {
            decision = new CleanPlan.NotYet(CleanPlan.NEVER);
        }
        boolean released = lastWithheld >= 0 && lastWithheld < removableBelow;
        return released && decision instanceof CleanPlan.NotYet ? new CleanPlan.Clean(from, from, 0) : decision;
    }

    /** A scan for keys has ended at {@code offset}. */
    void scanned(long offset, KeyScan keys, CompactionLimits limits) {
        stalledAt = offset;
        markersScannedTo = keys.awaitsMarker() ? limits.markersBelow() : -1;
        heldUntilMs = keys.heldUntilMs();
    }

    void withheld(long lastOffset) {
        lastWithheld = lastOffset;
    }

    /** The log or its configuration has changed. */
    void retry() {
        stalledAt = -1;
    }
}
