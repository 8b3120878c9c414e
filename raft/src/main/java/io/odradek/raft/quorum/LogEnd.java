package io.odradek.raft.quorum;

/** The term and index of a log's last entry. */
public record LogEnd(int term, long index) {
    public static final LogEnd EMPTY = new LogEnd(0, 0);

    /** Whether a log that ends there is at least as up to date as this one (Raft §5.4.1). */
    public boolean isReachedBy(int lastTerm, long lastIndex) {
        return Quorums.upToDate(lastTerm, lastIndex, term, index);
    }
}
