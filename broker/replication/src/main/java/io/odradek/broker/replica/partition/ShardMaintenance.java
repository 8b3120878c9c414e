package io.odradek.broker.replica.partition;

import io.odradek.log.partition.PartitionLog;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/**
 * The background maintenance of one event loop's replicas: timers, checkpoints, open files, idle replicas and compaction. Confined to
 * that event loop.
 */
public record ShardMaintenance(
        ReplicaTicker replicaTicker,
        CheckpointScheduler checkpoints,
        Map<Path, RecoveryMarkScheduler> marksByDirectory,
        OpenLogCache files,
        IdleReplicaSweeper idle,
        ShardCompactionCandidates compaction) {

    /** The scheduler of the log directory that holds {@code log}. */
    RecoveryMarkScheduler marks(PartitionLog log) {
        return Objects.requireNonNull(marksByDirectory.get(log.directory().getParent()));
    }

    /** Unregisters a replica that has gone offline. */
    public void remove(HostedPartition replica) {
        replicaTicker.forget(replica);
        checkpoints.forget(replica);
        marks(replica.log()).forget(replica);
        files.forget(replica);
        idle.forget(replica);
    }
}
