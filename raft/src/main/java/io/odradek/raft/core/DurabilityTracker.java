package io.odradek.raft.core;

import java.util.ArrayDeque;

/**
 * Tracks which of a Raft node's writes are fsynced. Writes have sequence numbers, and an fsync covers all writes up to
 * a number; later ones are pending.
 */
final class DurabilityTracker {

    /** A write to the log that changed it from {@code fromIndex} on. */
    private record LogWrite(long sequence, long fromIndex) {}

    private final ArrayDeque<LogWrite> pending = new ArrayDeque<>();
    private long sequence;
    private long lastVoteSequence;
    private long syncedSequence;

    /** The sequence number of the latest write. */
    long sequence() {
        return sequence;
    }

    void wroteVote() {
        lastVoteSequence = ++sequence;
    }

    void wroteLog(long fromIndex) {
        sequence++;
        // Even a write that starts no earlier than its predecessor needs its own entry: its fsync completes later, and
        // both are needed to compute the durable index.
        pending.add(new LogWrite(sequence, fromIndex));
    }

    void synced(long upTo) {
        RaftInvariants.check(upTo <= sequence, "only issued writes are fsynced", upTo, sequence);
        syncedSequence = Math.max(syncedSequence, upTo);
        while (!pending.isEmpty() && pending.getFirst().sequence <= syncedSequence) {
            pending.removeFirst();
        }
    }

    /** Whether the current term and vote are fsynced. */
    boolean voteDurable() {
        return lastVoteSequence <= syncedSequence;
    }

    /** The last index through which the current log, ending at {@code lastIndex}, is fsynced. */
    long durableIndex(long lastIndex) {
        long durable = lastIndex;
        for (LogWrite write : pending) {
            durable = Math.min(durable, write.fromIndex - 1);
        }
        return durable;
    }
}
