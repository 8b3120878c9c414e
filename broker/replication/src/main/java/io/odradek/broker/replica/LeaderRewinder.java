package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.SuspendedLogWorker;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.mirror.LogBound;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the {@link LogBound} of a mirror partition, which a failover or failback has set. A replica whose log exceeds
 * it does not lead until it has quarantined and truncated the excess. Its followers then truncate as after any
 * election. Confined to its event loop.
 */
record LeaderRewinder(ShardContext context, SuspendableReplicas replicas, SuspendedLogWorker worker) {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderRewinder.class);
    private static final long POLL_NANOS = 10_000_000;

    /** Call before the replica applies {@code assigned.image}. */
    void admit(AssignedPartition assigned, HostedPartition hosted) {
        PartitionKey key = hosted.key();
        MirrorImage mirrors = context.brokers().image().mirrors();
        @Nullable MirrorTopic topic = mirrors.topic(key.topicId());
        MirrorPartitionRecord state =
                topic == null ? MirrorPartitionRecord.getDefaultInstance() : topic.partition(key.partition());
        LogBound bound = state.getBound();
        if (!state.hasBound() || !exceeds(hosted.log(), state, assigned.image.recovering())) {
            hosted.setSettledOffset(mirrors.settledOffset(key.topicId(), key.partition()));
            return;
        }
        int epoch = assigned.image.leaderEpoch();
        boolean elected = assigned.image.leader() == context.rules().brokerId()
                && hosted.replica().leaderEpoch() < epoch;
        hosted.setSettledOffset(
                elected ? 0 : Math.min(bound.getOffset(), mirrors.settledOffset(key.topicId(), key.partition())));
        if (elected) {
            hosted.replica().withholdLeadership(epoch);
            context.loop().execute(() -> quarantine(assigned, hosted, epoch, bound.getOffset()));
        }
    }

    /**
     * An emptied log has no epoch, but its end was once committed. Only a rewind gives up committed offsets, and it is over
     * once the partition has recovered or its copy has ended.
     */
    private static boolean exceeds(PartitionLog log, MirrorPartitionRecord state, boolean recovering) {
        return log.logEndOffset() > state.getBound().getOffset()
                && (log.latestEpoch() < 0
                        ? recovering && !state.hasParting() && log.logEndOffset() <= state.getDiscardedTo()
                        : log.latestEpoch() < state.getBound().getLeaderEpoch());
    }

    private void quarantine(AssignedPartition assigned, HostedPartition hosted, int epoch, long offset) {
        if (hosted.isClosed() || assigned.hosted != hosted || assigned.image.leaderEpoch() != epoch) {
            return;
        }
        // Without an unclean election, the excess was never committed.
        if (!hosted.replica().predatesUncleanElection() || hosted.isQuarantined(offset)) {
            truncate(assigned, hosted, offset);
        } else {
            Shard.Timer _ = context.loop().schedule(() -> quarantine(assigned, hosted, epoch, offset), POLL_NANOS);
        }
    }

    private void truncate(AssignedPartition assigned, HostedPartition hosted, long offset) {
        PartitionLog log = hosted.log();
        long watermark = Math.min(offset, hosted.replica().highWatermark());
        LogCheckpoint lowered = hosted.checkpointState().atMost(offset);
        Runnable reopen = replicas.suspend(hosted);
        hosted.close(() -> {
            log.whenUnusable(_ -> {});
            worker.run(
                    log,
                    lowered,
                    _ -> log.truncateTo(offset),
                    failure -> context.loop().execute(() -> {
                        if (failure == null) {
                            replicas.resume(hosted.key(), assigned, log, watermark);
                        } else {
                            LOG.warn(
                                    "Failed to truncate {} to offset {}; retrying: {}",
                                    hosted.access().name(),
                                    offset,
                                    LogException.reason(failure));
                            context.disk()
                                    .closeUnflushed(log, () -> context.disk().retryLater(reopen));
                        }
                    }));
        });
    }
}
