package io.odradek.broker.replica.partition;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.read.RemoteWaiter;
import io.odradek.broker.replica.producer.DeferredMarkers;
import io.odradek.broker.replica.producer.ProducerEvictor;
import io.odradek.broker.replica.producer.ProducerLimit;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.broker.replica.rules.AlterIsrResult;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.IsrProposal;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.schedule.FlushSchedule;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.schedule.ManagedReplica;
import io.odradek.broker.replica.schedule.RecoveryMarkScheduler;
import io.odradek.broker.replica.schedule.TailWriter;
import io.odradek.broker.replica.stats.ReplicaStats;
import io.odradek.broker.replica.stats.TopicTraffic;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.throttle.ThrottledReplicas;
import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.io.Invariants;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One replica and its log on this broker, like Apache's Partition. It applies role changes and the rules of
 * {@link PartitionReplica}, and connects the replica's parts: {@link LeaderAppender} and {@link FollowerAppender} write,
 * {@link PartitionReader} reads, {@link GroupCommit} fsyncs, and {@link RecordDeleter} and {@link PartitionCleaner}
 * remove records. Confined to its event loop.
 *
 * <p>Only an <i>active</i> replica has its {@link ActiveParts} and open files. Any use activates it, without I/O, and the
 * {@link IdleReplicaSweeper} deactivates it. An inactive replica still changes roles, and stays in fetch sessions and the ISR.
 */
