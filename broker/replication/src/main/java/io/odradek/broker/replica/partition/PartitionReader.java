package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.FetchValidation;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads one replica's log for fetch requests, within the limits of the replication rules, the isolation level and the
 * leader replication quota. Confined to its event loop.
 */
final class PartitionReader {
    private final PartitionAccess partition;
    private final ShardContext context;
    private final ShardThrottle throttle;
    private final TopicTraffic traffic;
    private final Runnable beforeRead;
    private final Runnable afterStateChange;
    private final PartitionLog log;
    private final PartitionReplica replica;
    private final PartitionFetchWatchers watches;
    private final CachedTailEstimator tail;
    private final DeliveryDelay delay;
    private boolean throttled;

    /**
     * The outcome of a log read.
     *
     * @param cold whether the slice may not be in the page cache
     */
    private record LogRead(ReadOutcome outcome, boolean cold, List<AbortedTransaction> aborted) {
        static final LogRead NOTHING = new LogRead(new ReadOutcome.Empty(-1), false, List.of());

        @Nullable
        LogSlice slice() {
            return outcome instanceof LogSlice slice ? slice : null;
        }
    }

    /**
     * @param throttle the leader replication quota
     * @param beforeRead called before the log is read
     * @param afterStateChange called after the replica state has changed
     */
    PartitionReader(
            PartitionAccess partition,
            ShardContext context,
            ShardThrottle throttle,
            TopicTraffic traffic,
            PartitionFetchWatchers watches,
            CachedTailEstimator tail,
            DeliveryDelay delay,
            Runnable beforeRead,
            Runnable afterStateChange) {
        this.partition = partition;
        this.context = context;
        this.throttle = throttle;
        this.traffic = traffic;
        this.watches = watches;
        this.tail = tail;
        this.delay = delay;
        this.beforeRead = beforeRead;
        this.afterStateChange = afterStateChange;
        this.log = partition.log();
        this.replica = partition.replica();
    }

    /** Sets whether the topic's configs list this replica in {@code leader.replication.throttled.replicas} (KIP-73). */
    void setThrottled(boolean value) {
        throttled = value;
    }

    /**
     * Whether records sent to this follower count against the quota. They do not if the high watermark waits for it.
     */
    boolean isThrottled(FetchWatch watch) {
        return throttled
                && watch.isFollower()
                && throttle.limited()
                && replica.isLeader()
                && !replica.waitsFor(watch.follower());
    }

    /**
     * @throws PageCacheMissException on a page-cache miss, for a consumer only. A follower gets an empty result
     *     and a later notification: its session must continue, because acknowledgements of other partitions depend on
     *     it
     */
    PartitionReadResult read(FetchWatch.ReadRequest request) throws PageCacheMissException {
        PartitionReadResult read = validateAndRead(request);
        traffic.fetched();
        return read;
    }

    private PartitionReadResult validateAndRead(FetchWatch.ReadRequest request) throws PageCacheMissException {
        if (!watches.attach(request.watch())) {
            return PartitionReadResult.failed(ErrorCode.REPLICA_NOT_AVAILABLE, replica.leader(), replica.leaderEpoch());
        }
        FetchValidation verdict = switch (request.kind()) {
            case CONSUMER ->
                replica.consumerFetch(
                        request.leaderEpoch(),
                        request.lastFetchedEpoch(),
                        request.offset(),
                        request.watch().rack() != null);
            case FOLLOWER_START -> {
                FetchValidation compared = replica.followerFetch(
                        request.watch().follower(),
                        request.watch().brokerEpoch(),
                        request.leaderEpoch(),
                        request.lastFetchedEpoch(),
                        request.offset(),
                        request.flushed(),
                        context.now());
                afterStateChange.run();
                yield compared;
            }
            case FOLLOWER_STREAM -> replica.followerStream(request.leaderEpoch(), request.offset());
        };
        return switch (verdict) {
            case FetchValidation.Rejected(ErrorCode error) -> result(request, error, null, LogRead.NOTHING, false, -1);
            case FetchValidation.Diverging(EpochEnd end) ->
                result(request, ErrorCode.NONE, end, LogRead.NOTHING, false, -1);
            case FetchValidation.Granted(long offset, long limit) -> {
                int preferred = preferredReadReplica(request.watch(), offset);
                long stableLimit = request.watch().readsCommitted() ? Math.min(limit, lastStable()) : limit;
                long visibleLimit = request.kind() == FetchWatch.ReadRequest.Kind.CONSUMER
                        ? delay.visibleLimit(stableLimit)
                        : stableLimit;
                yield preferred < 0
                        ? readLog(request, offset, visibleLimit)
                        : result(request, ErrorCode.NONE, null, LogRead.NOTHING, false, preferred);
            }
        };
    }

