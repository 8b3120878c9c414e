package io.odradek.broker.remote;

/** The part of a {@link PartitionTier} that copies the remote log back to this replica. Confined to its event loop. */
public interface RecallProgress {
    /** The offset up to which this replica has copied the log; -1 if no copy is in progress. */
    long recalledOffset();

    /**
     * The start offset that a follower reports to its leader. It is below the remote log's until this replica has stored that start, and
     * above it until the local log can replace the remote log.
     */
    long reportedStart();
}
