package io.odradek.broker.remote.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.TimestampedOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The leader epochs of a tiered partition's whole log. Those in the bucket never change, so the latest results are kept.
 * Confined to the partition's event loop, on which its futures complete.
 */
public final class TieredEpochs {
    private static final int RESULTS_MAX = 16;

    /** The time that woken fetches have to collect a lookup's result. */
    private static final long COLLECT_NANOS = 1_000_000_000;

    private final PartitionTier tier;
    private final SequencedMap<Integer, CompletableFuture<EpochEnd>> ends = new LinkedHashMap<>(0);

    /**
     * The lookups that are running or have just ended; the cache limits how many run. They are never evicted, or their fetches would start
     * them again each time they are woken.
     */
    private final Map<Integer, CompletableFuture<EpochEnd>> awaited = new HashMap<>(0);

    private @Nullable TimestampedOffset earliest;

    private TieredEpochs(PartitionTier tier) {
        this.tier = tier;
    }

    public static TieredEpochs of(PartitionTier tier) {
        @Nullable TieredEpochs epochs = tier.part(TieredEpochs.class);
        if (epochs == null) {
            epochs = new TieredEpochs(tier);
            tier.attach(epochs);
        }
        return epochs;
    }

    /** Whether the local log alone shows where {@code epoch} ends. */
    public boolean isLocal(int epoch) {
        PartitionLog log = tier.log();
        int first = log.epochAt(log.logStartOffset());
        return tier.logStartOffset() >= log.logStartOffset()
                || epoch == tier.replica().leaderEpoch()
                || (first >= 0 && epoch >= first && log.logEndOffset() > log.logStartOffset());
    }

    /** As {@code PartitionReplica.epochEnd}, on the leader. */
    public CompletableFuture<EpochEnd> endOf(int epoch) {
        EpochEnd local = tier.replica().epochEnd(epoch);
        if (isLocal(epoch)) {
            return completedFuture(withinLog(local));
        }
        RemoteLogHead head = RemoteViews.head(tier);
        if (head.endOffset() <= head.startOffset() || head.endEpoch() < 0) {
            return completedFuture(local);
        }
        if (head.endEpoch() <= epoch) {
            return completedFuture(new EpochEnd(head.endEpoch(), local.endOffset()));
        }
        @Nullable CompletableFuture<EpochEnd> end = known(epoch);
        if (end == null || end.isCompletedExceptionally()) {
            end = lookUpEnd(epoch, local);
        }
        ends.putLast(epoch, end);
        if (ends.size() > RESULTS_MAX) {
            ends.pollFirstEntry();
        }
        return end.thenApply(this::withinLog);
    }

    private @Nullable CompletableFuture<EpochEnd> known(int epoch) {
        return ends.containsKey(epoch) ? ends.get(epoch) : awaited.get(epoch);
    }

    private CompletableFuture<EpochEnd> lookUpEnd(int epoch, EpochEnd local) {
        RemoteReader reader = RemoteReader.of(tier);
        // These requests have no timeout of their own, and they hold up the connection's later responses.
        long timeoutMs = Math.min(tier.services().settings().listOffsetsTimeoutMs(), RemoteLookups.PATIENT_MS);
        CompletableFuture<EpochEnd> end = reader.lookups()
                .run(log -> log.endOffsetForEpoch(epoch), timeoutMs)
                .thenApply(found -> found.map(at -> new EpochEnd(at.epoch(), at.endOffset()))
                        .orElse(local));
        if (!end.isDone()) {
            awaited.put(epoch, end);
            var _ = end.whenComplete((_, _) -> {
                tier.loop().execute(reader::wakeWaiters);
                var _ = tier.loop().schedule(() -> awaited.remove(epoch, end), COLLECT_NANOS);
            });
        }
        return end;
    }

    /** Like {@link #endOf}, for a fetch: if the result is not complete, {@code waiter} will be called. */
    public CompletableFuture<EpochEnd> pollEndOf(int epoch, RemoteWaiter waiter) {
        @Nullable CompletableFuture<EpochEnd> known = known(epoch);
        if (known != null && known.isCompletedExceptionally()) {
            ends.remove(epoch);
            awaited.remove(epoch);
            return known;
        }
        CompletableFuture<EpochEnd> end = known != null && !known.isDone() ? known : endOf(epoch);
        if (!end.isDone()) {
            RemoteReader.of(tier).await(waiter);
        }
        return end;
    }

    private EpochEnd withinLog(EpochEnd end) {
        long start = Math.min(tier.logStartOffset(), tier.log().logEndOffset());
        return end.endOffset() >= start ? end : new EpochEnd(end.epoch(), start);
    }

    /**
     * The log start offset and its epoch. Monitoring and consumers' resets depend on it, so it never fails: if the store
     * does not respond within {@code remote.fetch.max.wait.ms}, the epoch is unknown.
     */
    public CompletableFuture<TimestampedOffset> earliest(long timeoutMs) {
        long start = tier.logStartOffset();
        if (start >= tier.log().logStartOffset()) {
            return completedFuture(local(start));
        }
        if (earliest != null && earliest.offset() == start) {
            return completedFuture(earliest);
        }
        long waitMs = Math.min(timeoutMs, tier.services().settings().fetchMaxWaitMs());
        return RemoteReader.of(tier)
                .lookups()
                .run(log -> log.earliest().thenApply(Optional::of), waitMs)
                .exceptionally(_ -> Optional.empty())
                .thenApply(found -> {
                    found.filter(at -> at.leaderEpoch() >= 0).ifPresent(at -> earliest = at);
                    return found.orElse(at(start, BatchFormat.NO_LEADER_EPOCH));
                });
    }

    /** An offset from the local start on, with its epoch. At the log end, that of the next record. */
    public TimestampedOffset local(long offset) {
        PartitionLog log = tier.log();
        return at(offset, offset >= log.logEndOffset() ? tier.replica().leaderEpoch() : log.epochAt(offset));
    }

    static TimestampedOffset at(long offset, int epoch) {
        return new TimestampedOffset(offset, BatchFormat.NO_TIMESTAMP, epoch);
    }
}
