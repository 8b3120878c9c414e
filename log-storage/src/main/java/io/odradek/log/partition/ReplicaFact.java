package io.odradek.log.partition;

/** What {@link ReplicaStateFile} stores about a log. Each fact is a number; a flag is 0 or 1. */
enum ReplicaFact {
    /** The {@link LogCondition#code}, until the log is confirmed. Recovery destroys most evidence for it. */
    CONDITION("condition", 0, LogCondition.CORRUPT.code()),
    /** How many offsets were in holes. */
    MISSING_OFFSETS("missing.offsets", 0, 0),
    /** The records below it were deleted on purpose; -1 until the log has a second segment or its first deletion. */
    LOG_START("log.start", -1, -1),
    /** Apache Kafka wrote the segments below it or their originals, and its compaction leaves gaps between them; -1 for none. */
    IMPORTED_TO("imported.to", -1, -1),
    /** Below it, compaction here or on a leader may have left gaps between batches. */
    GAPS_BELOW("gaps.below", 0, Long.MAX_VALUE),
    /**
     * Every replica has compacted its log below it, so this one may lack tombstones and transaction markers there. It
     * lets a restarted leader recognize a follower's log from a backup. An open log keeps it at or below its end.
     */
    COMPACTED_BY_ALL("compacted.by.all", 0, Long.MAX_VALUE),
    /** A remote log may have earlier records. It identifies an old copy after tiered storage was switched off. */
    TIERED("tiered", 0, 0),
    /** A truncation has overtaken the offset in {@code cleaner-offset-checkpoint}. */
    CLEANER_OFFSET_STALE("cleaner.offset.stale", 0, 1),
    /** A truncation may be only in the page cache. */
    TRUNCATION_UNSYNCED("truncation.unsynced", 0, 1),
    /** The state file itself may be only in the page cache. */
    UNSYNCED("unsynced", 0, 1);

    final String key;
    /** The value for a new log. */
    final long initial;
    /** The value that is safe to assume once the file is lost. */
    final long unknown;

    ReplicaFact(String key, long initial, long unknown) {
        this.key = key;
        this.initial = initial;
        this.unknown = unknown;
    }

    /** False for the facts that only matter while the page cache survives. */
    boolean needsFsync() {
        return this != TRUNCATION_UNSYNCED && this != UNSYNCED;
    }
}
