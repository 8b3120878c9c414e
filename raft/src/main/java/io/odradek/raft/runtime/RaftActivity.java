package io.odradek.raft.runtime;

/**
 * A Raft node's vote and its totals since it was opened, for monitoring.
 *
 * @param votedFor the node that it voted for in the current term, or -1
 * @param appended the entries that it appended as the leader
 * @param fetched the entries that it received from a leader and appended
 * @param commits the appends that it committed as the leader
 * @param commitNanos the sum of the times from those appends to their commits
 */
public record RaftActivity(int votedFor, long appended, long fetched, long commits, long commitNanos) {}
