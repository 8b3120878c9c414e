package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.partition.PartitionLog;
import org.jspecify.annotations.Nullable;

/** The replicas of one event loop, for work that takes one of them offline to change its log on an I/O thread. */
interface SuspendableReplicas {

    @Nullable
    AssignedPartition get(PartitionKey key);

    /** Whether the replica can be closed and reopened without losing in-memory state. */
    boolean canSuspend(HostedPartition partition);

    /**
     * Takes a replica offline and hands it to the caller, who must close it.
     *
     * @return an action that reopens its log, in whichever directory it is by then
     */
    Runnable suspend(HostedPartition hosted);

    /** Brings a suspended replica online again, with a log that is still open. */
    void resume(PartitionKey key, AssignedPartition assigned, PartitionLog log, long highWatermark);
}
