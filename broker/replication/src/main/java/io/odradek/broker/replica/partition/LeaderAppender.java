package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.producer.DeferredMarkers;
import io.odradek.broker.replica.producer.ProducerHistory;
import io.odradek.broker.replica.producer.ProducerLimit;
import io.odradek.broker.replica.producer.TxnMarkerRequest;
import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.request.ShardAppendRequest;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.schedule.ManagedReplica;
import io.odradek.broker.replica.stats.TopicTraffic;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ProducerState;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's write path of one replica: checks and appends produced batches, transaction markers and coordinators'
 * records, and passes them to {@link PendingAcks}. Rejects the first two while the replica is not the leader. Confined
 * to its event loop.
 */
public final class LeaderAppender implements IdleReplicaSweeper.Part {
    private final ManagedReplica host;
    private final PartitionAccess access;
    private final ShardContext context;
    private final ShardMaintenance maintenance;
    private final ReplicaServices shared;
    private final TopicTraffic traffic;
    private final CachedTailEstimator tail;
    private final ProducerLimit producers;
    private final PendingAcks acks;
    private final TransactionVerificationGate transactions;
    private final LeadershipNotifier leadership;
    private final PartitionKey key;
    private final PartitionLog log;
    private final PartitionReplica replica;

    /** Deferred markers are still to be written. No other write may precede them. */
    private boolean markersDue;

    LeaderAppender(
            ManagedReplica host,
            PartitionAccess access,
            ShardContext context,
            ShardMaintenance maintenance,
            ReplicaServices shared,
            TopicTraffic traffic,
            CachedTailEstimator tail,
            ProducerLimit producers,
            PendingAcks acks,
            TransactionVerificationGate transactions,
            LeadershipNotifier leadership) {
        this.host = host;
        this.access = access;
        this.context = context;
        this.maintenance = maintenance;
        this.shared = shared;
        this.traffic = traffic;
        this.tail = tail;
        this.producers = producers;
        this.acks = acks;
        this.transactions = transactions;
        this.leadership = leadership;
        this.key = access.key();
        this.log = access.log();
        this.replica = access.replica();
    }

    /** Appends the batch or fails it, which may have to wait for its transaction's coordinator. Then finishes {@code progress}. */
    public void append(ShardAppendRequest batch, ShardAppendRequest.Item item, ShardAppendRequest.Waiter progress) {
        if (!checkWritable(batch, item)) {
            progress.finish();
        } else if (!transactions.needsVerification(item.records())) {
            writeInOrder(batch, item);
            progress.finish();
        } else {
            transactions.admit(batch, item, refusal -> {
                if (progress.isFinished()) {
                    return;
                }
                if (refusal != null) {
                    noteIfRetriable(item, refusal.error());
                    batch.complete(item.index(), refusal);
                } else if (checkWritable(batch, item)) {
                    writeInOrder(batch, item);
                }
                progress.finish();
            });
        }
    }

    /** The item has timed out before it was appended, and its producer will retry it. */
    public void onTimedOut(ShardAppendRequest.Item item) {
        traffic.rejected(ErrorCode.REQUEST_TIMED_OUT, item.records().remaining());
        noteIfRetriable(item, ErrorCode.REQUEST_TIMED_OUT);
    }

    private boolean checkWritable(ShardAppendRequest batch, ShardAppendRequest.Item item) {
        @Nullable ReadOnlyRefusal refusal = ReadOnlyRefusal.of(context, key.topicId(), access.topic());
        // That error is fatal, and a deposed leader may have missed that the topic has become writable.
        if (refusal != null && !refusal.retriable() && replica.isConfirmedLeader()) {
            reject(
                    batch,
                    item,
                    PartitionAppendResult.failed(
                            ErrorCode.POLICY_VIOLATION, refusal.message(), replica.leader(), replica.leaderEpoch()));
            return false;
        }
        ErrorCode error = refusal != null ? ErrorCode.NOT_LEADER_OR_FOLLOWER : checkAppend(batch.acks() == -1);
        if (error != ErrorCode.NONE) {
            reject(batch, item, errorResult(error));
        }
        return error == ErrorCode.NONE;
    }

