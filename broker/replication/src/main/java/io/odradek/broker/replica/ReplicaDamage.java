package io.odradek.broker.replica;

import io.odradek.broker.replica.rules.PartitionKey;

/**
 * What is currently wrong with the content of one replica.
 *
 * @param offset the first unreadable offset; -1 if the damage is not to a single batch
 */
public record ReplicaDamage(PartitionKey key, State state, long offset, String detail) {
    public enum State {
        /** A corrupt batch is being repaired from another replica. */
        REPAIRING,
        /** The last attempt to repair a corrupt batch failed. */
        UNREPAIRED,
        /** The log is incomplete, corrupt or unreadable, and waits for another replica's records. */
        DAMAGED,
        /** The follower has committed records that its leader lacks, and refuses to truncate them. */
        DIVERGED
    }
}
