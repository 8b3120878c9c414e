package io.odradek.sim.client;

/** Receives the acknowledgements and reads of simulated clients at the moment when they happen. */
public interface ClientHistory {
    /**
     * A write of {@code count} records from {@code first} on was acknowledged at {@code offset}.
     */
    default void acknowledged(SimPartition at, RecordId first, int count, long offset) {}

    /** The record at {@code offset} was read. */
    default void read(SimPartition at, long offset, RecordId record) {}

    /** A well-behaved client received a response that the protocol does not allow. */
    default void unexpected(String client, String message) {}

    /** An event that only a verbose replay prints. */
    default void trace(String client, SimPartition at, String message) {}

    /** The final read of a partition, after the cluster has converged, ended at {@code endOffset}. */
    default void readToEnd(SimPartition at, long endOffset) {}

    /** An event of a consumer group. */
    default void onGroupEvent(GroupEvent event) {}

    /** An event of the share group. */
    default void onShareEvent(ShareEvent event) {}
}
