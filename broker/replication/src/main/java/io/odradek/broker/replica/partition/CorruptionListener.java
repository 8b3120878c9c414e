package io.odradek.broker.replica.partition;

/**
 * Receives what an online replica learns about the integrity of its own log or its leader's. Called on the replica's
 * event loop.
 */
public interface CorruptionListener {
    /** The log can prove more to the election that is pending. */
    void flushedWithoutLeader(PartitionAccess partition);

    /** The log has failed permanently because its content is corrupt. */
    void unreadable(PartitionAccess partition);

    /** A corrupt range cannot be repaired in place, though another replica can replace the whole log. */
    void beyondRepair(PartitionAccess partition, String finding);

    /** The follower refuses to truncate committed records from {@code offset} on. */
    void leaderLacksCommitted(PartitionAccess partition, long offset);
}
