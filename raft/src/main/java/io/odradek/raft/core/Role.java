package io.odradek.raft.core;

/** A Raft node's role in its current term. A non-voter is always a follower. */
public enum Role {
    FOLLOWER,
    /** Runs a pre-vote to check that it could win before it increments the term. */
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
}
