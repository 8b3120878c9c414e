package io.odradek.broker.replica.partition;

/** Receives what a replica finds out about its own or its leader's log while it is in use. Called on the replica's shard. */
public interface CorruptionListener {
    /** The log has failed for good, because of its content. */
    void unreadable(PartitionAccess partition);

    /** A corrupt range cannot be repaired in place, though another replica can replace the whole log. */
    void beyondRepair(PartitionAccess partition, String finding);

    /** The follower refuses to truncate committed records from {@code offset} on. */
    void leaderLacksCommitted(PartitionAccess partition, long offset);
}