    /**
     * Reads the committed batches that hold the offsets from {@code first} to {@code last}, within one segment and
     * {@code bytesMax}. The caller has read them before, so they do not count as traffic.
     *
     * @param minOneBatch whether the first batch is returned even if it is larger
     */
    PartitionReadResult readBetween(
            int leaderEpoch, long first, long last, int bytesMax, boolean minOneBatch, NonBlockingReader reader)
            throws PageCacheMissException {
        ErrorCode leaderError = replica.checkLeader(leaderEpoch);
        if (leaderError != ErrorCode.NONE) {
            return rangeResult(leaderError, LogRead.NOTHING, first);
        }
        if (first < log.logStartOffset()) {
            return rangeResult(ErrorCode.OFFSET_OUT_OF_RANGE, LogRead.NOTHING, first);
        }
        beforeRead.run();
        try {
            LogRead logRead =
                    reader.tryContinueRead(context.now(), () -> findBetween(first, last, bytesMax, minOneBatch));
            return rangeResult(ErrorCode.NONE, logRead, first);
        } catch (LogException e) {
            traffic.fetchFailed();
            context.disk().logFailed(partition, e);
        } catch (IOException e) {
            context.disk().failed(partition, e);
        }
        return rangeResult(ErrorCode.KAFKA_STORAGE_ERROR, LogRead.NOTHING, first);
    }

    private LogRead findBetween(long first, long last, int bytesMax, boolean minOneBatch) throws IOException {
        return logRead(log.read(first, bytesMax, Math.max(first, batchEnd(last)), minOneBatch), List.of());
    }

    private LogRead logRead(ReadOutcome outcome, List<AbortedTransaction> aborted) {
        return new LogRead(outcome, outcome instanceof LogSlice slice && isCold(slice), aborted);
    }

    private boolean isCold(LogSlice slice) {
        long first = slice.firstOffset();
        return tail.isCold(first) || (!tail.isFresh(first, context.now()) && slice.isCold());
    }

    private long batchEnd(long offset) throws IOException {
        if (log.read(offset, 1, replica.highWatermark(), true) instanceof LogSlice batch) {
            try (batch) {
                return batch.nextOffset();
            }
        }
        return replica.highWatermark();
    }

    private PartitionReadResult rangeResult(ErrorCode error, LogRead logRead, long offset) {
        @Nullable LogSlice slice = logRead.slice();
        return new PartitionReadResult(
                error,
                replica.highWatermark(),
                log.logStartOffset(),
                null,
                slice,
                slice == null ? offset : slice.nextOffset(),
                false,
                logRead.cold,
                replica.leader(),
                replica.leaderEpoch(),
                -1,
                -1,
                List.of());
    }

    private long lastStable() {
        return log.committed(replica.highWatermark());
    }

    /** The replica in the consumer's rack that it should read from; -1 to read from this one. */
    private int preferredReadReplica(FetchWatch watch, long offset) {
        @Nullable String rack = watch.rack();
        if (rack == null
                || rack.isEmpty()
                || !context.rules().rackAwareReads()
                || !replica.isLeader()
                || context.brokers().isInRack(context.rules().brokerId(), rack)) {
            return -1;
        }
        return replica.readReplica(offset, id -> context.brokers().isInRack(id, rack));
    }

