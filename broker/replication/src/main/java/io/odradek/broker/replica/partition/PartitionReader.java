package io.odradek.broker.replica.partition;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierListener;
import io.odradek.broker.remote.TierMode;
import io.odradek.broker.remote.read.RemoteFetch;
import io.odradek.broker.remote.read.RemoteReader;
import io.odradek.broker.remote.read.RemoteWaiter;
import io.odradek.broker.remote.read.TieredFetchValidator;
import io.odradek.broker.replica.producer.ProducerHistory;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.FetchValidation;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.stats.TopicTraffic;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.remote.ReadMode;
import io.odradek.log.remote.RemoteRead;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads one replica's log for fetch requests, within the limits of the replication rules, the isolation level and the
 * leader replication quota. Confined to its event loop.
 */
final class PartitionReader implements IdleReplicaSweeper.Part {
    /** Clients retry a storage error at once, so it waits this long unless other partitions have records. */
    private static final int REMOTE_ERROR_DELAY_MS = 100;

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
    private @Nullable ProducerHistory history;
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

    /** Has consumers' sessions read again when a new head hides records. */
    TierListener newHeadListener() {
        return new TierListener() {
            private long readableStart = partition.localReadableStart();
            private long logStart = partition.logStartOffset();

            @Override
            public void onHead() {
                if (partition.localReadableStart() != readableStart || partition.logStartOffset() != logStart) {
                    logStart = partition.logStartOffset();
                    readableStart = partition.localReadableStart();
                    watches.wakeConsumers();
                }
            }
        };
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
        if (request.kind() == FetchWatch.ReadRequest.Kind.CONSUMER && redirectsToLeader(request)) {
            return result(request, ErrorCode.NONE, null, LogRead.NOTHING, false, replica.leader());
        }
        @Nullable PartitionTier tier = request.kind() == FetchWatch.ReadRequest.Kind.CONSUMER ? partition.tier() : null;
        @Nullable
        FetchValidation verdict = switch (request.kind()) {
            case CONSUMER -> validateConsumer(request, tier);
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
                if (compared instanceof FetchValidation.Granted) {
                    watches.onFollowerStart(request.watch(), request.offset());
                }
                yield compared;
            }
            case FOLLOWER_STREAM -> validateStream(request);
        };
        return switch (verdict) {
            case null -> loading(request, Objects.requireNonNull(tier));
            case FetchValidation.Rejected(ErrorCode error) -> result(request, error, null, LogRead.NOTHING, false, -1);
            case FetchValidation.Diverging(EpochEnd end) ->
                result(request, ErrorCode.NONE, end, LogRead.NOTHING, false, -1);
            case FetchValidation.Granted(long offset, long limit) -> {
                long stableLimit = request.watch().readsCommitted() ? Math.min(limit, lastStable()) : limit;
                if (tier != null && offset < tier.localReadableStart()) {
                    yield readRemote(request, tier, offset, stableLimit);
                }
                int preferred = preferredReadReplica(request.watch(), offset);
                long visibleLimit = request.kind() == FetchWatch.ReadRequest.Kind.CONSUMER
                        ? delay.visibleLimit(stableLimit)
                        : stableLimit;
                yield preferred < 0
                        ? readLog(request, offset, visibleLimit)
                        : result(request, ErrorCode.NONE, null, LogRead.NOTHING, false, preferred);
            }
        };
    }

    /** A tiered leader can be reopened within its epoch, and counts a follower's progress only after a new comparison. */
    private FetchValidation validateStream(FetchWatch.ReadRequest request) {
        FetchValidation verdict = replica.followerStream(request.leaderEpoch(), request.offset());
        return partition.tier() != null
                        && verdict instanceof FetchValidation.Granted
                        && !replica.hasCompared(
                                request.watch().follower(), request.watch().brokerEpoch())
                ? new FetchValidation.Rejected(ErrorCode.UNKNOWN_LEADER_EPOCH)
                : verdict;
    }

    /**
     * After an error, Java consumers before 3.4 stay with their read replica for minutes. One that names a rack follows a preferred read
     * replica, which others may not.
     */
    private boolean redirectsToLeader(FetchWatch.ReadRequest request) {
        @Nullable String rack = request.watch().rack();
        return rack != null
                && !rack.isEmpty()
                && replica.defersToLeaderAt(request.offset())
                && replica.checkLeader(request.leaderEpoch()) == ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    /** Null while the validation waits for the remote log. */
    private @Nullable FetchValidation validateConsumer(FetchWatch.ReadRequest request, @Nullable PartitionTier tier) {
        long offset = replica.resumeOffset(request.offset(), partition.logStartOffset());
        boolean anyReplica = request.watch().rack() != null && !replica.defersToLeaderAt(offset);
        return tier == null
                ? replica.consumerFetch(request.leaderEpoch(), request.lastFetchedEpoch(), offset, anyReplica)
                : TieredFetchValidator.validate(
                        tier, request.leaderEpoch(), request.lastFetchedEpoch(), offset, anyReplica, watches);
    }

    /** A miss is a result, not an exception, because the fetch's other partitions must not wait for it. */
    private PartitionReadResult readRemote(FetchWatch.ReadRequest request, PartitionTier tier, long offset, long limit)
            throws PageCacheMissException {
        FetchWatch watch = request.watch();
        if (limit <= offset || (request.bytesMax() <= 0 && !request.minOneBatch())) {
            return readLog(request, offset, limit); // It reads nothing.
        }
        watch.disarm();
        watch.awaitsRemote = false;
        var fetch = new RemoteFetch(
                watch.supportsMarkers() ? ReadMode.RECORDS : ReadMode.MESSAGES,
                offset,
                Long.MAX_VALUE,
                limit,
                request.bytesMax(),
                request.minOneBatch(),
                delay.delayMs());
        return switch (RemoteReader.of(tier).read(fetch, watches)) {
            case RemoteFetch.Batches(var read) -> completeRemoteRead(request, tier, read, limit);
            case RemoteFetch.Empty(long at) ->
                completeRead(request, new LogRead(new ReadOutcome.Empty(at), false, List.of()), limit, false);
            case RemoteFetch.Local(long at) -> readLog(request, at, delay.visibleLimit(limit));
            case RemoteFetch.Unavailable.LOADING -> loading(request, tier);
            case RemoteFetch.Unavailable.NOT_DUE -> {
                watch.awaitsRemote = true;
                yield emptyResult(request, ErrorCode.NONE, false);
            }
            case RemoteFetch.Unavailable.FAILED -> {
                traffic.fetchFailed();
                yield emptyResult(request, ErrorCode.KAFKA_STORAGE_ERROR, true).withRemoteWait(REMOTE_ERROR_DELAY_MS);
            }
        };
    }

    /** If the batches begin with a producer reset that the consumer must not be sent, it reads again after that. */
    private PartitionReadResult completeRemoteRead(
            FetchWatch.ReadRequest request, PartitionTier tier, RemoteRead.Batches read, long limit)
            throws PageCacheMissException {
        LogSlice slice = read.slice();
        try {
            slice = request.watch().hidesResets() ? slice.beforeProducerReset() : slice;
            if (slice.sizeInBytes() == 0) {
                slice.close();
                long next = Math.max(slice.firstOffset(), slice.nextOffset()) + 1;
                return next < tier.localReadableStart()
                        ? readRemote(request, tier, next, limit)
                        : readLog(request, next, delay.visibleLimit(limit));
            }
        } catch (IOException _) {
            // The cache has revoked the slice, so sending it fails too.
        }
        List<AbortedTransaction> aborted = request.watch().readsCommitted() ? read.aborted() : List.of();
        return completeRead(request, new LogRead(slice, false, aborted), limit, false);
    }

    private PartitionReadResult loading(FetchWatch.ReadRequest request, PartitionTier tier) {
        request.watch().awaitsRemote = true;
        return emptyResult(request, ErrorCode.NONE, true)
                .withRemoteWait(tier.services().settings().fetchMaxWaitMs());
    }

    /**
     * Reads the committed batches that hold the offsets from {@code first} to {@code last}, within one segment or block and
     * {@code bytesMax}. The caller has read them before, so they do not count as traffic.
     *
     * @param minOneBatch whether the first batch is returned even if it is larger
     * @param waiter called if the result {@linkplain PartitionReadResult#isLoading is loading}
     */
    PartitionReadResult readBetween(
            int leaderEpoch,
            long first,
            long last,
            int bytesMax,
            boolean minOneBatch,
            NonBlockingReader reader,
            RemoteWaiter waiter)
            throws PageCacheMissException {
        ErrorCode leaderError = replica.checkLeader(leaderEpoch);
        if (leaderError != ErrorCode.NONE) {
            return rangeResult(leaderError, LogRead.NOTHING, first);
        }
        if (first < partition.logStartOffset()) {
            return rangeResult(ErrorCode.OFFSET_OUT_OF_RANGE, LogRead.NOTHING, first);
        }
        @Nullable PartitionTier tier = partition.tier();
        if (tier == null || first >= tier.localReadableStart()) {
            return readLocalBetween(first, last, bytesMax, minOneBatch, reader);
        }
        var fetch = new RemoteFetch(ReadMode.BATCHES, first, last, replica.highWatermark(), bytesMax, minOneBatch, 0);
        return switch (RemoteReader.of(tier).read(fetch, waiter)) {
            case RemoteFetch.Batches(var read) ->
                rangeResult(ErrorCode.NONE, new LogRead(read.slice(), false, List.of()), first);
            case RemoteFetch.Empty _ -> rangeResult(ErrorCode.NONE, LogRead.NOTHING, first);
            case RemoteFetch.Local(long at) -> readLocalBetween(at, Math.max(at, last), bytesMax, minOneBatch, reader);
            case RemoteFetch.Unavailable.LOADING, RemoteFetch.Unavailable.NOT_DUE ->
                rangeResult(ErrorCode.NONE, LogRead.NOTHING, first)
                        .withRemoteWait(tier.services().settings().fetchMaxWaitMs());
            case RemoteFetch.Unavailable.FAILED -> rangeResult(ErrorCode.KAFKA_STORAGE_ERROR, LogRead.NOTHING, first);
        };
    }

    private PartitionReadResult readLocalBetween(
            long first, long last, int bytesMax, boolean minOneBatch, NonBlockingReader reader)
            throws PageCacheMissException {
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
        ReadOutcome outcome = log.read(first, bytesMax, Math.max(first, batchEnd(last)), minOneBatch);
        return new LogRead(outcome, outcome instanceof LogSlice slice && isCold(slice), List.of());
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
                partition.logStartOffset(),
                null,
                slice,
                slice == null ? offset : slice.nextOffset(),
                false,
                logRead.cold,
                replica.leader(),
                replica.leaderEpoch(),
                PartitionReadResult.ForConsumer.UNKNOWN,
                0);
    }

    /** Followers copy the local start. A follower that has not seen the head yet does not know the whole log's start. */
    private long logStartFor(FetchWatch watch) {
        if (watch.isFollower()) {
            return log.logStartOffset();
        }
        return partition.tierMode() == TierMode.ACTIVATING && !replica.isLeader() ? -1 : partition.logStartOffset();
    }

    private long lastStable() {
        return log.committed(replica.highWatermark());
    }

    private boolean isSegmentsBehind(FetchWatch.ReadRequest request) {
        return log.segmentEnd(request.offset())
                < (request.watch().readsCommitted() ? lastStable() : replica.highWatermark());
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
        } catch (IOException e) {
            traffic.fetchFailed();
            context.disk().failed(partition, e);
        }
        return emptyResult(request, ErrorCode.KAFKA_STORAGE_ERROR, false);
    }

    private PartitionReadResult completeRead(
            FetchWatch.ReadRequest request, LogRead logRead, long limit, boolean isThrottledRead) {
        return switch (logRead.outcome) {
            case LogSlice slice -> {
                if (isThrottledRead) {
                    throttle.consume(slice.sizeInBytes());
                }
                boolean more = slice.nextOffset() < limit;
                if (!more && request.keepWatching()) {
                    PartitionFetchWatchers.arm(request, slice.nextOffset());
                } else if (!more) {
                    PartitionFetchWatchers.offer(request, slice.nextOffset());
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

    private LogRead find(FetchWatch.ReadRequest request, long offset, int bytesMax, long limit) throws IOException {
        boolean skipsResets = request.watch().hidesResets() && log.mayHaveProducerResetFrom(offset);
        ReadOutcome outcome = skipsResets
                ? log.readAfterProducerResets(offset, bytesMax, limit, request.minOneBatch())
                : readFor(request, offset, bytesMax, limit);
        if (!(outcome instanceof LogSlice slice)) {
            return new LogRead(outcome, false, List.of());
        }
        try {
            List<AbortedTransaction> aborted =
                    request.watch().readsCommitted() ? log.aborted(offset, slice.nextOffset()) : List.of();
            boolean cold = isCold(slice);
            // The I/O thread that verifies a cold slice finds the first reset at no cost.
            return new LogRead(skipsResets && !cold ? slice.beforeProducerReset() : slice, cold, aborted);
        } catch (IOException | RuntimeException e) {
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
                logStartFor(request.watch()),
                diverging,
                slice,
                slice == null ? request.offset() : slice.nextOffset(),
                more,
                logRead.cold,
                replica.leader(),
                replica.leaderEpoch(),
                request.watch().isFollower()
                        ? new PartitionReadResult.ForFollower(
                                cleanedByAll(replica, log), producerHistoryEnd(request.watch(), slice), traffic)
                        : new PartitionReadResult.ForConsumer(
                                lastStable(),
                                logRead.aborted,
                                preferredReplica,
                                more && isSegmentsBehind(request),
                                traffic),
                0);
    }

    /** -1 unless the follower is catching up, and the slice has batches of the log's history. */
    private long producerHistoryEnd(FetchWatch follower, @Nullable LogSlice slice) {
        if (slice == null || replica.waitsFor(follower.follower())) {
            return -1;
        }
        if (history == null) {
            history = new ProducerHistory();
        }
        long end = history.endOffset(replica, log, context.wallClockMs());
        return slice.firstOffset() < end ? end : -1;
    }

    /** Whether no quota is configured. */
    @Override
    public boolean isIdle() {
        return !throttled;
    }

    /** -1 if unknown. */
    private static long cleanedByAll(PartitionReplica leader, PartitionLog log) {
        long offset = Math.max(leader.cleanedByAll(), log.compactedByAll());
        return offset > 0 ? offset : -1;
    }
}
