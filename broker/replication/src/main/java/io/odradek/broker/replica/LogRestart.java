package io.odradek.broker.replica;

import io.odradek.broker.remote.rebuild.RestartPoint;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.SuspendedLogWorker;
import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.event.Cause;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a {@link RestartPoint} to a replica. That takes several fsyncs, so the replica is suspended and its log handed
 * to an I/O thread. Used once.
 */
final class LogRestart {
    private static final Logger LOG = LoggerFactory.getLogger(LogRestart.class);

    /**
     * What to do with the log.
     *
     * @param empties false if the log already continues from the point
     * @param markerEpoch the leader epoch in which the lost markers are written; -1 on a follower
     * @param cause for the history; null if there is nothing to report
     */
    record Plan(
            RestartPoint point,
            boolean empties,

            int markerEpoch,
            @Nullable Cause cause) {}

    private final ShardContext context;

    private final HostedPartition hosted;
    private final PartitionLog log;
    private final Plan plan;

    LogRestart(ShardContext context, HostedPartition hosted, Plan plan) {
        this.context = context;

        this.hosted = hosted;
        this.log = hosted.log();
        this.plan = plan;
    }

    /** @param done runs on the event loop, before the replica is online again */
    void run(SuspendableReplicas replicas, AssignedPartition assigned, SuspendedLogWorker worker, Runnable done) {
        long offset = plan.point.offset();
        long endBefore = log.logEndOffset();
        long watermark = hosted.replica().highWatermark();
        @Nullable
        LogCheckpoint lowered =
                plan.empties && offset < endBefore ? hosted.checkpointState().atMost(offset) : null;
        int epoch = assigned.image.leaderEpoch();
        Runnable reopen = replicas.suspend(hosted);
        hosted.close(() -> {
            log.whenUnusable(_ -> {});
            worker.run(
                    log,
                    lowered,
                    _ -> apply(),
                    failure -> context.loop().execute(() -> {
                        done.run();
                        if (failure == null) {
                            assigned.restartedEpoch = epoch;
                            report(endBefore);
                            replicas.resume(hosted.key(), assigned, log, plan.empties ? offset : watermark);
                        } else {
                            onFailure(failure, reopen);
                        }
                    }));
        });
    }

    private void apply() throws IOException {
        RestartPoint point = plan.point;
        if (plan.empties) {
            log.restartAt(point.offset(), point.leaderEpoch(), point.producers());
        }
        int markers = plan.markerEpoch < 0 ? 0 : point.writeLostMarkers(log, plan.markerEpoch, context.wallClockMs());
        if (markers > 0) {
            LOG.warn(
                    "Wrote {} lost transaction markers to {}, with the outcomes that the remote log records",
                    markers,
                    hosted.access().name());
        }
    }

    private void report(long endBefore) {
        long offset = plan.point.offset();
        if (plan.cause != null) {
            context.events()
                    .record(plan.cause
                            .event(context.wallClockMs(), EventKind.LOG_RESTARTED, HistorySubject.topic(hosted.topic()))
                            .partition(hosted.key().partition())
                            .change(Long.toString(endBefore), Long.toString(offset))
                            .build());
        } else if (plan.empties) {
            LOG.info(
                    "Started {} at offset {}, where its remote log ends",
                    hosted.access().name(),
                    offset);
        }
    }

    /** Log recovery finishes or discards the restart, and the reopened replica decides again. */
    private void onFailure(IOException failure, Runnable reopen) {
        LOG.warn(
                "Failed to restart {} at offset {}; retrying: {}",
                hosted.access().name(),
                plan.point.offset(),
                LogException.reason(failure));
        context.disk().closeUnflushed(log, () -> context.disk().retryLater(reopen));
    }
}
