package io.odradek.broker.replica.rules;

/**
 * Computes the offset to which a follower truncates its log when the leader reports a diverging epoch (KIP-101,
 * KIP-279). Pure.
 */
final class FollowerTruncation {
    private FollowerTruncation() {}

    /**
     * The offset to truncate to, at most the log end offset. If this log lacks the leader's epoch, it is the start of
     * the epochs above it, and the next fetch repeats the check from there.
     */
    static long target(ReplicaLog log, EpochEnd leader) {
        EpochEnd own = log.endOffsetForEpoch(leader.epoch());
        long end = own.epoch() == leader.epoch() ? Math.min(own.endOffset(), leader.endOffset()) : own.endOffset();
        return Math.min(end, log.logEndOffset());
    }
}
