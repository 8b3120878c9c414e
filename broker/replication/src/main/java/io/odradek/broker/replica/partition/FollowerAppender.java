package io.odradek.broker.replica.partition;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.RecallProgress;
import io.odradek.broker.remote.rebuild.FollowerRestart;
import io.odradek.broker.replica.producer.ProducerHistory;
import io.odradek.broker.replica.producer.ProducerLimit;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.schedule.FlushSchedule;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.schedule.ManagedReplica;
import io.odradek.broker.replica.stats.TopicTraffic;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The follower's write path of one replica: applies what its replica fetcher receives from the leader, which is
 * records, offsets or a diverging epoch. Confined to its event loop.
 */
public final class FollowerAppender implements IdleReplicaSweeper.Part {
    private final ManagedReplica host;
    private final PartitionAccess access;
    private final ShardContext context;
    private final ShardMaintenance maintenance;
    private final ReplicaServices shared;
    private final TopicTraffic traffic;
    private final CachedTailEstimator tail;
    private final ProducerLimit producers;
    private final FlushSchedule flushes;
    private final RecordDeleter deleter;
    private final PendingAcks acks;
    private final PartitionKey key;
    private final PartitionLog log;
    private final PartitionReplica replica;
    private final CheckpointCeiling ceiling;
    private long leaderHighWatermark;
    private boolean throttled;
    private @Nullable NonBlockingReader truncationReader;
    private boolean prefetching;

    FollowerAppender(
            ManagedReplica host,
            PartitionAccess access,
            ShardContext context,
            ShardMaintenance maintenance,
            ReplicaServices shared,
            TopicTraffic traffic,
            CachedTailEstimator tail,
            ProducerLimit producers,
            FlushSchedule flushes,
            RecordDeleter deleter,
            PendingAcks acks) {
        this.host = host;
        this.access = access;
        this.context = context;
        this.maintenance = maintenance;
        this.shared = shared;
        this.traffic = traffic;
        this.tail = tail;
        this.producers = producers;
        this.flushes = flushes;
        this.deleter = deleter;
        this.acks = acks;
        this.key = access.key();
        this.log = access.log();
        this.replica = access.replica();
        this.ceiling = new CheckpointCeiling(access, context, shared);
    }

    /** Sets whether the topic's configs list this replica in {@code follower.replication.throttled.replicas}. */
    void setThrottled(boolean throttled) {
        this.throttled = throttled;
    }

    void onRoleEnded() {
        leaderHighWatermark = 0;
        ceiling.lift();
        truncationReader = null;
    }

    /** The records that this replica lacks up to the leader's last reported high watermark; empty unless it follows. */
    OptionalLong lag() {
        return replica.isFollower()
                ? OptionalLong.of(Math.max(0, leaderHighWatermark - log.logEndOffset()))
                : OptionalLong.empty();
    }

    /** Whether its fetches count against the follower replication quota, if one is set. */
    public boolean isThrottled() {
        return throttled && !host.isInSync();
    }

    /** The log end offset that a follower reports as its progress. */
    public long acknowledgeable() {
        return context.durability() == Durability.SYNC ? log.logEndOffset() : flushes.acknowledgeable();
    }

