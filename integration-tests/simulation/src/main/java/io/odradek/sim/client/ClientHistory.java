package io.odradek.sim.client;

/** Is told what clients were promised and what they saw, the moment they learn of it. */
public interface ClientHistory {
    /**
     * A write of {@code count} records from {@code first} on was acknowledged at {@code offset}.
     */
    default void acknowledged(SimPartition at, RecordId first, int count, long offset) {}

    /** The record at {@code offset} was read. */
    default void read(SimPartition at, long offset, RecordId record) {}

    /** A client that keeps the rules was told what no rule explains. */
    default void unexpected(String client, String message) {}

    /** For people who look at every step of a replay. */
    default void trace(String client, SimPartition at, String message) {}

    /** A read of all there is, when all is calm, came to its end at {@code endOffset}. */
    default void readToEnd(SimPartition at, long endOffset) {}

    /** Members of groups and their coordinators. */
    default void onGroupEvent(GroupEvent event) {}

    /** Members of a share group and their records. */
    default void onShareEvent(ShareEvent event) {}
}
