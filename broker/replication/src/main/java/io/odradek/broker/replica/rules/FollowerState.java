package io.odradek.broker.replica.rules;

/** A leader's state for one follower: its offsets, its lag and its ISR membership. Pure. */
final class FollowerState {
    static final long UNKNOWN = -1;

    private final int id;
    private long brokerEpoch = -1;
    private long logEnd = UNKNOWN;
    private long flushed = UNKNOWN;
    private boolean inIsr;
    private boolean logMatches;
    private long cleanedTo;

    /** Its log start offset, as reported by its incarnation with broker epoch {@link #logStartEpoch}. */
    private long logStart;

    private long logStartEpoch = -1;

    /** The last time at which it is known to have been caught up with the leader. */
    private long caughtUpAt;

    /**
     * The leader's log end offset at {@link #markAt}. Once the follower reaches it, it counts as caught up at that
     * time.
     */
    private long markEnd;

    private long markAt;

    private boolean joining;
    private long joiningSince;

    /**
     * @param assumeCaughtUp whether it is initially assumed to be caught up
     */
    FollowerState(int id, boolean inIsr, boolean assumeCaughtUp, long leaderEnd, long lagMaxNanos, long now) {
        this.id = id;
        this.inIsr = inIsr;
        this.caughtUpAt = assumeCaughtUp ? now : now - lagMaxNanos - 1;
        this.markEnd = leaderEnd;
        this.markAt = now;
    }

    int id() {
        return id;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    long logEnd() {
        return logEnd;
    }

    boolean inIsr() {
        return inIsr;
    }

    void inIsr(boolean in) {
        inIsr = in;
        if (in) {
            joining = false;
        }
    }

    /** The offset up to which it counts towards the high watermark. */
    long durableOffset(Durability durability) {
        return durability.durableOffset(logEnd, flushed);
    }

    /** Whether {@code epoch} belongs to a previous incarnation. */
    boolean isStaleEpoch(long epoch) {
        return epoch < brokerEpoch;
    }

    /** This incarnation's log is a prefix of the leader's, so its progress reports are valid. */
    void markLogMatches(long epoch) {
        brokerEpoch = epoch;
        logMatches = true;
    }

    /** Its log diverges from the leader's, so its earlier reports are discarded. */
    void markDiverged(long epoch) {
        brokerEpoch = epoch;
        logMatches = false;
        cleanedTo = 0;
        logEnd = UNKNOWN;
        flushed = UNKNOWN;
    }

    boolean logMatches(long epoch) {
        return logMatches && epoch == brokerEpoch;
    }

    void cleanedTo(long offset) {
        cleanedTo = offset;
    }

    /** How far it has compacted; 0 until its log was compared with the leader's. */
    long cleanedTo() {
        return logMatches ? cleanedTo : 0;
    }

    void logStart(long epoch, long offset) {
        logStart = offset;
        logStartEpoch = epoch;
    }

    /** 0 until this incarnation has reported it. */
    long logStart() {
        return logStartEpoch == brokerEpoch ? logStart : 0;
    }

    /** Whether this incarnation has reported a log that starts at {@code from} and reaches {@code to}, and that matches the leader's. */
    boolean holds(long from, long to) {
        return logMatches && logStartEpoch == brokerEpoch && logStart == from && logEnd >= to;
    }

    void progress(long end, long flushedOffset, long leaderEnd, Durability durability, long now) {
        logEnd = end;
        flushed = Math.min(flushedOffset, end);
        long durableOffset = durableOffset(durability);
        if (durableOffset >= leaderEnd) {
            caughtUp(leaderEnd, now);
        } else if (durableOffset >= markEnd) {
            caughtUpAt = markAt;
            markEnd = leaderEnd;
            markAt = now;
        }
    }

    /** The leader's log grew from {@code oldEnd}; a follower at that offset was caught up until now. */
    void leaderAppended(long oldEnd, long newEnd, Durability durability, long now) {
        if (durableOffset(durability) >= oldEnd) {
            caughtUp(newEnd, now);
        }
    }

    private void caughtUp(long leaderEnd, long now) {
        caughtUpAt = now;
        markEnd = leaderEnd;
        markAt = now;
    }

    boolean isLagging(long leaderEnd, Durability durability, long lagMaxNanos, long now) {
        return durableOffset(durability) < leaderEnd && now - caughtUpAt > lagMaxNanos;
    }

    boolean joining() {
        return joining;
    }

    /** The high watermark waits for it from now on, unless a recent attempt to join timed out. */
    void join(long now, ReplicationPolicy rules) {
        if (!joining && now - joiningSince > 2 * rules.joinTimeoutNanos()) {
            joining = true;
            joiningSince = now;
        }
    }

    void stopJoining() {
        joining = false;
    }

    boolean hasJoinTimedOut(long now, ReplicationPolicy rules) {
        return joining && now - joiningSince > rules.joinTimeoutNanos();
    }

    void resetJoinBackoff(long now, ReplicationPolicy rules) {
        joiningSince = now - 3 * rules.joinTimeoutNanos();
    }
}
