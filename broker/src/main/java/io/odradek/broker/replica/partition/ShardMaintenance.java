package io.odradek.broker.replica.partition;

/** The housekeeping of a shard: what its replicas need beside requests. Confined to the shard. */
public record ShardMaintenance(ReplicaTicker replicaTicker, CheckpointScheduler checkpoints, OpenLogCache files, ShardCompactionCandidates compaction) {

    /** The replica is used no more. */
    public void remove(ManagedReplica replica) {
        replicaTicker.forget(replica);
        checkpoints.forget(replica);
        files.forget(replica);
    }
}
