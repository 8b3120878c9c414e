package io.odradek.raft.core;

/**
 * A Raft rule that is deliberately disabled, to verify that the simulator's checkers find the bug. No configuration
 * enables one; only a test's {@code NodeTrace} can.
 */
public enum Flaw {
    /** A leader changes the voters before it has committed an entry of its own term. */
    CHANGES_BEFORE_OWN_TERM_COMMIT,
    /** A leader starts a voter change while another is uncommitted. */
    CHANGES_TWO_AT_ONCE,
    /** A leader that removed itself still counts its own log towards the majority. */
    REMOVED_LEADER_COUNTS_ITSELF,
    /** A node votes regardless of its directory id, so a replaced disk votes again. */
    VOTES_WITH_ANY_DIRECTORY,
    /** A static quorum identifies voters by node id only, even after a disk is replaced. */
    KNOWS_FIXED_VOTERS_BY_ID,
    /** A message from the leader of an earlier term is accepted. */
    ACCEPTS_STALE_TERM,
    /** Entries that conflict with the leader's are not truncated. */
    SKIPS_TRUNCATION,
    /** Entries of earlier terms are committed by counting replicas (Raft figure 8). */
    COMMITS_OLDER_TERMS_BY_COUNTING,
    /** A vote is granted to a candidate whose log is less up to date. */
    VOTES_FOR_ANY_LOG,
    /** A truncated voter set stays in effect. */
    KEEPS_TRUNCATED_VOTERS
}
