package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.partition.ShardIoScheduler;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a log again, through recovery, after a shortage or a bug has interrupted a change to it. Meanwhile the replica is
 * reported as unreadable, so that the others go on without it. Confined to its event loop.
 */
final class InterruptedLogReopener {
    private static final Logger LOG = LoggerFactory.getLogger(InterruptedLogReopener.class);
    private static final long SETTLE_NANOS = 50_000_000;

    private final ShardContext context;
    private final SuspendableReplicas replicas;
    private final ReplicaIntegrityMonitor integrity;
    private final LogStore store;
    private final Shard control;

    InterruptedLogReopener(
            ShardContext context,
            SuspendableReplicas replicas,
            ReplicaIntegrityMonitor integrity,
            LogStore store,
            Shard control) {
        this.context = context;
        this.replicas = replicas;
        this.integrity = integrity;
        this.store = store;
        this.control = control;
    }

    /** Called within the operation that failed: on an I/O thread if the replica is suspended, and reopened anyway. */
    void onInterrupted(HostedPartition hosted, LogException cause) {
        LOG.warn("Closed {} to recover it: {}", hosted.access().name(), cause.getMessage());
        store.directories().markInterrupted(hosted.log());
        context.loop().execute(() -> reopen(hosted));
    }

    private void reopen(HostedPartition hosted) {
        @Nullable AssignedPartition assigned = replicas.get(hosted.key());
        if (assigned == null || !hosted.equals(assigned.hosted)) {
            return;
        }
        if (!assigned.knowsIsrOf(hosted)) {
            Shard.Timer _ = context.loop().schedule(() -> reopen(hosted), SETTLE_NANOS);
            return;
        }
        LogCheckpoint checkpoint = hosted.checkpointState();
        control.execute(() -> store.checkpoints().update(List.of(checkpoint)));
        Runnable open = replicas.suspend(hosted);
        integrity.onInterrupted(assigned, hosted);
        hosted.close(() -> closeOnceWritten(assigned, hosted, open));
    }

    /** Waits for the end of a shortage if the close would drop records from the tail that this replica must keep. */
    private void closeOnceWritten(AssignedPartition assigned, HostedPartition hosted, Runnable open) {
        ShardIoScheduler disk = context.disk();
        PartitionLog log = hosted.log();
        disk.run(log.directory(), log.writes()::tryDrain, _ -> {
            long kept = Math.max(log.writes().firstUnwrittenOffset(), log.flushedOffset());
            if (log.writes().awaitsResource()
                    && assigned.equals(replicas.get(hosted.key()))
                    && integrity.needsRecordsFrom(assigned, kept)) {
                disk.retryLater(() -> closeOnceWritten(assigned, hosted, open));
            } else {
                // Queued segment deletions must end first. The pause keeps a lasting shortage from causing a busy loop.
                disk.closeUnflushed(log, () -> disk.afterDeletions(log.directory(), () -> disk.retryLater(open)));
            }
        });
    }
}
