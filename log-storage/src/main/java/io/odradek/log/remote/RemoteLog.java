package io.odradek.log.remote;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.partition.EpochEnd;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.partition.TimestampedOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A read-only view of a partition's records in the bucket, as of one head. Its methods correspond to those of
 * {@code PartitionLog}, for the offsets from the log start offset up to the manifest's end. Immutable and cheap to
 * create.
 *
 * <p>If {@code source} has everything at hand, a future is complete when it is returned, except for the lookups by
 * time, which run on {@code executor} because they may decompress batches.
 */
public record RemoteLog(
        RemotePartition partition, ManifestRef manifest, long logStartOffset, RemoteSource source, Executor executor) {

    /** Exclusive; it may be below the log start offset. */
    public long endOffset() {
        return manifest.endOffset();
    }

    // ------------------------------------------------------------------ objects

    /** Iterates from the object that holds {@code from}, or the log start offset if that is higher. */
    public ManifestCursor objects(long from) {
        return objects(from, _ -> true);
    }

    /** Like {@link #objects(long)}, but skips the pages and objects that {@code filter} rejects. */
    public ManifestCursor objects(long from, Predicate<RangeSummary> filter) {
        return new ManifestCursor(source, manifest, Math.max(from, logStartOffset), filter);
    }

    /** The object whose range holds {@code offset}, even if that is below the log start offset. */
    public CompletableFuture<Optional<ObjectEntry>> objectAt(long offset) {
        return new ManifestCursor(source, manifest, offset, range -> range.baseOffset() <= offset).next();
    }

    /** Reads a footer, and verifies that it belongs to this partition. */
    public CompletableFuture<Footer> footer(ObjectEntry object) {
        return source.footer(object).thenApply(footer -> {
            if (!footer.partition().equals(partition)) {
                throw Frame.corrupt(object.key(), "it belongs to " + footer.partition());
            }
            return footer;
        });
    }

    /**
     * The producer state of the object that ends at {@code offset}. Without such an object there is none, because an
     * older state would have outdated sequence numbers.
     */
    public CompletableFuture<RemoteProducers> producersAt(long offset) {
        return objectAt(offset - 1)
                .thenCompose(object -> object.isPresent() && object.get().endOffset() == offset
                        ? footer(object.get()).thenCompose(source::producers)
                        : completedFuture(RemoteProducers.NONE));
    }

    /** The size of the objects that end after {@code offset}. */
    public CompletableFuture<Long> bytesFrom(long offset) {
        var bytes = new AtomicLong();
        Predicate<RangeSummary> needsDetail = range -> {
            boolean whole = range.baseOffset() >= offset || range.objectCount() == 1;
            bytes.addAndGet(whole ? range.bytes() : 0);
            return !whole;
        };
        return new ManifestCursor(source, manifest, offset, needsDetail).next().thenApply(_ -> bytes.get());
    }

    // ------------------------------------------------------------------ reads

    /**
     * Returns complete batches from one block, by the rules of {@code PartitionLog.read}, {@code readRecords} or
     * {@code readMessages}. Offsets that compaction has removed are skipped, also across objects.
     */
    public CompletableFuture<RemoteRead> read(
            ReadMode mode, long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch) {
        if (offset < logStartOffset) {
            return completedFuture(new RemoteRead.Deleted(logStartOffset));
        }
        if (offset >= endOffset()) {
            return completedFuture(new RemoteRead.Local(offset));
        }
        if (offset < manifest.baseOffset()) {
            return CompletableFuture.failedFuture(new ObjectStoreException(
                    ObjectStoreException.Kind.NOT_FOUND, "No object of " + partition + " holds offset " + offset));
        }
        if (offset >= limitOffset) {
            return completedFuture(new RemoteRead.Empty(offset));
        }
        Function<Block, CompletableFuture<Optional<RemoteRead>>> reader = block -> completedFuture(
                block.read(mode, offset, maxBytes, limitOffset, atLeastOneBatch, () -> source.retain(block))
                        .map(outcome -> resultOf(outcome, offset, block)));
        return new BlockSearch<>(
                        this,
                        offset,
                        range -> range.baseOffset() < limitOffset,
                        block -> block.baseOffset() < limitOffset && mode.accepts(block),
                        reader)
                .run()
                .thenCompose(found -> found.isPresent()
                        ? completedFuture(found.get())
                        : nothingFound(mode, offset, maxBytes, limitOffset, atLeastOneBatch));
    }

    private static RemoteRead resultOf(ReadOutcome outcome, long offset, Block block) {
        return outcome instanceof LogSlice slice
                ? new RemoteRead.Batches(slice, block.footer())
                : new RemoteRead.Empty(offset);
    }

    private CompletableFuture<RemoteRead> nothingFound(
            ReadMode mode, long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch) {
        if (limitOffset > endOffset()) {
            return completedFuture(new RemoteRead.Local(endOffset()));
        }
        return switch (mode) {
            case BATCHES -> completedFuture(new RemoteRead.Empty(offset));
            case RECORDS -> read(ReadMode.BATCHES, offset, maxBytes, limitOffset, atLeastOneBatch);
            case MESSAGES -> completedFuture(new RemoteRead.Empty(limitOffset));
        };
    }

    // ------------------------------------------------------------------ lookups by time

    /** The first record whose timestamp is at least {@code timestampMs}. If there is none, search the local log. */
    public CompletableFuture<Optional<TimestampedOffset>> firstAtOrAfter(long timestampMs) {
        return searchByTime(timestampMs, logStartOffset, block -> block.firstReaching(timestampMs, logStartOffset));
    }

    /** The first batch from {@code from} on whose log append time is after {@code timeMs}. */
    public CompletableFuture<Optional<TimestampedOffset>> firstAppendedAfter(long timeMs, long from) {
        long start = Math.max(from, logStartOffset);
        return timeMs == Long.MAX_VALUE
                ? completedFuture(Optional.empty())
                : searchByTime(timeMs + 1, start, block -> block.firstAppendedAfter(timeMs, start));
    }

    /** The first record that has the largest timestamp (KIP-734). It wins a tie with a record of the local log. */
    public CompletableFuture<Optional<TimestampedOffset>> maxTimestamp() {
        var largest = new AtomicLong(BatchFormat.NO_TIMESTAMP);
        // A summary counts only if it cannot include deleted records. The first batch may begin below its object.
        return new BlockSearch<TimestampedOffset>(
                        this,
                        logStartOffset,
                        range -> needsDetail(range.baseOffset() > logStartOffset, range.maxTimestamp(), largest),
                        block -> needsDetail(block.baseOffset() >= logStartOffset, block.maxTimestamp(), largest),
                        block -> onExecutor(() -> {
                            largest.accumulateAndGet(block.largestTimestamp(logStartOffset), Math::max);
                            return Optional.empty();
                        }))
                .run()
                .thenCompose(
                        _ -> largest.get() < 0 ? completedFuture(Optional.empty()) : firstAtOrAfter(largest.get()));
    }

    private static boolean needsDetail(boolean whole, long maxTimestamp, AtomicLong largest) {
        if (whole) {
            largest.accumulateAndGet(maxTimestamp, Math::max);
        }
        return maxTimestamp > largest.get();
    }

    private CompletableFuture<Optional<TimestampedOffset>> searchByTime(
            long timestampMs, long from, Function<Block, Optional<TimestampedOffset>> lookup) {
        return new BlockSearch<TimestampedOffset>(
                        this,
                        from,
                        range -> range.maxTimestamp() >= timestampMs,
                        block -> block.maxTimestamp() >= timestampMs,
                        block -> onExecutor(() -> lookup.apply(block)))
                .run();
    }

    private <T> CompletableFuture<T> onExecutor(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, executor);
    }

    // ------------------------------------------------------------------ leader epochs

    /** The log start offset and its epoch, with timestamp -1. */
    public CompletableFuture<TimestampedOffset> earliest() {
        return epochAt(logStartOffset)
                .thenApply(epoch -> new TimestampedOffset(logStartOffset, BatchFormat.NO_TIMESTAMP, epoch));
    }

    /** The leader epoch that wrote {@code offset}; -1 if it is deleted or not in the remote log. */
    public CompletableFuture<Integer> epochAt(long offset) {
        if (offset < logStartOffset) {
            return completedFuture(BatchFormat.NO_LEADER_EPOCH);
        }
        return objectAt(offset).thenCompose(found -> {
            if (found.isEmpty()) {
                return completedFuture(BatchFormat.NO_LEADER_EPOCH);
            }
            ObjectEntry object = found.get();
            return offset == object.endOffset() - 1
                    ? completedFuture(object.summary().endEpoch())
                    : footer(object).thenApply(footer -> footer.epochAt(offset));
        });
    }

    /**
     * The largest epoch at or below {@code requestedEpoch} and where it ends (KIP-279). Empty, without a request, if no
     * later epoch begins in the remote log: the local log then knows the end.
     */
    public CompletableFuture<Optional<EpochEnd>> endOffsetForEpoch(int requestedEpoch) {
        if (requestedEpoch < 0) {
            return completedFuture(Optional.of(EpochEnd.UNKNOWN));
        }
        return objects(logStartOffset, range -> range.endEpoch() > requestedEpoch)
                .next()
                .thenCompose(object -> object.isEmpty()
                        ? completedFuture(Optional.empty())
                        : footer(object.get()).thenCompose(footer -> endOf(requestedEpoch, footer)));
    }

    private CompletableFuture<Optional<EpochEnd>> endOf(int requestedEpoch, Footer footer) {
        EpochStart next = footer.epochs().stream()
                .filter(epoch -> epoch.epoch() > requestedEpoch)
                .findFirst()
                .orElseThrow();
        long end = Math.max(next.startOffset(), logStartOffset);
        return epochAt(end - 1).thenApply(epoch -> Optional.of(new EpochEnd(epoch < 0 ? requestedEpoch : epoch, end)));
    }
}
