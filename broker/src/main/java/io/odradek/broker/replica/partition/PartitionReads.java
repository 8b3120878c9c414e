package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.FetchVerdict;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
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
 * Reads one replica for those who fetch: as far as the rules grant, and the quota lets pass.
 * Confined to its shard.
 */
final class PartitionReads {
    private final PartitionAccess partition;
    private final ShardTools shard;
    private final ShardThrottle throttle;
    private final TopicTraffic traffic;
    private final Runnable used;
    private final Runnable settle;
    private final PartitionLog log;
    private final PartitionReplica replica;
    private final Watches watches;
    private final HotTail tail;
    private final DeliveryDelay delay;
    private boolean throttled;

    /**
     * What the log has for a reader.
     *
     * @param cold whether a slice may have to come from the disk
     */
    private record Found(ReadOutcome outcome, boolean cold, List<AbortedTransaction> aborted) {
        static final Found NOTHING = new Found(new ReadOutcome.Empty(-1), false, List.of());

        @Nullable
        LogSlice slice() {
            return outcome instanceof LogSlice slice ? slice : null;
        }
    }

    /**
     * @param throttle for what is sent to throttled replicas
     * @param used told before the log is read
     * @param settle told when the rules have learnt something
     */
    PartitionReads(
            PartitionAccess partition,
            ShardTools shard,
            ShardThrottle throttle,
            TopicTraffic traffic,
            Watches watches,
            HotTail tail,
            DeliveryDelay delay,
            Runnable used,
            Runnable settle) {
        this.partition = partition;
        this.shard = shard;
        this.throttle = throttle;
        this.traffic = traffic;
        this.watches = watches;
        this.tail = tail;
        this.delay = delay;
        this.used = used;
        this.settle = settle;
        this.log = partition.log();
        this.replica = partition.replica();
    }

    /** Whether the topic's configs name this replica as one whose sending counts (KIP-73). */
    void throttle(boolean whether) {
        throttled = whether;
    }

    /** Whether what is sent to a follower counts against the quota: not what is waited for. */
    boolean isThrottled(FetchWatch watch) {
        return throttled
                && watch.isFollower()
                && throttle.limited()
                && replica.isLeader()
                && !replica.waitsFor(watch.follower());
    }

    /**
     * @throws ColdRead for a consumer only. A follower is given nothing and told later: its session must go on, for acks
     *     of other partitions wait for it
     */
    PartitionRead read(FetchWatch.Order order) throws ColdRead {
        PartitionRead read = judge(order);
        traffic.fetched();
        return read;
    }

    private PartitionRead judge(FetchWatch.Order order) throws ColdRead {
        if (!watches.attach(order.watch())) {
            return PartitionRead.failed(ErrorCode.REPLICA_NOT_AVAILABLE, replica.leader(), replica.leaderEpoch());
        }
        FetchVerdict verdict = switch (order.kind()) {
            case CONSUMER ->
                replica.consumerFetch(
                        order.leaderEpoch(),
                        order.lastFetchedEpoch(),
                        order.offset(),
                        order.watch().rack() != null);
            case FOLLOWER_START -> {
                FetchVerdict compared = replica.followerFetch(
                        order.watch().follower(),
                        order.watch().brokerEpoch(),
                        order.leaderEpoch(),
                        order.lastFetchedEpoch(),
                        order.offset(),
                        order.flushed(),
                        shard.now());
                settle.run();
                yield compared;
            }
            case FOLLOWER_STREAM -> replica.followerStream(order.leaderEpoch(), order.offset());
        };
        return switch (verdict) {
            case FetchVerdict.Refused(ErrorCode error) -> answer(order, error, null, Found.NOTHING, false, -1);
            case FetchVerdict.Diverging(EpochEnd end) -> answer(order, ErrorCode.NONE, end, Found.NOTHING, false, -1);
            case FetchVerdict.Granted(long offset, long limit) -> {
                int nearer = nearer(order.watch(), offset);
                long decided = order.watch().readsCommitted() ? Math.min(limit, lastStable()) : limit;
                long due = order.kind() == FetchWatch.Order.Kind.CONSUMER ? delay.within(decided) : decided;
                yield nearer < 0
                        ? readLog(order, offset, due)
                        : answer(order, ErrorCode.NONE, null, Found.NOTHING, false, nearer);
            }
        };
    }

