package io.odradek.log.partition;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects a log's segment statistics and offsets, and passes them to {@link CleanPlan} to decide whether to compact.
 * Stateless; runs on the log's event loop.
 */
final class CompactionPlanner {

    /** The delay before rechecking a log whose leader epochs a flush or checkpoint must persist first. */
    private static final long SAVED_SOON_MS = 1000;

    private CompactionPlanner() {}

    static CleanPlan.Decision plan(LogState parts, SegmentRoller roll, CleanRules rules, long highWatermark, long nowMs)
            throws IOException {
        boolean hasMaxLag = rules.lagMaxMs() < Long.MAX_VALUE;
        long activeMs = hasMaxLag ? roll.firstRecordMs() : -1;
        if (activeMs >= 0 && nowMs - activeMs > rules.lagMaxMs()) {
            parts.health.guard("roll", () -> roll.roll(nowMs));
            activeMs = -1;
        }
        if (!parts.epochs.isSaved()) {
            // Some epochs may be recorded only in their batches, which compaction could remove.
            return new CleanPlan.NotYet(nowMs + SAVED_SOON_MS);
        }
        int interval = parts.config.indexIntervalBytes();
        long from = Math.max(parts.cleaned.cleanedTo(), parts.offsets.logStart());
        parts.producers.committed(highWatermark);
        long decided = Math.min(highWatermark, parts.producers.firstUndecidedOffset());
        long limit = Math.min(decided, parts.offsets.flushed());
        List<CleanPlan.Sealed> sealed = new ArrayList<>();
        for (int i = 0; i + 1 < parts.segments.count(); i++) {
            sealed.add(parts.segments.sealed(i, interval));
        }
        long oldestDirtyMs = -1;
        for (int i = 0; hasMaxLag && oldestDirtyMs < 0 && i < sealed.size(); i++) {
            if (sealed.get(i).endOffset() > from) {
                oldestDirtyMs = parts.segments.get(i, interval).firstTimestamp();
            }
        }
        CleanPlan.Decision decision = CleanPlan.decide(
                sealed, from, limit, oldestDirtyMs, parts.config.delivery().applyTo(rules), nowMs);
        decision = parts.gate().apply(decision, from, Math.min(highWatermark, parts.offsets.flushed()), nowMs);
        if (decision instanceof CleanPlan.NotYet(long recheckAtMs) && activeMs >= 0) {
            return new CleanPlan.NotYet(Math.min(recheckAtMs, activeMs + rules.lagMaxMs() + 1));
        }
        return decision;
    }
}
