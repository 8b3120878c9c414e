package io.odradek.log.remote;

import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.partition.Retention;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Applies retention limits to a remote log: whole objects, oldest first, by the rules for local segments. Stateless. */
public final class RemoteRetention {
    private RemoteRetention() {}

    /**
     * Returns the log start offset that {@code retention} requires. If that reaches the remote log's end, retention
     * continues in the local log. It needs no request if no object has expired, or if all have.
     *
     * @param localBytes the size of the local log beyond the remote log: see {@code PartitionLog.sizeInBytesFrom}
     */
    public static CompletableFuture<Long> startOffset(
            RemoteLog log, Retention retention, DeliveryRules delivery, long localBytes, long nowMs) {
        var remainingBytes = new AtomicLong(log.manifest().bytes() + localBytes);
        Predicate<RangeSummary> expired = range -> range.endOffset() <= log.logStartOffset()
                || (retention.exceedsSize(remainingBytes.get() - range.bytes()) && !range.isSpared(delivery, nowMs))
                || retention.isTooOld(range.dueMs(delivery), nowMs);
        if (!log.manifest().isEmpty() && !expired.test(log.manifest().firstObject())) {
            return CompletableFuture.completedFuture(log.logStartOffset());
        }
        return firstRetained(log, range -> {
            boolean drops = expired.test(range);
            remainingBytes.addAndGet(drops ? -range.bytes() : 0);
            return !drops;
        });
    }

    private static CompletableFuture<Long> firstRetained(RemoteLog log, Predicate<RangeSummary> retains) {
        return new ManifestCursor(log.source(), log.manifest(), 0, retains)
                .next()
                .thenApply(first -> Math.max(
                        log.logStartOffset(), first.map(ObjectEntry::baseOffset).orElse(log.endOffset())));
    }
}