public final class HostedPartition extends ManagedReplica
        implements FetchWatch.WatchedReplica,
                IdleReplicaSweeper.Deactivatable,
                RecoveryMarkScheduler.MarkableLog,
                TailWriter.Owner {
    /** A replica only moves down this list, and may skip a phase. A log that is opened again gets a new instance. */
    private enum Phase {
        /** Its event loop does not know it yet. */
        NEW,
        ONLINE,
        /** It takes no more requests, and its log's calls block once those in flight have ended. */
        CLOSED
    }

    private final ShardContext context;
    private final ShardMaintenance maintenance;
    private final RecoveryMarkScheduler marks;
    private final TailWriter.Log writer;
    private final ReplicaServices shared;
    private final PartitionAccess access;
    private final PartitionKey key;
    private final PartitionLog log;
    private final PartitionReplica replica;
    private final TopicTraffic traffic;
    private final PartitionFetchWatchers watches;
    private final ProducerLimit producers;
    private ReplicaActivity activity = ReplicaActivity.Idle.IDLE;

    /** Outlives the parts if consumers would otherwise read many cached records as if they were cold. */
    private @Nullable CachedTailEstimator tail;

    /** Null until the topic is compacted. */
    private @Nullable PartitionCleaner compaction;

    private long lastWatermark;
    private long lastStableOffset;
    private long lastLogEnd;
    private long checkpointedWatermark = -1;
    private Phase phase = Phase.NEW;

    public HostedPartition(
            ShardContext context,
            ShardMaintenance maintenance,
            ReplicaServices shared,
            PartitionKey key,
            String topic,
            PartitionLog log,
            long watermark) {
        this.context = context;
        this.maintenance = maintenance;
        this.marks = maintenance.marks().of(log.directory());
        this.writer =
                maintenance.tails().of(log.directory()).newLog(this, log.writes(), CoordinatorTopics.contains(topic));
        this.shared = shared;
        this.key = key;
        this.log = log;
        this.replica = new PartitionReplica(context.rules(), context.brokers(), new ReplicaLogAdapter(log), watermark);
        this.producers = new ProducerLimit(shared.producers(), log, replica::highWatermark);
        this.access = new PartitionAccess(key, topic, replica, log);
        this.traffic = shared.traffic().addPartition(topic);
        this.watches = new PartitionFetchWatchers(
                this,
                access,
                context.iteration(),
                context.disk(),
                shared.leaderThrottle(),
                context.rules().rackAwareReads());
    }

    private void onLogFailed(LogException cause, Consumer<LogException> onInterrupted) {
        switch (cause.category()) {
            case CLOSED -> onInterrupted.accept(cause);
            case CORRUPT -> shared.corruptionListener().unreadable(access);
            case RETRIABLE, FULL, BLOCKED, FAILED -> context.disk().failed(access, cause);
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

    public ProducerEvictor.Producers producers() {
        return producers;
    }

    public boolean isCompacted() {
        return compaction != null && compaction.isEnabled();
    }

    /** Whether a compaction of the local log is in flight. */
    public boolean isCompacting() {
        return compaction != null && compaction.isRunning();
    }

    public PartitionReplica replica() {
        return replica;
    }

    public LeaderAppender asLeader() {
        return active().leader;
    }

    public FollowerAppender asFollower() {
        return active().follower;
    }

    public ShardContext context() {
        return context;
    }

    /** Has the segment that holds {@code offset} verified and repaired. */
    public void reportCorruption(long offset) {
        shared.verify().accept(access, offset);
    }

    /** For the failure of a read at {@code offset} on an I/O thread. */
    public void repairIfCorrupt(long offset, Exception failure) {
        if (!isClosed()
                && offset >= log.logStartOffset()
                && failure instanceof IOException e
                && LogException.categoryOf(e) == LogException.Category.CORRUPT) {
            reportCorruption(offset);
        }
    }

    public RecordDeleter deleter() {
        return active().deleter;
    }

    /**
     * See {@link RecordDeleter#enforceRetention}. An inactive replica stays inactive, unless there is work to do.
     *
     * @return whether it was inactive, and has deleted records or waits for the disk
     */
    public boolean enforceRetention(Supplier<Retention> retention) {
        if (activity instanceof ActiveParts parts) {
            parts.deleter.enforceRetention(retention);
        } else if (replica.isLeader()) {
            long start = log.logStartOffset();
            active().deleter.enforceRetention(retention);
            if (!deactivate()) {
                return true;
            }
            maintenance.idle().forget(this);
            return log.logStartOffset() != start;
        }
        return false;
    }

    // ------------------------------------------------------------------ activity

    private ActiveParts active() {
        if (activity instanceof ActiveParts parts) {
            return parts;
        }
        if (tail == null) {
            tail = new CachedTailEstimator(shared.recentWriteWindow());
        }
        var owner = new ActiveParts.Owner(this, access, traffic, producers, tail, watches);
        var parts = new ActiveParts(owner, context, maintenance, shared, this::onFlushed);
        activity = parts;
        if (!isClosed()) {
            maintenance.idle().add(this);
        }
        return parts;
    }

    private boolean isActive() {
        return activity instanceof ActiveParts;
    }

    /**
     * Registers a replica that has come online. A new log's files are still open.
     *
     * @param onInterrupted called if the log closes itself, because a shortage has interrupted a change
     */
    public void start(Consumer<LogException> onInterrupted) {
        Invariants.check(phase == Phase.NEW, "a replica starts once, and not after it was closed");
        phase = Phase.ONLINE;
        log.whenUnusable(cause -> onLogFailed(cause, onInterrupted));
        log.deferWrites(writer);
        maintenance.files().opened(this);
        marks.appended(this);
        maintenance.idle().add(this);
    }

    @Override
    public boolean deactivate() {
        if (isClosed()) {
            return true;
        }
        if (!activity.isIdle() || watches.hasReadAwaitingDisk() || !log.writes().isEmpty()) {
            return false;
        }
        activity = ReplicaActivity.Idle.IDLE;
        if (tail != null && tail.isNegligible()) {
            tail = null;
        }
        watches.dropReaders();
        // Otherwise the flush, at the latest that of the next checkpoint, activates the replica again.
        if (!log.needsFlush() && release(true)) {
            maintenance.files().released(this);
        }
        return true;
    }

    // ------------------------------------------------------------------ role

    /** @param tier null once the partition is untiered */
    public void setTier(@Nullable PartitionTier tier) {
        access.setTier(tier);
        if (tier != null) {
            tier.addListener(active().reads.newHeadListener());
        }
        if (compaction != null) {
            compaction.onTierChange();
        }
        changed();
    }

    /** See {@link PartitionAccess#settledOffset}. */
    public void setSettledOffset(long offset) {
        if (offset != access.settledOffset()) {
            access.setSettledOffset(offset);
            changed();
            @Nullable PartitionTier tier = access.tier();
            if (tier != null) {
                tier.onHighWatermark();
            }
        }
    }

    public void apply(PartitionImage image, IsrRequirement required) {
        Invariants.check(phase != Phase.NEW, "a replica gets a role only after it has started");
        PartitionReplica.RoleChange roleChange = replica.apply(image, required, context.now());
        if (roleChange != PartitionReplica.RoleChange.NONE
                && updateInSync(image.isr().contains(context.rules().brokerId()))) {
            watches.wakeConsumers();
        }
        if (roleChange == PartitionReplica.RoleChange.NEW_EPOCH) {
            // First, because ending the previous role lets waiting consumers read.
            if (replica.isLeader() && replica.undeletedStart() > log.logStartOffset()) {
                deleter().applyMissedDeletions();
            }
            onRoleEnded();
            if (replica.isLeader()) {
                if (context.durability() == Durability.SYNC) {
                    flush();
                }
                if (shared.leaderships().containsKey(topic())) {
                    active().leadership.onBecomeLeader();
                }
                if (isActive()
                        || !DeferredMarkers.of(context.brokers().image(), key, log)
                                .isEmpty()) {
                    active().leader.writeDeferredMarkers();
                }
            }
        }
        afterStateChange();
    }

    private void onRoleEnded() {
        activity.onRoleEnded();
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

    @Override
    public void afterStateChange() {
        producers.update();
        activity.completeAcks();
        if (compaction != null && compaction.isEnabled() && replica.isLeader()) {
            cleanedByAll(compaction.cleanedTo());
        }
        activity.completeDeletions();
        @Nullable IsrProposal proposal = replica.takeProposal();
        if (proposal != null) {
            shared.isr().propose(key, proposal, result -> context.loop().execute(() -> onAlterPartitionResult(result)));
        }
        if (replica.highWatermark() != lastWatermark || log.logEndOffset() != lastLogEnd) {
            boolean advanced = replica.highWatermark() > lastWatermark;
            lastWatermark = replica.highWatermark();
            lastStableOffset = log.committed(lastWatermark);
            lastLogEnd = log.logEndOffset();
            if (!watches.isEmpty()) {
                context.iteration().queueNotification(this);
            }
            @Nullable PartitionTier tier = access.tier();
            if (tier != null && advanced) {
                tier.onHighWatermark();
            }
        }
        if (lastWatermark != checkpointedWatermark) {
            maintenance.checkpoints().queue(this);
        }
        maintenance.replicaTicker().update(this);
        activity.onHighWatermark();
        if (watches.anyThrottled()) {
            watches.release(watch -> !active().reads.isThrottled(watch));
        }
    }

    /** Sets whether the topic's configs throttle this replica as a leader and as a follower. */
    public void setThrottled(ThrottledReplicas asLeader, ThrottledReplicas asFollower) {
        int self = context.rules().brokerId();
        boolean leaderThrottled = asLeader.covers(key.partition(), self);
        boolean followerThrottled = asFollower.covers(key.partition(), self);
        if (isActive() || leaderThrottled || followerThrottled) {
            active().reads.setThrottled(leaderThrottled);
            active().follower.setThrottled(followerThrottled);
        }
        afterStateChange();
    }

    /** This replica is in the ISR, which settles any doubt about its log. */
    public void confirm() {
        try {
            // A crash makes the log unverified anyway, so the page-cache policy need not persist that it no longer is.
            boolean mustFlush = context.durability() == Durability.SYNC
                    || log.integrity().condition().isAtLeast(LogCondition.TORN);
            log.integrity().confirm();
            if (mustFlush) {
                flush();
            }
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
    }

    /** Expires the producer ids that were idle for {@code producer.id.expiration.ms}. */
    public void expireProducers() {
        log.expireProducers(context.wallClockMs());
        producers.update();
    }

    // ------------------------------------------------------------------ fetch

    @Override
    public PartitionReadResult read(FetchWatch.ReadRequest request) throws PageCacheMissException {
        return active().reads.read(request);
    }

    /** See {@link PartitionReader#readBetween}. */
    public PartitionReadResult readBetween(
            int leaderEpoch,
            long first,
            long last,
            int bytesMax,
            boolean minOneBatch,
            NonBlockingReader reader,
            RemoteWaiter waiter)
            throws PageCacheMissException {
        return active().reads.readBetween(leaderEpoch, first, last, bytesMax, minOneBatch, reader, waiter);
    }

    /** Sets how long after its append a record becomes visible to consumers. */
    public void setDeliveryDelay(long delayMs) {
        if ((isActive() || delayMs != 0) && active().delay.set(delayMs)) {
            watches.wakeConsumers();
        }
    }

    @Override
    public void detach(FetchWatch watch) {
        watches.detach(watch);
    }

    @Override
    public void notifyWatchers() {
        watches.notifyNewData(lastLogEnd, lastWatermark, lastStableOffset, active().delay);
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
        if (replica.followerLogStart(watch.follower(), watch.brokerEpoch(), requestEpoch, offset)) {
            tick();
        } else if (activity.hasPendingDeletions()) {
            afterStateChange();
        }
    }

    // ------------------------------------------------------------------ flush

    /** Sets {@code flush.messages} and {@code flush.ms}. The sync policy flushes every append anyway. */
    public void setFlushIntervals(long messages, long intervalMs) {
        if (context.durability() == Durability.PAGE_CACHE
                && (isActive() || FlushSchedule.isInEffect(messages, intervalMs))) {
            active().flushes.configure(messages, intervalMs);
            scheduleFlush();
        }
    }

    @Override
    public void scheduleFlush() {
        marks.appended(this);
        if (context.durability() == Durability.SYNC || active().flushes.appended()) {
            context.iteration().queueFlush(this);
        }
    }

    /** Marks the log's files as recently used, so that those of other logs are closed first. */
    public void touchFiles() {
        if (!isClosed()) {
            maintenance.files().touch(this);
        }
    }

    /** Counts the log among those with open files, whatever opens one, and has them closed once it is idle. */
    @Override
    public void beforeFileOpen() {
        if (context.loop().inShard() && !hasOpenFiles() && !isClosed()) {
            maintenance.files().opening(this);
            maintenance.idle().add(this);
        }
    }

    @Override
    public boolean needsFlush() {
        return log.needsFlush();
    }

    @Override
    public boolean releaseFiles() {
        return release(false);
    }

    private boolean release(boolean idle) {
        if (log.isFlushing()) {
            return false;
        }
        if (log.needsFlush()) {
            flush();
            return false;
        }
        if (!log.writes().isEmpty()) {
            writer.schedule(!log.writes().hasFailed());
            return false;
        }
        try {
            if (idle) {
                log.releaseHandles();
            } else {
                log.closeFiles();
            }
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
        return true;
    }

    @Override
    public void flush() {
        if (isActive() || log.needsFlush()) {
            active().groupCommit.flush();
        }
    }

    @Override
    public boolean checkpoint() {
        if (marks.counts(this) && log.recoveryPoint() < log.logEndOffset()) {
            log.requestRecoveryMark();
        }
        if (isActive() || log.recoveryPoint() < log.logEndOffset()) {
            active().groupCommit.checkpoint();
        }
        return log.isFlushing();
    }

    @Override
    public long unverifiedBytes() {
        return log.unverifiedBytes();
    }

    @Override
    public int producerCount() {
        return log.producerCount();
    }

    @Override
    public void mark() {
        log.requestRecoveryMark();
        flush();
    }

    @Override
    public boolean isMarking() {
        return log.isRecoveryMarkPending() && log.isFlushing();
    }

    @Override
    public boolean isTailFull() {
        return !isClosed() && writer.isFull();
    }

    /** Whether the tails of its log directory have used up their memory. */
    public boolean lacksTailMemory() {
        return writer.lacksMemory();
    }

    /** Whether a follower must not fetch, because a truncation waits for the disk. It reports its progress afterwards. */
    public boolean awaitsTruncation() {
        return log.isTruncationPending() || (activity instanceof ActiveParts parts && parts.follower.awaitsDisk());
    }

    @Override
    public void onWritten() {
        marks.written();
        try {
            log.checkWrites();
        } catch (LogException e) {
            if (e.isTransient() && activity instanceof ActiveParts parts) {
                parts.acks.onWriteFailed();
            }
            return;
        }
        maintenance.files().flushed();
        if (context.durability() == Durability.PAGE_CACHE) {
            onMoreDurable();
        }
    }

    private void onMoreDurable() {
        // First, so that a request that follows an acknowledgement sees the high watermark of a sole replica.
        replica.logChanged(context.now());
        if (activity instanceof ActiveParts parts) {
            parts.acks.onFlushed();
        }
        afterStateChange();
        shared.onProgress().accept(key);
    }

    /** Whether produced or fetched records must wait, because the tail is full or the {@code RecoveryBudget} is used up. */
    public boolean mustDelayAppend() {
        return marks.mustDelay(this);
    }

    /** See {@link TruncationGuard#isQuarantined}. */
    public boolean isQuarantined(long from) {
        return shared.truncations().isQuarantined(access, from);
    }

    /** See {@link RecoveryMarkScheduler#delay}. */
    public void delayAppend(Runnable retry) {
        if (!log.writes().isEmpty()) {
            writer.schedule(true);
        }
        marks.delay(this, retry);
    }

    /** The local start offset without the deletions that a crash would undo. */
    public long durableStart() {
        return activity instanceof ActiveParts parts ? parts.deleter.durableStart() : log.logStartOffset();
    }

    /** Whether a producer waits for an acknowledgement. */
    public boolean hasPendingAcks() {
        return activity instanceof ActiveParts parts && !parts.acks.isIdle();
    }

    /** Called after a completed fsync. */
    private void onFlushed() {
        marks.flushed(this);
        marks.written();
        active().deleter.resumeLocalDeletion();
        onMoreDurable();
        if (replica.leader() == PartitionImage.NO_LEADER) {
            shared.corruptionListener().flushedWithoutLeader(access);
        }
    }

    /** A snapshot of the replica's statistics, for metrics. */
    public ReplicaStats stats() {
        return new ReplicaStats(
                topic(),
                key,
                String.valueOf(log.directory()),
                replica.leader(),
                replica.isr().size(),
                access.logStartOffset(),
                log.logEndOffset(),
                log.segmentCount(),
                log.producerCount(),
                lastWatermark - lastStableOffset,
                followerLag(),
                compaction != null && compaction.hasFailed());
    }

    /** A follower that lags stays active. */
    private OptionalLong followerLag() {
        if (activity instanceof ActiveParts parts) {
            return parts.follower.lag();
        }
        return replica.isFollower() ? OptionalLong.of(0) : OptionalLong.empty();
    }

    /** The replica's current checkpoint values. */
    public LogCheckpoint checkpointState() {
        var state = LogCheckpoint.of(topic(), key.partition(), log, replica.highWatermark());
        return activity instanceof ActiveParts parts ? parts.follower.limit(state) : state;
    }

    @Override
    public LogCheckpoint takeCheckpoint() {
        checkpointedWatermark = replica.highWatermark();
        return checkpointState();
    }

    // ------------------------------------------------------------------ compaction

    /** @param rules null if the topic is not compacted */
    public void setCompaction(@Nullable CleanRules rules) {
        if (rules != null || compaction != null) {
            maintenance.compaction().configured(compaction(), rules);
        }
    }

    private PartitionCleaner compaction() {
        if (compaction == null) {
            compaction = new PartitionCleaner(access, context.loop(), context.disk(), this::flush, this::onCompacted);
        }
        return compaction;
    }

    @Override
    public void changed() {
        if (compaction != null) {
            maintenance.compaction().changed(compaction);
        }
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
        compaction().pause(paused);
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

    // ------------------------------------------------------------------ close

    @Override
    public boolean isClosed() {
        return phase == Phase.CLOSED;
    }

    /** Takes a replica that has gone offline out of its event loop's maintenance. */
    public void leaveMaintenance() {
        maintenance.replicaTicker().forget(this);
        maintenance.checkpoints().forget(this);
        marks.forget(this);
        writer.forget();
        maintenance.files().forget(this);
        maintenance.idle().forget(this);
    }

    /** Takes the replica offline; {@code callback} runs once no flush and no compaction is in flight. From then on, the log's calls block. */
    public void close(Runnable callback) {
        if (!isClosed()) {
            shared.traffic().removePartition(topic());
        }
        phase = Phase.CLOSED;
        @Nullable PartitionTier tier = access.tier();
        if (tier != null) {
            tier.close();
        }
        producers.close();
        onRoleEnded();
        watches.releaseAll();
        shared.truncations().forget(access);
        PartitionCleaner cleaner = compaction;
        if (cleaner != null) {
            cleaner.requestStop();
        }
        Runnable handOver = () -> {
            log.deferWrites(null);
            callback.run();
        };
        activity.close(cleaner == null ? handOver : () -> cleaner.stop(handOver));
    }
}
