package io.odradek.broker.replica.partition;

import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.replica.rules.AlterIsrResult;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.IsrProposal;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.broker.replica.throttle.ThrottledReplicas;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One replica and its log on this broker, like Apache's Partition. It appends records, applies the rules of
 * {@link PartitionReplica}, completes waiting produce and fetch requests, and schedules group commits. Confined to its
 * event loop.
 */
public final class HostedPartition extends ManagedReplica implements FetchWatch.WatchedReplica {
    /**
     * The services that all replicas of an event loop share.
     *
     * @param setThrottled the leader replication quota
     * @param traffic the produce and fetch counters
     * @param leaderships the coordinators that keep state in partitions, by topic
     * @param transactions verifies a transaction before its first records are appended
     * @param onProgress called when a follower has progress to report to its leader
     * @param verify checks and repairs the segment of an offset
     */
    public record SharedServices(
            UnknownProducerGuard unknownProducers,
            HeapBudget producerBudget,
            RecentWriteWindow recentWriteWindow,
            ShardThrottle setThrottled,
            ShardTraffic traffic,
            Map<String, LeadershipListener> leaderships,
            AlterPartitionManager isr,
            TransactionVerifier transactions,
            Consumer<PartitionKey> onProgress,
            TruncationGuard truncations,
            CorruptionListener corruptionListener,
            ObjLongConsumer<PartitionAccess> verify) {}

    private final ShardContext context;
    private final ShardMaintenance maintenance;
    private final SharedServices shared;
    private final PartitionAccess access;
    private final PartitionKey key;
    private final PartitionLog log;
    private final PartitionReplica replica;
    private final TopicTraffic traffic;
    private final PendingAcks acks;
    private final FlushSchedule flushes;
    private final PendingDeleteRecords deletions = new PendingDeleteRecords();
    private final PartitionFetchWatchers watches;
    private final CachedTailEstimator tail;
    private final DeliveryDelay delay;
    private final PartitionReader reads;
    private final GroupCommit groupCommit;
    private final PartitionCleaner compaction;
    private final TransactionVerificationGate transactions;
    private final LeadershipNotifier leadership;
    private final ProducerLimit producers;
    private long lastWatermark;
    private long lastStableOffset;
    private long lastLogEnd;
    private long leaderHighWatermark;
    private long checkpointedWatermark = -1;
    private boolean closed;
    private boolean followerThrottled;
    private boolean inSync;
    private boolean retentionPending;
    private boolean joinedLeader;

    public HostedPartition(
            ShardContext context,
            ShardMaintenance maintenance,
            SharedServices shared,
            PartitionKey key,
            String topic,
            PartitionLog log,
            long watermark) {
        this.context = context;
        this.maintenance = maintenance;
        this.shared = shared;
        this.key = key;
        this.log = log;
        this.producers = new ProducerLimit(shared.producerBudget(), log);
        this.replica = new PartitionReplica(context.rules(), context.brokers(), new ReplicaLogAdapter(log), watermark);
        this.access = new PartitionAccess(key, topic, replica, log);
        log.whenUnusable(this::onLogFailed);
        this.traffic = shared.traffic().addPartition(topic);
        this.flushes = new FlushSchedule(log, context.loop(), this::flush);
        this.acks = new PendingAcks(replica, log, context.durability(), flushes);
        this.tail = new CachedTailEstimator(shared.recentWriteWindow());
        this.watches = new PartitionFetchWatchers(
                this,
                access,
                context.iteration(),
                context.disk(),
                shared.setThrottled(),
                context.rules().rackAwareReads());
        this.delay = new DeliveryDelay(
                access, context, this::touchFiles, () -> context.iteration().queueNotification(this));
        this.reads = new PartitionReader(
                access,
                context,
                shared.setThrottled(),
                traffic,
                watches,
                tail,
                delay,
                this::touchFiles,
                this::afterStateChange);
        this.groupCommit = new GroupCommit(this, access, maintenance, context.disk(), this::onFlushed);
        this.compaction = new PartitionCleaner(access, context.loop(), context.disk(), this::flush, this::onCompacted);
        this.transactions = new TransactionVerificationGate(access, context.loop(), shared.transactions());
        this.leadership = new LeadershipNotifier(
                access,
                shared.leaderships(),
                this::appendInternal,
                this::deleteInternalRecords,
                transactions,
                offset -> shared.verify().accept(access, offset));
    }

