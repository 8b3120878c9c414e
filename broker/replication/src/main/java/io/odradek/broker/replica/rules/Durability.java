package io.odradek.broker.replica.rules;

/** What a replica must have done with a record before it counts towards the high watermark. */
public enum Durability {
    /** Fsynced: {@code log.flush.policy=sync}. */
    SYNC,
    /** Written to the page cache, which the operating system flushes later: {@code page-cache}. */
    PAGE_CACHE;

    /**
     * The offset up to which a replica counts towards the high watermark, given its log end offset and its fsynced
     * offset.
     */
    public long durableOffset(long logEnd, long flushed) {
        return this == SYNC ? Math.min(logEnd, flushed) : logEnd;
    }

    /**
     * The progress of a follower that starts to fetch from its log end. Under the page-cache policy, only what it has written counts.
     *
     * @param durable its own {@link #durableOffset(ReplicaLog)}; -1 if not provided
     */
    long progressOfFirstFetch(long logEnd, long durable) {
        return this == SYNC || durable < 0 ? logEnd : Math.min(logEnd, durable);
    }

    /** The same for this broker's own log. */
    public long durableOffset(ReplicaLog log) {
        return this == SYNC ? Math.min(log.logEndOffset(), log.flushedOffset()) : log.writtenOffset();
    }
}
