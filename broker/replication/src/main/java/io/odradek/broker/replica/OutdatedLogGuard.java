package io.odradek.broker.replica;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.rebuild.RestartPoint;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a log that has missed the end of a remote log, such as one on an old disk, or an unclean election. It may lack
 * records that the other replicas have recalled or written since, and as the leader its start offset would delete them.
 * Confined to its event loop.
 */
final class OutdatedLogGuard {
    private static final Cause MAY_LACK_RECORDS =
            CauseCode.REMOTE_LOG_REMOVED.because("it may lack records that were copied back from the bucket");

    private static final Cause MAY_START_TOO_LATE =
            CauseCode.UNCLEAN_ELECTION.because("it is empty, and may start after the new leader's records");

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Set<PartitionKey> recentlyAttempted = new HashSet<>();
    private final ShardContext context;
    private final ReplicaIntegrityMonitor integrity;
    private final RestartQueue restarts;

    OutdatedLogGuard(ShardContext context, ReplicaIntegrityMonitor integrity, RestartQueue restarts) {
        this.context = context;
        this.integrity = integrity;
        this.restarts = restarts;
    }

    /**
     * Reports the log as corrupt if the metadata proves that it is outdated, so that it is not elected over a complete
     * one. Call before its condition is evaluated for {@code assigned.image}.
     */
    void inspect(AssignedPartition assigned, HostedPartition hosted) {
        boolean foundOnDisk = !assigned.startInspected;
        assigned.startInspected = true;
        PartitionLog log = hosted.log();
        if (!log.isMarkedTiered() || isCorrupt(log)) {
            return;
        }
        PartitionKey key = hosted.key();
        TieringImage tiering = context.brokers().image().tiering();
        @Nullable Long untieredStart = tiering.untieredStart(key.topicId(), key.partition());
        @Nullable RemoteLogHead head = tiering.head(key.topicId(), key.partition());
        // Under a head, the log that this process has found is the only one that could have missed a removal.
        if (untieredStart == null || (head != null && !foundOnDisk)) {
            return;
        }
        long neededFrom = Math.max(untieredStart, head == null ? 0 : head.nextUploadOffset());
        if (log.logStartOffset() > neededFrom) {
            integrity.onMissingFrom(
                    assigned, hosted, neededFrom, "this log is from before they were copied back from the bucket");
        } else if (head == null) {
            mark(context, hosted, false);
        }
    }

    /**
     * Returns whether a replica that has a leader may go on. Where {@link #inspect} has no proof, because the log has lost
     * its marker or the metadata was recovered, a follower with a suspicious start offset is copied again.
     */
    boolean admit(AssignedPartition assigned, HostedPartition hosted) {
        PartitionLog log = hosted.log();
        if (assigned.image.leader() == PartitionImage.NO_LEADER || isCorrupt(log)) {
            return true;
        }
        @Nullable PartitionTier tier = hosted.access().tier();
        @Nullable RemoteLogHead head = tier == null ? null : tier.head();
        boolean suspicious = head == null
                ? log.isMarkedTiered() && log.logStartOffset() > 0
                : assigned.startAcceptedEpoch < 0 && log.logStartOffset() > head.nextUploadOffset();
        if (suspicious && !isKnownComplete(assigned.image)) {
            copyAgain(assigned, hosted, MAY_LACK_RECORDS);
            return false;
        }
        if (isEmptySinceBeforeUncleanElection(assigned, log) && !isKnownComplete(assigned.image)) {
            copyAgain(assigned, hosted, MAY_START_TOO_LATE);
            return false;
        }
        if (head == null) {
            mark(context, hosted, false);
        }
        assigned.startAcceptedEpoch = assigned.image.leaderEpoch();
        return true;
    }

    /** Such a log has no batch by which the leader could tell that it has diverged. */
    private static boolean isEmptySinceBeforeUncleanElection(AssignedPartition assigned, PartitionLog log) {
        int checkedEpoch = Math.max(0, Math.max(assigned.startAcceptedEpoch, log.latestEpoch()));
        return log.logStartOffset() > 0
                && log.logStartOffset() == log.logEndOffset()
                && assigned.image.uncleanLeaderEpoch() > checkedEpoch;
    }

    /** Sets or removes the log's marker. Flushes at once, because an idle log would get no flush before a crash. */
    static void mark(ShardContext context, HostedPartition hosted, boolean tiered) {
        if (hosted.log().isMarkedTiered() != tiered) {
            hosted.log().markTiered(tiered);
            context.iteration().queueFlush(hosted);
        }
    }

    private static boolean isCorrupt(PartitionLog log) {
        return log.integrity().condition().isAtLeast(LogCondition.CORRUPT);
    }

    /** An attempt closes the log, and fails for as long as the disk is full. Between attempts the log stays open. */
    private void copyAgain(AssignedPartition assigned, HostedPartition hosted, Cause cause) {
        PartitionImage image = assigned.image;
        PartitionKey key = hosted.key();
        Runnable attempt = () -> {
            if (!hosted.isClosed() && assigned.image.equals(image)) {
                recentlyAttempted.add(key);
                Shard.Timer _ = context.loop().schedule(() -> recentlyAttempted.remove(key), PAUSE_NANOS);
                var plan = new LogRestart.Plan(RestartPoint.blank(0), true, -1, cause);
                restarts.restartLog(assigned, hosted, plan, () -> {});
            }
        };
        if (recentlyAttempted.contains(key)) {
            Shard.Timer _ = context.loop().schedule(attempt, PAUSE_NANOS);
        } else {
            context.loop().execute(attempt);
        }
    }

    /** A broker with a restored disk stays eligible for a while, but that applies to the directory that it has lost. */
    private boolean isKnownComplete(PartitionImage image) {
        int self = context.rules().brokerId();
        @Nullable BrokerImage broker = context.brokers().image().brokers().get(self);
        return image.isr().contains(self)
                || (image.eligibleLeaderReplicas().contains(self)
                        && broker != null
                        && broker.hasOnline(image.directory(self)));
    }
}