    private void onLogFailed(LogException cause) {
        context.disk().onLogUnusable(access, cause);
        if (cause.category() == LogException.Category.CORRUPT) {
            shared.corruptionListener().unreadable(access);
        }
    }

    /** The replica state and its log, for callers that need nothing else. */
    public PartitionAccess access() {
        return access;
    }

    public PartitionKey key() {
        return key;
    }

    public String topic() {
        return access.topic();
    }

    public PartitionLog log() {
        return log;
    }

    public PartitionCleaner compaction() {
        return compaction;
    }

    public boolean isCompacted() {
        return compaction.isEnabled();
    }

    public PartitionReplica replica() {
        return replica;
    }

    // ------------------------------------------------------------------ role

    public void apply(PartitionImage image, int minIsr) {
        PartitionReplica.RoleChange roleChange = replica.apply(image, minIsr, context.now());
        if (roleChange != PartitionReplica.RoleChange.NONE) {
            inSync = image.isr().contains(context.rules().brokerId());
        }
        if (roleChange == PartitionReplica.RoleChange.NEW_EPOCH) {
            onRoleEnded();
            if (replica.isLeader()) {
                if (context.durability() == Durability.SYNC) {
                    flush();
                }
                leadership.onBecomeLeader();
            }
        }
        afterStateChange();
    }

    private void onRoleEnded() {
        leaderHighWatermark = 0;
        leadership.onResign();
        transactions.onRoleEnded();
        acks.onRoleEnded();
        deletions.onRoleEnded();
        watches.fireAll();
    }

    @Override
    public void tick() {
        replica.tick(context.now());
        afterStateChange();
    }

    @Override
    public boolean needsTicks() {
        return replica.needsTicks();
    }

    private void onAlterPartitionResult(AlterIsrResult result) {
        replica.onAlterIsrResult(result, context.now());
        afterStateChange();
    }

    /**
     * Runs after every change of the replica state: completes acknowledgements, sends ISR proposals, and schedules
     * notifications and checkpoints.
     */
    void afterStateChange() {
        producers.update();
        acks.completeCommitted();
        if (compaction.isEnabled() && replica.isLeader()) {
            cleanedByAll(log.cleanedTo());
        }
        if (!deletions.isEmpty() && replica.isLeader()) {
            deletions.onLowWatermark(replica.lowWatermark());
        }
        @Nullable IsrProposal proposal = replica.takeProposal();
        if (proposal != null) {
            shared.isr().propose(key, proposal, result -> context.loop().execute(() -> onAlterPartitionResult(result)));
        }
        if (replica.highWatermark() != lastWatermark || log.logEndOffset() != lastLogEnd) {
            lastWatermark = replica.highWatermark();
            lastStableOffset = log.committed(lastWatermark);
            lastLogEnd = log.logEndOffset();
            if (!watches.isEmpty()) {
                context.iteration().queueNotification(this);
            }
        }
        if (lastWatermark != checkpointedWatermark) {
            maintenance.checkpoints().queue(this);
        }
        if (!ticking && needsTicks()) {
            maintenance.replicaTicker().start(this);
        }
        leadership.onHighWatermark();
        if (watches.anyThrottled()) {
            watches.release(watch -> !reads.isThrottled(watch));
        }
    }

    // ------------------------------------------------------------------ throttles (KIP-73)

    /** Sets whether the topic's configs throttle this replica as a leader and as a follower. */
    public void setThrottled(ThrottledReplicas asLeader, ThrottledReplicas asFollower) {
        int self = context.rules().brokerId();
        reads.setThrottled(asLeader.covers(key.partition(), self));
        followerThrottled = asFollower.covers(key.partition(), self);
        afterStateChange();
    }

    /** Whether its fetches count against the follower replication quota, if one is set. */
    public boolean isThrottledFollower() {
        return followerThrottled && !inSync;
    }