    /**
     * The committed batches that hold the offsets from {@code first} to {@code last}, as far as one segment and {@code
     * bytesMax} go. For who has read them before, so they do not count as traffic.
     *
     * @param anyway whether the first batch is given even when it is larger
     */
    PartitionRead between(int leaderEpoch, long first, long last, int bytesMax, boolean anyway, Impatience reader)
            throws ColdRead {
        ErrorCode gate = replica.leaderGate(leaderEpoch);
        if (gate != ErrorCode.NONE) {
            return plain(gate, Found.NOTHING, first);
        }
        if (first < log.logStartOffset()) {
            return plain(ErrorCode.OFFSET_OUT_OF_RANGE, Found.NOTHING, first);
        }
        used.run();
        try {
            Found found = reader.lookOn(shard.now(), () -> findBetween(first, last, bytesMax, anyway));
            return plain(ErrorCode.NONE, found, first);
        } catch (LogException e) {
            traffic.unreadable();
            shard.disk().logFailed(partition, e);
        } catch (IOException e) {
            shard.disk().failed(partition, e);
        }
        return plain(ErrorCode.KAFKA_STORAGE_ERROR, Found.NOTHING, first);
    }

    private Found findBetween(long first, long last, int bytesMax, boolean anyway) throws IOException {
        return found(log.read(first, bytesMax, Math.max(first, batchEnd(last)), anyway), List.of());
    }

    private Found found(ReadOutcome outcome, List<AbortedTransaction> aborted) {
        return new Found(outcome, outcome instanceof LogSlice slice && isCold(slice), aborted);
    }

    private boolean isCold(LogSlice slice) {
        long first = slice.firstOffset();
        return tail.isCold(first) || (!tail.isFresh(first, shard.now()) && slice.isCold());
    }

    private long batchEnd(long offset) throws IOException {
        if (log.read(offset, 1, replica.highWatermark(), true) instanceof LogSlice batch) {
            try (batch) {
                return batch.nextOffset();
            }
        }
        return replica.highWatermark();
    }

    private PartitionRead plain(ErrorCode error, Found found, long offset) {
        @Nullable LogSlice slice = found.slice();
        return new PartitionRead(
                error,
                replica.highWatermark(),
                log.logStartOffset(),
                null,
                slice,
                slice == null ? offset : slice.nextOffset(),
                false,
                found.cold,
                replica.leader(),
                replica.leaderEpoch(),
                -1,
                -1,
                List.of());
    }

    private long lastStable() {
        return log.committed(replica.highWatermark());
    }

    /**
     * The replica in a consumer's rack that it should read from; -1 when it is well served here.
     */
    private int nearer(FetchWatch watch, long offset) {
        @Nullable String rack = watch.rack();
        if (rack == null
                || rack.isEmpty()
                || !shard.rules().readsNearby()
                || !replica.isLeader()
                || shard.brokers().isInRack(shard.rules().brokerId(), rack)) {
            return -1;
        }
        return replica.readReplica(offset, id -> shard.brokers().isInRack(id, rack));
    }

