package io.odradek.log.remote.rewrite;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.ReadMode;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteRead;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a remote log is worth compacting, by {@link CleanPlan}'s rules with objects in the place of segments.
 * It remembers what the last compaction had to leave, which is not persisted. Thread-safe.
 */
public final class RemoteCleanPlanner {

    private record FirstTimestamp(long from, long timestampMs) {}

    /** What a completed compaction waits for: delayed records at {@code to}, and other replicas. */
    private record Remainder(long to, long heldUntilMs, long lastWithheld) {}

    private volatile @Nullable FirstTimestamp oldestDirty;
    private volatile Remainder remainder = new Remainder(-1, 0, -1);

    /**
     * @param cleanedTo the first dirty offset, unless the log starts later
     * @param limit a batch boundary; records from there on must not be used
     * @param rules with the topic's delivery delay applied
     * @param removableBelow see {@link io.odradek.log.clean.CompactionLimits}
     */
    public CompletableFuture<CleanPlan.Decision> plan(
            RemoteLog log, long cleanedTo, long limit, CleanRules rules, long removableBelow, long nowMs) {
        long from = Math.max(cleanedTo, log.logStartOffset());
        return planDirty(log, from, Math.min(limit, log.endOffset()), rules, nowMs)
                .thenApply(decision ->
                        decision instanceof CleanPlan.NotYet && isReleased(removableBelow) && from <= log.endOffset()
                                ? new CleanPlan.Clean(from, from, 0)
                                : decision);
    }

    /** Whether expired tombstones or markers were retained for replicas that no longer need them. */
    public boolean isReleased(long removableBelow) {
        long withheld = remainder.lastWithheld;
        return withheld >= 0 && withheld < removableBelow;
    }

    /** The settings or the leader have changed, so delayed records may be due earlier than they were. */
    public void retry() {
        remainder = new Remainder(-1, 0, remainder.lastWithheld);
    }

    /** Call it when a compaction is done and committed. */
    public void completed(RemoteCleaning cleaning) {
        Remainder last = remainder;
        boolean scanned = cleaning.plan().from() < cleaning.plan().to();
        remainder = new Remainder(
                scanned ? cleaning.to() : last.to,
                scanned ? cleaning.heldUntilMs() : last.heldUntilMs,
                cleaning.isStalled() ? last.lastWithheld : cleaning.lastWithheld());
    }

    private CompletableFuture<CleanPlan.Decision> planDirty(
            RemoteLog log, long from, long limit, CleanRules rules, long nowMs) {
        Remainder last = remainder;
        if (from >= limit) {
            return completedFuture(new CleanPlan.NotYet(CleanPlan.NEVER));
        }
        if (from == last.to && nowMs < last.heldUntilMs) {
            return completedFuture(new CleanPlan.NotYet(last.heldUntilMs));
        }
        return log.objects(from, range -> rules.lagMinMs() > 0 && range.maxTimestamp() > nowMs - rules.lagMinMs())
                .next()
                .thenCompose(tooYoung -> decide(log, from, limit, tooYoung, rules, nowMs));
    }

    private CompletableFuture<CleanPlan.Decision> decide(
            RemoteLog log, long from, long limit, Optional<ObjectEntry> tooYoung, CleanRules rules, long nowMs) {
        long to = Math.min(limit, tooYoung.map(ObjectEntry::baseOffset).orElse(limit));
        long recheckAtMs = tooYoung.map(
                        object -> CleanPlan.saturatedAdd(object.summary().maxTimestamp(), rules.lagMinMs()))
                .orElse(CleanPlan.NEVER);
        if (to <= from) {
            return completedFuture(new CleanPlan.NotYet(recheckAtMs));
        }
        return log.bytesFrom(from)
                .thenCompose(notClean -> log.bytesFrom(to)
                        .thenCompose(later -> oldestDirtyMs(log, from, rules)
                                .thenApply(oldestMs -> CleanPlan.decide(
                                        new CleanPlan.Dirty(
                                                from, to, log.manifest().bytes() - notClean, notClean - later),
                                        oldestMs,
                                        recheckAtMs,
                                        rules,
                                        nowMs))));
    }

    private CompletableFuture<Long> oldestDirtyMs(RemoteLog log, long from, CleanRules rules) {
        @Nullable FirstTimestamp known = oldestDirty;
        if (rules.lagMaxMs() == Long.MAX_VALUE) {
            return completedFuture(-1L);
        }
        if (known != null && known.from == from) {
            return completedFuture(known.timestampMs);
        }
        return log.read(ReadMode.RECORDS, from, 1, Long.MAX_VALUE, true).thenApply(read -> {
            if (!(read instanceof RemoteRead.Batches batches)) {
                return -1L;
            }
            try (LogSlice slice = batches.slice()) {
                ByteBuffer first = Objects.requireNonNull(slice.buffer());
                long timestampMs =
                        new RecordBatchView().wrap(first, first.position()).maxTimestamp();
                oldestDirty = new FirstTimestamp(from, timestampMs);
                return timestampMs;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
