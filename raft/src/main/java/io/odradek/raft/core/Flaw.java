package io.odradek.raft.core;

/** Remains only because released signatures name it. The core refuses every constant: tests plant bugs in copies of its source. */
public enum Flaw {
    CHANGES_BEFORE_OWN_TERM_COMMIT,
    CHANGES_TWO_AT_ONCE,
    REMOVED_LEADER_COUNTS_ITSELF,
    VOTES_WITH_ANY_DIRECTORY,
    KNOWS_FIXED_VOTERS_BY_ID,
    ACCEPTS_STALE_TERM,
    SKIPS_TRUNCATION,
    COMMITS_OLDER_TERMS_BY_COUNTING,
    VOTES_FOR_ANY_LOG,
    KEEPS_TRUNCATED_VOTERS
}