    private TopicOwners owners() {
        return new TopicOwners(context.brokers().image());
    }

    private boolean mayReuseSequences(ByteBuffer records) {
        return context.brokers().image().deletedTopics().wasRenamed(key.topicId(), access.topic())
                || mayShareProducerId(records);
    }

    private boolean mayShareProducerId(ByteBuffer records) {
        return !context.brokers().image().mirrors().owners().isEmpty()
                && records.remaining() >= BatchFormat.RECORDS
                && owners().mayShareProducerId(
                                key.topicId(),
                                new RecordBatchView()
                                        .wrap(records, records.position())
                                        .producerId());
    }

    /** A fenced log stays as its new owner has copied it, unless the marker ends a transaction in it. */
    private boolean isNeedlessInFencedLog(TxnMarkerRequest marker) {
        if (!owners().isFenced(key.topicId()) || replica.highWatermark() < log.logEndOffset()) {
            return false;
        }
        @Nullable ProducerState producer = log.producer(marker.producerId());
        return producer == null || !producer.isInTransaction();
    }

    /** Null unless only a mirror may write to the topic. */
    private @Nullable MirrorTopic mirrored() {
        return context.brokers().image().mirrors().readOnly(key.topicId());
    }

    /**
     * Appends the batch, unless it is from a new producer above the limit or must wait for an earlier batch of its
     * producer.
     */
    private void writeInOrder(ShardAppendRequest batch, ShardAppendRequest.Item item) {
        if (!producers.admits(item.records())) {
            String message = shared.producers()
                    .budget()
                    .refuse("a new producer id in %s-%d, which has %d"
                            .formatted(access.topic(), key.partition(), log.producerCount()));
            // Clients retry this error, and know that the batch was not written.
            reject(
                    batch,
                    item,
                    PartitionAppendResult.failed(
                            ErrorCode.NOT_ENOUGH_REPLICAS, message, replica.leader(), replica.leaderEpoch()));
        } else if (shared.unknownProducers()
                .mustRetry(key, item.records(), log::lastSequence, replica.leaderSince(context.now()))) {
            batch.complete(item.index(), errorResult(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        } else if (item.refusal() != null && !log.isDuplicate(item.records())) {
            reject(batch, item, item.refusal());
        } else {
            write(batch, item);
        }
    }

    private void reject(ShardAppendRequest batch, ShardAppendRequest.Item item, PartitionAppendResult result) {
        noteIfRetriable(item, result.error());
        traffic.rejected(result.error(), item.records().remaining());
        batch.complete(item.index(), result);
    }

    /** If the producer will retry it, its later batches must not get ahead. */
    private void noteIfRetriable(ShardAppendRequest.Item item, ErrorCode error) {
        if (error.retriable()) {
            shared.unknownProducers().onRejected(key, item.records(), log::lastSequence);
        } else if (error == ErrorCode.MESSAGE_TOO_LARGE) {
            shared.unknownProducers().onTooLarge(key, item.records(), log::lastSequence);
        }
    }

    private void write(ShardAppendRequest batch, ShardAppendRequest.Item item) {
        if (batch.conflictsWith(log)) {
            batch.complete(item.index(), errorResult(ErrorCode.OFFSET_OUT_OF_RANGE));
            return;
        }
        try {
            skipUsedOffsets();
            switch (context.disk()
                    .isolate(() -> log.appendAsLeader(
                            item.records(),
                            replica.leaderEpoch(),
                            context.wallClockMs(),
                            mayReuseSequences(item.records())))) {
                case AppendOutcome.Appended appended -> {
                    traffic.written(
                            appended.lastOffset() - appended.firstOffset() + 1,
                            item.records().remaining());
                    onLeaderAppend(appended.firstOffset(), item.records().remaining());
                    acks.await(
                            batch,
                            item.index(),
                            appended.firstOffset(),
                            appended.lastOffset(),
                            appended.logAppendTimeMs());
                }
                case AppendOutcome.Duplicate(long first, long last, long timeMs) ->
                    acks.await(batch, item.index(), first, last, timeMs);
                case AppendOutcome.Rejected rejected
                when rejected.reason() == RejectReason.OUT_OF_ORDER_SEQUENCE
                        && replica.mayExplainSequenceGap(context.now()) ->
                    // A sequence gap is fatal to some clients.
                    reject(batch, item, PartitionAppendResult.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, null, -1, -1));
                case AppendOutcome.Rejected rejected ->
                    reject(
                            batch,
                            item,
                            PartitionAppendResult.rejected(rejected, replica.leader(), replica.leaderEpoch()));
            }
        } catch (LogException e) {
            reject(batch, item, errorResult(ErrorCode.KAFKA_STORAGE_ERROR));
            context.disk().logFailed(access, e);
        }
    }

    /** Consumers may have positions beyond the log's end. The gap is left only now, so that an idle partition shows no lag. */
    private void skipUsedOffsets() throws LogException {
        if (log.logEndOffset() + 1 >= replica.unusedOffset()) {
            return;
        }
        for (ByteBuffer empty : BatchBuilder.gap(log.logEndOffset(), replica.unusedOffset(), replica.leaderEpoch())) {
            switch (context.disk().isolate(() -> log.appendAsFollower(empty, context.wallClockMs()))) {
                case AppendOutcome.Appended appended -> onLeaderAppend(appended.firstOffset(), empty.remaining());
                case AppendOutcome refused -> throw new IllegalStateException("A gap was not appended: " + refused);
            }
        }
    }

    /** Whether the batch looks like a retry, but may have other records. Its append then compares it with the stored batch. */
    public boolean needsOriginal(ByteBuffer records) {
        return mayReuseSequences(records) && log.isDuplicate(records);
    }

    /**
     * Returns whether that comparison would wait for the disk. Then this loads the stored batch, and runs {@code retry}.
     *
     * @param reader the same for all attempts of one append
     */
    public boolean prefetchOriginal(ByteBuffer records, NonBlockingReader reader, Runnable retry) {
        try {
            var _ = reader.tryRead(() -> log.hasContentOfOriginal(records));
        } catch (PageCacheMissException miss) {
            context.disk().prefetch(miss, retry);
            return true;
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
        return false;
    }

    /** Writes a transaction marker, which is acknowledged as with acks=all. */
    public void writeMarker(TxnMarkerRequest marker, ShardAppendRequest batch, int index) {
        ErrorCode error = checkAppend(true);
        if (error == ErrorCode.NONE && marker.leaderEpoch() >= 0 && marker.leaderEpoch() != replica.leaderEpoch()) {
            error = ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        // A mirror's log has no transaction of this cluster, although the producer id may be in it.
        if (error != ErrorCode.NONE
                || mirrored() != null
                || transactions.isLate(marker)
                || isNeedlessInFencedLog(marker)) {
            batch.complete(index, errorResult(error));
            return;
        }
        leadership.beforeMarker();
        try {
            AppendOutcome outcome = context.disk()
                    .isolate(() -> log.appendMarker(
                            marker.producerId(),
                            marker.producerEpoch(),
                            new TransactionMarker(marker.commit(), marker.coordinatorEpoch()),
                            replica.leaderEpoch(),
                            context.wallClockMs()));
            if (outcome instanceof AppendOutcome.Appended appended) {
                transactions.onMarker(marker.producerId());
                onLeaderAppend(appended.firstOffset(), TransactionMarker.BATCH_BYTES);
                leadership.afterMarker(marker.producerId(), marker.commit());
                acks.await(batch, index, appended.firstOffset(), appended.lastOffset(), -1);
            } else if (outcome instanceof AppendOutcome.Rejected rejected) {
                batch.complete(
                        index, PartitionAppendResult.rejected(rejected, replica.leader(), replica.leaderEpoch()));
            }
        } catch (LogException e) {
            batch.complete(index, errorResult(ErrorCode.KAFKA_STORAGE_ERROR));
            context.disk().logFailed(access, e);
        }
    }

    private ErrorCode checkAppend(boolean allAcks) {
        ErrorCode error = replica.checkAppend(allAcks);
        return error == ErrorCode.NONE && markersDue ? ErrorCode.KAFKA_STORAGE_ERROR : error;
    }

    /** Called at the start of a leader epoch: ends the transactions that ended while the topic was deleted. */
    void writeDeferredMarkers() {
        if (mirrored() != null) {
            markersDue = false;
            return;
        }
        int epoch = replica.leaderEpoch();
        markersDue = true;
        try {
            for (DeferredMarkers.Due due : DeferredMarkers.of(context.brokers().image(), key, log)) {
                if (log.appendMarker(due.producerId(), due.producerEpoch(), due.marker(), epoch, context.wallClockMs())
                        instanceof AppendOutcome.Appended appended) {
                    onLeaderAppend(appended.firstOffset(), TransactionMarker.BATCH_BYTES);
                }
            }
            markersDue = false;
        } catch (LogException e) {
            context.disk().logFailed(access, e);
            Shard.Timer _ = context.loop()
                    .schedule(
                            () -> {
                                if (!host.isClosed() && replica.isLeader() && replica.leaderEpoch() == epoch) {
                                    writeDeferredMarkers();
                                }
                            },
                            ShardIoScheduler.RETRY_NANOS);
        }
    }

    /** Appends a coordinator's own records to the partition. */
    AppendOutcome appendInternal(ByteBuffer batch, int bytesMax) throws LogException {
        try {
            AppendOutcome outcome = log.appendOwn(batch, replica.leaderEpoch(), context.wallClockMs(), bytesMax);
            if (outcome instanceof AppendOutcome.Appended appended) {
                onLeaderAppend(appended.firstOffset(), batch.remaining());
            }
            return outcome;
        } catch (LogException e) {
            context.disk().logFailed(access, e);
            throw e;
        }
    }

    /**
     * Appends another cluster's batches at their own offsets. Only their leader epochs are replaced, in place: epochs
     * describe this cluster's elections, and no checksum covers them.
     */
    public AppendOutcome appendMirrored(ByteBuffer batches) throws LogException {
        for (var cursor = new BatchCursor(batches); cursor.next(); ) {
            cursor.view().setLeaderEpoch(replica.leaderEpoch());
        }
        long nowMs = context.wallClockMs();
        AppendOutcome outcome = log.appendAsFollower(batches, nowMs, ProducerHistory.writtenMs(-1, true, nowMs));
        if (outcome instanceof AppendOutcome.Appended appended) {
            traffic.written(appended.lastOffset() - appended.firstOffset() + 1, batches.remaining());
            onLeaderAppend(appended.firstOffset(), batches.remaining());
        }
        return outcome;
    }

    /** Called after the leader has appended to its log. */
    private void onLeaderAppend(long from, int bytes) {
        maintenance.files().touch(host);
        long now = context.now();
        tail.onAppend(from, bytes, now);
        access.markWritten(context.usage());
        replica.logChanged(now);
        host.afterStateChange();
        host.scheduleFlush();
    }

    private PartitionAppendResult errorResult(ErrorCode error) {
        @Nullable
        String message = error == ErrorCode.NOT_ENOUGH_REPLICAS
                ? "The in-sync replicas " + replica.isr()
                        + " are fewer than min.insync.replicas, or in fewer racks than min.insync.racks."
                : null;
        return PartitionAppendResult.failed(error, message, replica.leader(), replica.leaderEpoch());
    }

    /** Whether no deferred marker is still to be written. */
    @Override
    public boolean isIdle() {
        return !markersDue;
    }
}
