package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.disk.ByLogDir;
import io.odradek.broker.replica.schedule.CheckpointScheduler;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.schedule.OpenLogCache;
import io.odradek.broker.replica.schedule.RecoveryMarkScheduler;
import io.odradek.broker.replica.schedule.ReplicaTicker;
import io.odradek.broker.replica.schedule.TailWriter;

/**
 * The background maintenance of one event loop's replicas: timers, checkpoints, open files, idle replicas and compaction. Confined to
 * that event loop.
 *
 */
public record ShardMaintenance(
        ReplicaTicker replicaTicker,
        CheckpointScheduler checkpoints,
        ByLogDir<RecoveryMarkScheduler> marks,
        ByLogDir<TailWriter> tails,
        OpenLogCache files,
        IdleReplicaSweeper idle,
        ShardCompactionCandidates compaction) {}