    private PartitionRead readLog(FetchWatch.Order order, long offset, long limit) throws ColdRead {
        FetchWatch watch = order.watch();
        if (limit <= offset) {
            Watches.arm(order, offset);
            return nothing(order, ErrorCode.NONE, false);
        }
        if (order.bytesMax() <= 0 && !order.anyway()) {
            return nothing(order, ErrorCode.NONE, true);
        }
        if (watch.bringing && watch.isFollower()) {
            return nothing(order, ErrorCode.NONE, false);
        }
        boolean counted = isThrottled(watch);
        long room = counted ? throttle.room() : Integer.MAX_VALUE;
        if (room <= 0) {
            Watches.arm(order, offset);
            watches.hold(watch);
            return nothing(order, ErrorCode.NONE, false);
        }
        if (counted) {
            watches.letGo(watch);
        }
        int bytesMax = (int) Math.min(order.bytesMax(), room);
        used.run();
        try {
            Found found = watch.impatience().lookOn(shard.now(), () -> find(order, offset, bytesMax, limit));
            return give(order, found, limit, counted);
        } catch (ColdRead cold) {
            if (!watch.isFollower()) {
                throw cold;
            }
            watches.tellOnceBrought(watch, cold);
            return nothing(order, ErrorCode.NONE, false);
        } catch (LogException e) {
            traffic.unreadable();
            shard.disk().logFailed(partition, e);
            return nothing(order, ErrorCode.KAFKA_STORAGE_ERROR, false);
        }
    }

    private PartitionRead give(FetchWatch.Order order, Found found, long limit, boolean counted) {
        return switch (found.outcome) {
            case LogSlice slice -> {
                traffic.read(order.watch().isFollower(), slice.sizeInBytes());
                if (counted) {
                    throttle.passed(slice.sizeInBytes());
                }
                boolean more = slice.nextOffset() < limit;
                if (!more && (order.watch().isFollower() || order.keepWatching())) {
                    Watches.arm(order, slice.nextOffset());
                }
                yield answer(order, ErrorCode.NONE, null, found, more, -1);
            }
            case ReadOutcome.Empty(long at) -> {
                if (at == limit) { // Nothing but markers, which this client must not ask for again and again.
                    Watches.arm(order, at);
                }
                yield nothing(order, ErrorCode.NONE, at < limit);
            }
            case ReadOutcome.OutOfRange _ -> nothing(order, ErrorCode.OFFSET_OUT_OF_RANGE, false);
        };
    }

    private Found find(FetchWatch.Order order, long offset, int bytesMax, long limit) throws LogException {
        ReadOutcome outcome = readFor(order, offset, bytesMax, limit);
        if (!(outcome instanceof LogSlice slice) || !order.watch().readsCommitted()) {
            return found(outcome, List.of());
        }
        try {
            return found(slice, log.aborted(order.offset(), slice.nextOffset()));
        } catch (LogException | RuntimeException e) {
            try {
                slice.close();
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    private ReadOutcome readFor(FetchWatch.Order order, long offset, int bytesMax, long limit) throws LogException {
        if (order.kind() != FetchWatch.Order.Kind.CONSUMER) {
            return log.read(offset, bytesMax, limit, order.anyway());
        }
        return order.watch().knowsMarkers()
                ? log.readRecords(offset, bytesMax, limit, order.anyway())
                : log.readMessages(offset, bytesMax, limit, order.anyway());
    }

    private PartitionRead nothing(FetchWatch.Order order, ErrorCode error, boolean more) {
        return answer(order, error, null, Found.NOTHING, more, -1);
    }

    private PartitionRead answer(
            FetchWatch.Order order,
            ErrorCode error,
            @Nullable EpochEnd diverging,
            Found found,
            boolean more,
            int preferredReplica) {
        @Nullable LogSlice slice = found.slice();
        order.watch().toldWatermark = replica.highWatermark();
        return new PartitionRead(
                error,
                replica.highWatermark(),
                log.logStartOffset(),
                diverging,
                slice,
                slice == null ? order.offset() : slice.nextOffset(),
                more,
                found.cold,
                replica.leader(),
                replica.leaderEpoch(),
                preferredReplica,
                order.watch().isFollower() ? CompactionProgress.toResponse(replica) : lastStable(),
                found.aborted);
    }
}
