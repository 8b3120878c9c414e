package io.odradek.broker.replica.partition;

/**
 * The background maintenance of one event loop's replicas: timers, checkpoints, open files, idle replicas and compaction. Confined to
 * that event loop.
 */
public record ShardMaintenance(
        ReplicaTicker replicaTicker,
        CheckpointScheduler checkpoints,
        RecoveryMarkScheduler marks,
        OpenLogCache files,
        IdleReplicaSweeper idle,
        ShardCompactionCandidates compaction) {

    /** Unregisters a replica that has gone offline. */
    public void remove(HostedPartition replica) {
        replicaTicker.forget(replica);
        checkpoints.forget(replica);
        marks.forget(replica);
        files.forget(replica);
        idle.forget(replica);
    }
}