    /**
     * Appends batches fetched from the leader. Returns false if the log rejects them; the follower must then restart
     * its fetch.
     *
     * @param historyEndOffset see {@link ProducerHistory}
     */
    public boolean appendFromLeader(ByteBuffer batches, long historyEndOffset) throws LogException {
        long endBefore = log.logEndOffset();
        long nowMs = context.wallClockMs();
        boolean mirrored = context.brokers().image().mirrors().readOnly(key.topicId()) != null;
        AppendOutcome outcome =
                log.appendAsFollower(batches, nowMs, ProducerHistory.writtenMs(historyEndOffset, mirrored, nowMs));
        if (outcome instanceof AppendOutcome.Rejected(var reason, String message, var _)) {
            ReplicaEventLogger.rejectedFromLeader(access, reason, message);
            return false;
        }
        maintenance.files().touch(host);
        producers.update();
        traffic.replicatedIn(batches.remaining());
        long now = context.now();
        tail.onAppend(endBefore, batches.remaining(), now);
        access.markWritten(context.usage());
        replica.logChanged(now);
        host.scheduleFlush();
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
            deleter.followLeader(leaderLogStart);
            shared.onProgress().accept(key);
        }
        host.afterStateChange();
    }

    /**
     * Truncates after the leader has reported a diverging epoch. Returns false if nothing can be truncated now. If a
     * read or a flush must come first, the follower fetches again once it is done.
     */
    public boolean truncate(EpochEnd leaderEnd) throws LogException {
        long before = log.logEndOffset();
        long target = replica.truncationTarget(leaderEnd);
        TruncationGuard.TruncationDecision decision = shared.truncations().decide(access, leaderEnd, target);
        if (decision == TruncationGuard.TruncationDecision.REFUSE) {
            shared.corruptionListener().leaderLacksCommitted(access, leaderEnd.endOffset());
        }
        if (decision != TruncationGuard.TruncationDecision.TRUNCATE) {
            return false;
        }
        if (replica.predatesUncleanElection() && access.tier() == null && log.isCompactedBeyond(target)) {
            // The records that are given up may have replaced earlier ones, which the leader still has.
            restartAt(log.logStartOffset());
            return true;
        }
        if (!ceiling.admits(target) || !isPrefetched(target)) {
            return true;
        }
        if (!log.isReadyToTruncate(target)) {
            host.flush();
            return true;
        }
        acks.beforeTruncation(target);
        log.truncateTo(target);
        ceiling.lift();
        shared.truncations().forget(access);
        host.flush();
        long lost = replica.onTruncated();
        boolean ordered = context.brokers().image().mirrors().discards(key.topicId(), key.partition(), target);
        context.eventLogger().truncation(access, before, ordered ? 0 : lost);
        host.afterStateChange();
        return log.logEndOffset() < before;
    }

    private boolean isPrefetched(long target) throws LogException {
        NonBlockingReader reader = truncationReader == null ? new NonBlockingReader() : truncationReader;
        truncationReader = null;
        try {
            return reader.tryRead(() -> {
                log.prefetchTruncation(target);
                return true;
            });
        } catch (PageCacheMissException miss) {
            truncationReader = reader;
            prefetching = true;
            context.disk().prefetch(miss, () -> {
                prefetching = false;
                shared.onProgress().accept(key);
            });
            return false;
        }
    }

    /** Whether a truncation waits for a read or a checkpoint. */
    boolean awaitsDisk() {
        return prefetching || ceiling.isWriting();
    }

    LogCheckpoint limit(LogCheckpoint checkpoint) {
        return ceiling.limit(checkpoint);
    }

    /**
     * Discards the whole log and restarts it at {@code offset}, because none of it can be continued from the leader's.
     * If a checkpoint must come first, nothing changes, and the follower fetches again once it is written.
     */
    public void restartAt(long offset) throws LogException {
        if (!ceiling.admits(offset)) {
            return;
        }
        long before = log.logEndOffset();
        truncationReader = null;
        acks.giveUp();
        log.truncateFullyAndStartAt(offset);
        ceiling.lift();
        shared.truncations().forget(access);
        host.flush();
        context.eventLogger().restart(access, before, offset);
        replica.onTruncated();
        host.afterStateChange();
    }

    /** The leader cannot continue this log, because the records that follow or precede its end are only in the bucket. */
    public void restartFromBucket() {
        @Nullable PartitionTier tier = access.tier();
        @Nullable FollowerRestart restart = tier == null ? null : tier.part(FollowerRestart.class);
        if (restart != null) {
            restart.restartFromBucket();
        }
    }

    /** The log start offset to report to the leader. During a recall it shows whether this replica still needs the bucket. */
    public long reportedLogStart() {
        @Nullable PartitionTier tier = access.tier();
        if (tier == null) {
            // The leader confirms a deletion by it. A tiered partition's start is in the metadata.
            return deleter.durableStart();
        }
        @Nullable RecallProgress recall = tier.settings().enabled() ? null : tier.part(RecallProgress.class);
        return recall == null ? log.logStartOffset() : recall.reportedStart();
    }

    /** Stores how far all replicas have compacted, because the copied log may lack tombstones below that. */
    public void storeCleanedByAll() {
        if (replica.cleanedByAll() > log.compactedByAll()) {
            log.allowRemovalBelow(replica.cleanedByAll());
        }
    }

    /**
     * Whether the log that was found on disk ends below what all replicas have compacted, as one from a backup or an earlier assignment
     * may. The tombstones and markers for its records may be gone. The caller must then empty the log.
     */
    public boolean missedCompaction(long cleanedByAll) {
        return host.mayBeOutdated(log.logStartOffset() == log.logEndOffset()) && log.logEndOffset() < cleanedByAll;
    }

    /** Whether no quota is configured, and the log has what the leader has committed. */
    @Override
    public boolean isIdle() {
        return !throttled && !awaitsDisk() && truncationReader == null && leaderHighWatermark <= log.logEndOffset();
    }
}