    private PartitionReadResult readLog(FetchWatch.ReadRequest request, long offset, long limit)
            throws PageCacheMissException {
        FetchWatch watch = request.watch();
        if (limit <= offset) {
            PartitionFetchWatchers.arm(request, offset);
            return emptyResult(request, ErrorCode.NONE, false);
        }
        if (request.bytesMax() <= 0 && !request.minOneBatch()) {
            return emptyResult(request, ErrorCode.NONE, true);
        }
        if (watch.prefetching && watch.isFollower()) {
            return emptyResult(request, ErrorCode.NONE, false);
        }
        boolean isThrottledRead = isThrottled(watch);
        long quotaBytes = isThrottledRead ? throttle.available() : Integer.MAX_VALUE;
        if (quotaBytes <= 0) {
            PartitionFetchWatchers.arm(request, offset);
            watches.awaitQuota(watch);
            return emptyResult(request, ErrorCode.NONE, false);
        }
        if (isThrottledRead) {
            watches.stopAwaitingQuota(watch);
        }
        int bytesMax = (int) Math.min(request.bytesMax(), quotaBytes);
        beforeRead.run();
        try {
            LogRead logRead =
                    watch.reader().tryContinueRead(context.now(), () -> find(request, offset, bytesMax, limit));
            return completeRead(request, logRead, limit, isThrottledRead);
        } catch (PageCacheMissException miss) {
            if (!watch.isFollower()) {
                throw miss;
            }
            watches.notifyAfterPrefetch(watch, miss);
            return emptyResult(request, ErrorCode.NONE, false);
        } catch (LogException e) {
            traffic.fetchFailed();
            context.disk().logFailed(partition, e);
            return emptyResult(request, ErrorCode.KAFKA_STORAGE_ERROR, false);
        }
    }

    private PartitionReadResult completeRead(
            FetchWatch.ReadRequest request, LogRead logRead, long limit, boolean isThrottledRead) {
        return switch (logRead.outcome) {
            case LogSlice slice -> {
                traffic.read(request.watch().isFollower(), slice.sizeInBytes());
                if (isThrottledRead) {
                    throttle.consume(slice.sizeInBytes());
                }
                boolean more = slice.nextOffset() < limit;
                if (!more && (request.watch().isFollower() || request.keepWatching())) {
                    PartitionFetchWatchers.arm(request, slice.nextOffset());
                }
                yield result(request, ErrorCode.NONE, null, logRead, more, -1);
            }
            case ReadOutcome.Empty(long at) -> {
                // Only transaction markers remain, which this client must not keep fetching in a loop.
                if (at == limit) {
                    PartitionFetchWatchers.arm(request, at);
                }
                yield emptyResult(request, ErrorCode.NONE, at < limit);
            }
            case ReadOutcome.OutOfRange _ -> emptyResult(request, ErrorCode.OFFSET_OUT_OF_RANGE, false);
        };
    }

    private LogRead find(FetchWatch.ReadRequest request, long offset, int bytesMax, long limit) throws LogException {
        ReadOutcome outcome = readFor(request, offset, bytesMax, limit);
        if (!(outcome instanceof LogSlice slice) || !request.watch().readsCommitted()) {
            return logRead(outcome, List.of());
        }
        try {
            return logRead(slice, log.aborted(request.offset(), slice.nextOffset()));
        } catch (LogException | RuntimeException e) {
            try {
                slice.close();
            } catch (IOException closeFailure) {
                e.addSuppressed(closeFailure);
            }
            throw e;
        }
    }

    private ReadOutcome readFor(FetchWatch.ReadRequest request, long offset, int bytesMax, long limit)
            throws LogException {
        if (request.kind() != FetchWatch.ReadRequest.Kind.CONSUMER) {
            return log.read(offset, bytesMax, limit, request.minOneBatch());
        }
        return request.watch().supportsMarkers()
                ? log.readRecords(offset, bytesMax, limit, request.minOneBatch())
                : log.readMessages(offset, bytesMax, limit, request.minOneBatch());
    }

    private PartitionReadResult emptyResult(FetchWatch.ReadRequest request, ErrorCode error, boolean more) {
        return result(request, error, null, LogRead.NOTHING, more, -1);
    }

    private PartitionReadResult result(
            FetchWatch.ReadRequest request,
            ErrorCode error,
            @Nullable EpochEnd diverging,
            LogRead logRead,
            boolean more,
            int preferredReplica) {
        @Nullable LogSlice slice = logRead.slice();
        request.watch().sentWatermark = replica.highWatermark();
        return new PartitionReadResult(
                error,
                replica.highWatermark(),
                log.logStartOffset(),
                diverging,
                slice,
                slice == null ? request.offset() : slice.nextOffset(),
                more,
                logRead.cold,
                replica.leader(),
                replica.leaderEpoch(),
                preferredReplica,
                request.watch().isFollower() ? CompactionProgress.toResponse(replica, log) : lastStable(),
                logRead.aborted);
    }
}