    // ------------------------------------------------------------------ produce

    /** Returns false if the records' buffer is still needed; its release is then signalled later. */
    public boolean append(ShardAppendRequest batch, ShardAppendRequest.Item item) {
        if (!checkWritable(batch, item)) {
            return true;
        }
        if (transactions.needsVerification(item.records())) {
            return transactions.admit(batch, item, () -> {
                if (checkWritable(batch, item)) {
                    writeInOrder(batch, item);
                }
            });
        }
        writeInOrder(batch, item);
        return true;
    }

    private boolean checkWritable(ShardAppendRequest batch, ShardAppendRequest.Item item) {
        ErrorCode error = replica.checkAppend(batch.acks() == -1);
        if (error != ErrorCode.NONE) {
            traffic.rejected(error, item.records().remaining());
            shared.unknownProducers().onRejected(key, item.records(), log::lastSequence);
            batch.complete(item.index(), errorResult(error));
        }
        return error == ErrorCode.NONE;
    }

    /**
     * Appends the batch, unless it is from a new producer above the limit or must wait for an earlier batch of its
     * producer.
     */
    private void writeInOrder(ShardAppendRequest batch, ShardAppendRequest.Item item) {
        if (!producers.admits(item.records())) {
            String message = shared.producerBudget().refuse("a new producer id in " + topic() + "-" + key.partition());
            traffic.rejected(ErrorCode.POLICY_VIOLATION, item.records().remaining());
            batch.complete(
                    item.index(),
                    PartitionAppendResult.failed(
                            ErrorCode.POLICY_VIOLATION, message, replica.leader(), replica.leaderEpoch()));
        } else if (shared.unknownProducers().mustRetry(key, item.records(), log::lastSequence)) {
            batch.complete(item.index(), errorResult(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        } else {
            write(batch, item);
        }
    }

    private void write(ShardAppendRequest batch, ShardAppendRequest.Item item) {
        try {
            switch (log.appendAsLeader(item.records(), replica.leaderEpoch(), context.wallClockMs())) {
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
                        && !context.brokers().hasLease() -> {
                    // The missing batches may be on a newer leader, and a sequence gap is fatal to some clients.
                    traffic.rejected(
                            ErrorCode.NOT_LEADER_OR_FOLLOWER, item.records().remaining());
                    batch.complete(
                            item.index(), PartitionAppendResult.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, null, -1, -1));
                }
                case AppendOutcome.Rejected rejected -> {
                    traffic.rejected(
                            AppendErrorCodes.code(rejected.reason()),
                            item.records().remaining());
                    batch.complete(
                            item.index(),
                            PartitionAppendResult.rejected(rejected, replica.leader(), replica.leaderEpoch()));
                }
            }
        } catch (LogException e) {
            traffic.rejected(ErrorCode.KAFKA_STORAGE_ERROR, item.records().remaining());
            batch.complete(item.index(), errorResult(ErrorCode.KAFKA_STORAGE_ERROR));
            context.disk().logFailed(access, e);
        }
    }

    /** Writes a transaction marker, which is acknowledged as with acks=all. */
    public void writeMarker(TxnMarkerRequest marker, ShardAppendRequest batch, int index) {
        ErrorCode error = replica.checkAppend(true);
        if (error == ErrorCode.NONE && marker.leaderEpoch() >= 0 && marker.leaderEpoch() != replica.leaderEpoch()) {
            error = ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (error != ErrorCode.NONE || transactions.isLate(marker)) {
            batch.complete(index, errorResult(error));
            return;
        }
        leadership.beforeMarker();
        try {
            AppendOutcome outcome = log.appendMarker(
                    marker.producerId(),
                    marker.producerEpoch(),
                    new TransactionMarker(marker.commit(), marker.coordinatorEpoch()),
                    replica.leaderEpoch(),
                    context.wallClockMs());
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

    private void touchFiles() {
        maintenance.files().touch(this);
    }

    /** Called after the leader has appended to its log. */
    private void onLeaderAppend(long from, int bytes) {
        touchFiles();
        long now = context.now();
        tail.onAppend(from, bytes, now);
        replica.logChanged(now);
        afterStateChange();
        scheduleFlush();
    }

    /** If acknowledgements wait for an fsync, everything appended in one event-loop iteration is flushed at its end. */
    private void scheduleFlush() {
        if (context.durability() == Durability.SYNC || flushes.appended()) {
            context.iteration().queueFlush(this);
        }
    }

    /** Sets {@code flush.messages} and {@code flush.ms}. The sync policy flushes every append anyway. */
    public void setFlushIntervals(long messages, long intervalMs) {
        if (context.durability() == Durability.PAGE_CACHE) {
            flushes.configure(messages, intervalMs);
            scheduleFlush();
        }
    }

    /** The log end offset that a follower reports as its progress. */
    public long acknowledgeable() {
        return flushes.acknowledgeable();
    }

    /** Appends a coordinator's own records to the partition. */
    private AppendOutcome appendInternal(ByteBuffer batch, int bytesMax) throws LogException {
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

    private void deleteInternalRecords(long before) {
        context.loop().execute(() -> {
            if (!closed) {
                deleteRecords(before, 0, (_, _, _) -> {});
            }
        });
    }

    private PartitionAppendResult errorResult(ErrorCode error) {
        @Nullable
        String message = error == ErrorCode.NOT_ENOUGH_REPLICAS
                ? "The in-sync replicas " + replica.isr() + " are fewer than min.insync.replicas."
                : null;
        return PartitionAppendResult.failed(error, message, replica.leader(), replica.leaderEpoch());
    }

    // ------------------------------------------------------------------ fetch

    @Override
    public PartitionReadResult read(FetchWatch.ReadRequest request) throws PageCacheMissException {
        return reads.read(request);
    }

    /** See {@link PartitionReader#readBetween}. */
    public PartitionReadResult readBetween(
            int leaderEpoch, long first, long last, int bytesMax, boolean minOneBatch, NonBlockingReader reader)
            throws PageCacheMissException {
        return reads.readBetween(leaderEpoch, first, last, bytesMax, minOneBatch, reader);
    }

    /** Sets how long after its append a record becomes visible to consumers. */
    public void setDeliveryDelay(long delayMs) {
        if (delay.set(delayMs)) {
            watches.invalidateReadAhead();
        }
    }

    @Override
    public void detach(FetchWatch watch) {
        watches.detach(watch);
    }

    @Override
    void notifyWatchers() {
        watches.notifyNewData(lastLogEnd, lastWatermark, lastStableOffset, delay);
    }

    @Override
    public void progress(FetchWatch watch, int leaderEpoch, long logEnd, long flushed) {
        if (watch.watchedReplica == this
                && replica.followerProgress(
                        watch.follower(), watch.brokerEpoch(), leaderEpoch, logEnd, flushed, context.now())) {
            afterStateChange();
        }
    }

    public void followerLogStart(FetchWatch watch, int requestEpoch, long offset) {
        replica.followerLogStart(watch.follower(), watch.brokerEpoch(), requestEpoch, offset);
        if (!deletions.isEmpty()) {
            afterStateChange();
        }
    }

    // ------------------------------------------------------------------ delete records

    /**
     * Makes {@code before} the first readable offset, here and on every in-sync replica.
     *
     * @param before -1 for the high watermark
     */
    public void deleteRecords(long before, int index, DeleteRecordsSink sink) {
        ErrorCode error = replica.checkLeader(-1);
        if (error != ErrorCode.NONE) {
            sink.deleted(index, error, -1);
            return;
        }
        long start = before == -1 ? replica.highWatermark() : before;
        if (start < 0 || start > replica.highWatermark()) {
            sink.deleted(index, ErrorCode.OFFSET_OUT_OF_RANGE, -1);
            return;
        }
        try {
            advanceLogStart(start);
        } catch (LogException e) {
            sink.deleted(index, ErrorCode.KAFKA_STORAGE_ERROR, -1);
            context.disk().logFailed(access, e);
            return;
        }
        deletions.add(start, index, sink);
        afterStateChange();
    }

    /**
     * Deletes the records that {@code retention} no longer keeps. Only the leader decides this and followers copy its
     * log start offset, so that all replicas start at the same offset.
     *
     * @param retention evaluated again after waiting for the disk, because the topic config may have changed
     */
    public void enforceRetention(Supplier<Retention> retention) {
        if (!retentionPending) {
            enforceRetention(retention, new NonBlockingReader());
        }
    }

    private void enforceRetention(Supplier<Retention> retentionSupplier, NonBlockingReader reader) {
        retentionPending = false;
        Retention retention = retentionSupplier.get();
        if (closed || !replica.isLeader() || retention.isForever()) {
            return;
        }
        try {
            long start = log.logStartOffset();
            // A cluster that has never had a share group does not pay for reading every expired segment.
            boolean thorough =
                    context.brokers().image().topic(CoordinatorTopics.SHARES).isPresent();
            advanceLogStart(reader.tryRead(() ->
                    log.retentionStartOffset(retention, replica.highWatermark(), context.wallClockMs(), thorough)));
            if (log.logStartOffset() > start) {
                ReplicaEventLogger.retentionDeleted(access, start);
            }
        } catch (PageCacheMissException miss) {
            retentionPending = true;
            context.disk().prefetchSerially(miss, () -> enforceRetention(retentionSupplier, reader));
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
    }

    /** Expires the producer ids that were idle for {@code producer.id.expiration.ms}. */
    public void expireProducers() {
        log.expireProducers(context.wallClockMs());
        producers.update();
    }

    private void advanceLogStart(long start) throws LogException {
        if (start <= log.logStartOffset()) {
            return;
        }
        context.disk().delete(access, log.advanceLogStart(start, context.wallClockMs()));
        maintenance.checkpoints().queue(this);
        watches.invalidateReadAhead();
        if (replica.isLeader()) {
            watches.notifyOffsets();
        }
    }

    // ------------------------------------------------------------------ follower

    /**
     * Appends batches fetched from the leader. Returns false if the log rejects them; the follower must then restart
     * its fetch.
     */
    public boolean appendFromLeader(ByteBuffer batches) throws LogException {
        long endBefore = log.logEndOffset();
        AppendOutcome outcome = log.appendAsFollower(batches, context.wallClockMs());
        if (outcome instanceof AppendOutcome.Rejected(var reason, String message, var _)) {
            ReplicaEventLogger.rejectedFromLeader(access, reason, message);
            return false;
        }
        touchFiles();
        if (!inSync) {
            producers.catchingUp(context.wallClockMs());
        }
        traffic.replicatedIn(batches.remaining());
        long now = context.now();
        tail.onAppend(endBefore, batches.remaining(), now);
        replica.logChanged(now);
        scheduleFlush();
        return true;
    }

    /** Applies the leader's high watermark and log start offset, which arrive with or without records. */
    public void updateLeaderOffsets(int epoch, long highWatermark, long leaderLogStart) throws LogException {
        if (!replica.updateLeaderWatermark(epoch, highWatermark)) {
            return;
        }
        leaderHighWatermark = highWatermark;
        if (leaderLogStart > log.logStartOffset()
                && leaderLogStart <= Math.min(replica.highWatermark(), log.logEndOffset())) {
            advanceLogStart(leaderLogStart);
            shared.onProgress().accept(key);
        }
        afterStateChange();
    }

    /**
     * Truncates after the leader has reported a diverging epoch. Returns false if nothing can be truncated now. If a
     * flush must come first, the follower fetches again once it is done.
     */
    public boolean truncate(EpochEnd leaderEnd) throws LogException {
        long before = log.logEndOffset();
        long target = replica.truncationTarget(leaderEnd);
        TruncationGuard.TruncationDecision truncationDecision =
                shared.truncations().decide(access, leaderEnd, target);
        if (truncationDecision == TruncationGuard.TruncationDecision.REFUSE) {
            shared.corruptionListener().leaderLacksCommitted(access, leaderEnd.endOffset());
        }
        if (truncationDecision != TruncationGuard.TruncationDecision.TRUNCATE) {
            return false;
        }
        if (!log.isReadyToTruncate(target)) {
            flush();
            return true;
        }
        log.truncateTo(target);
        shared.truncations().forget(access);
        flush();
        ReplicaEventLogger.truncation(access, before, replica.onTruncated());
        afterStateChange();
        return log.logEndOffset() < before;
    }

    /** This replica is in the ISR, which settles any doubt about its log. */
    public void confirm() {
        try {
            log.integrity().confirm();
            flush();
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
    }

    /**
     * Discards the whole log and restarts it at {@code offset}, because none of it can be continued from the leader's.
     */
    public void restartAt(long offset) throws LogException {
        long before = log.logEndOffset();
        log.truncateFullyAndStartAt(offset);
        flush();
        ReplicaEventLogger.restart(access, before, offset);
        replica.onTruncated();
        afterStateChange();
    }

    // ------------------------------------------------------------------ flush

    @Override
    boolean releaseFiles() {
        if (log.isFlushing()) {
            return false;
        }
        if (log.needsFlush()) {
            flush();
            return false;
        }
        try {
            log.releaseHandles();
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
        return true;
    }

    @Override
    void flush() {
        groupCommit.flush();
    }

    @Override
    public boolean checkpoint() {
        groupCommit.checkpoint();
        return log.isFlushing();
    }

    /** Called after a completed fsync. */
    private void onFlushed() {
        acks.onFlushed();
        replica.logChanged(context.now());
        afterStateChange();
        shared.onProgress().accept(key);
    }

    /** A snapshot of the replica's statistics, for metrics. */
    public ReplicaStats stats() {
        return new ReplicaStats(
                topic(),
                key,
                String.valueOf(log.directory()),
                replica.leader(),
                replica.isr().size(),
                log.logStartOffset(),
                log.logEndOffset(),
                log.segmentCount(),
                log.producerCount(),
                lastWatermark - lastStableOffset,
                replica.isFollower()
                        ? OptionalLong.of(Math.max(0, leaderHighWatermark - log.logEndOffset()))
                        : OptionalLong.empty(),
                compaction.hasFailed());
    }

    /** The replica's current checkpoint values. */
    public LogCheckpoint checkpointState() {
        return LogCheckpoint.of(topic(), key.partition(), log, replica.highWatermark());
    }

    @Override
    LogCheckpoint takeCheckpoint() {
        checkpointedWatermark = replica.highWatermark();
        return checkpointState();
    }

    @Override
    public void changed() {
        maintenance.compaction().changed(compaction);
    }

    private void onCompacted() {
        maintenance.checkpoints().queue(this);
        shared.onProgress().accept(key);
        afterStateChange();
    }

    /**
     * Compaction pauses while the log is copied to another directory: the copy must not get a value and then miss its
     * tombstone.
     */
    public void pauseCompaction(boolean paused) {
        compaction.pause(paused);
        changed();
    }

    public void followerCleanedTo(FetchWatch watch, int requestEpoch, long offset) {
        replica.followerCleanedTo(watch.follower(), watch.brokerEpoch(), requestEpoch, offset);
        afterStateChange();
    }

    /** See {@link PartitionReplica#advanceCleanedByAll}. */
    public void cleanedByAll(long offset) {
        if (replica.advanceCleanedByAll(offset)) {
            changed();
            if (replica.isLeader()) {
                watches.notifyCompacted();
            }
        }
    }

    /**
     * Whether the log that was found on disk ends below what all replicas have compacted, as one from a backup or an earlier assignment
     * may. The tombstones and markers for its records may be gone. Only the first response after the log was opened counts.
     */
    public boolean missedCompaction(long cleanedByAll) {
        boolean first = !joinedLeader;
        joinedLeader = true;
        return first && !inSync && log.logStartOffset() < log.logEndOffset() && log.logEndOffset() < cleanedByAll;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    /** Takes the replica offline; {@code callback} runs once no flush and no compaction is in flight. */
    public void close(Runnable callback) {
        if (!closed) {
            shared.traffic().removePartition(topic());
        }
        closed = true;
        producers.close();
        onRoleEnded();
        watches.releaseAll();
        delay.close();
        flushes.cancel();
        shared.truncations().forget(access);
        compaction.requestStop();
        groupCommit.whenIdle(() -> compaction.stop(callback));
    }
}
