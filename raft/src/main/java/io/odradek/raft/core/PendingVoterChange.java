package io.odradek.raft.core;

import io.odradek.raft.RaftStatus.Voter;

/** The single voter change that a leader has in progress. */
sealed interface PendingVoterChange {

    long id();

    /**
     * The new voter replicates as an observer until it keeps up. Each round sends it what the log held when the round
     * started, and a round shorter than an election timeout is sufficient (thesis §4.2.1).
     *
     * @param startRound the leader's request round when the change started; responses up to it do not prove that
     *     the voter is still alive
     */
    record CatchingUp(
            long id, Voter voter, long startRound, long startNanos, int round, long roundNanos, long roundIndex)
            implements PendingVoterChange {}

    /** The new voter set is in the log at {@code index} and in effect, but not yet committed. */
    record Appended(long id, long index) implements PendingVoterChange {}
}
