package io.odradek.raft.core;

import io.odradek.raft.Entry;
import io.odradek.raft.Raft;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.VoterChange;
import io.odradek.raft.quorum.VoterSet;
import java.util.List;
import java.util.UUID;

/** An action that the Raft core asks its driver to perform. Writes must be performed in order. */
public sealed interface Output {

    /** A disk write, which counts as durable once an {@link Input.Synced} covers it. */
    sealed interface Write extends Output {}

    record SaveVote(int term, int votedFor, UUID votedDirectory) implements Write {}

    /** Append entries after the log's last entry, whose term is {@code previousTerm}. */
    record Append(int previousTerm, List<Entry> entries) implements Write {}

    /** Truncate every entry from {@code fromIndex} on. */
    record TruncateSuffix(long fromIndex) implements Write {}

    /** Discard the whole log; it continues after the snapshot {@code index, term}. */
    record ResetLog(long index, int term) implements Write {}

    /** Start receiving a snapshot, discarding any partial one. */
    record BeginSnapshot(long index, int term) implements Output {}

    @SuppressWarnings("ArrayRecordComponent") // Opaque bytes in transit, never compared.
    record WriteSnapshot(long offset, byte[] data) implements Output {
        @Override
        public String toString() {
            return "WriteSnapshot[offset=" + offset + ", bytes=" + data.length + "]";
        }
    }

    /** The snapshot is complete: verify it and make it durable, storing {@code voters} beside it unless empty. */
    record FinishSnapshot(long index, int term, VoterSet voters) implements Output {}

    /** Restore the state machine from the snapshot {@code index, term}. */
    record Restore(long index, int term) implements Output {}

    record Send(int to, RaftMessage message, After after) implements Output {}

    /** Read entries that are no longer cached from disk, for follower {@code to}. */
    record ReadLog(int to, long from, int bytesMax) implements Output {}

    record ReadSnapshot(int to, long index, int term, long offset, int bytesMax) implements Output {}

    /** Every entry up to {@code index} may be applied. */
    record Committed(long index) implements Output {}

    /** This node is the leader of {@code term}, starting with the entry at {@code noOpIndex}. */
    record Leads(int term, long noOpIndex) implements Output {}

    record LeadsNoMore(int term) implements Output {}

    /** The known leader changed; {@code leaderId} is -1 while there is none. */
    record LeaderChanged(int leaderId, int term) implements Output {}

    record Proposed(Raft.Proposal outcome) implements Output {}

    /** The leadership transfer was abandoned. A successful one results in {@link LeaderChanged}. */
    record TransferAbandoned() implements Output {}

    /** Read {@code id} may be served once everything up to {@code index} is applied. */
    record ReadConfirmed(long id, long index) implements Output {}

    record ReadRefused(long id) implements Output {}

    /** The effective voter set changed. */
    record VotersChanged(VoterSet voters) implements Output {}

    /**
     * Static voter {@code id}, possibly this node, has a directory id other than {@code known}. It does not count until
     * a leader has brought it up to date.
     */
    record DiskExchanged(int id, UUID known, UUID found) implements Output {}

    /** The peers that this node may send to. */
    record Reach(List<Voter> voters) implements Output {}

    /** The result of {@link Input.ChangeVoters}. */
    record VotersChangeEnded(long id, VoterChange.Outcome outcome) implements Output {}

    /** Receives outputs in order. */
    interface Sink {
        void emit(Output output);
    }
}
