package io.odradek.raft;

import io.odradek.raft.RaftStatus.Voter;
import java.util.List;
import java.util.UUID;

/**
 * The messages between Raft nodes. Every message is one-way, a response is a separate message, and any of them may be
 * lost, duplicated or reordered.
 */
public sealed interface RaftMessage {

    /** The sender's term, except in pre-votes; see {@link VoteRequest}. */
    int term();

    /**
     * Requests a vote or pre-vote.
     *
     * @param term the term that the sender campaigns for; in a pre-vote, the one it would campaign for
     * @param preVote only asks whether the vote would be granted; changes no state at the receiver
     * @param transfer part of a leadership transfer, so voters grant it even while they hear from the old leader
     * @param candidateDirectory the sender's directory id
     * @param voterDirectory the expected directory id of the receiver; another disk under the same node id must
     *     not vote (KIP-853)
     */
    record VoteRequest(
            int term,
            boolean preVote,
            long lastIndex,
            int lastTerm,
            boolean transfer,
            UUID candidateDirectory,
            UUID voterDirectory)
            implements RaftMessage {}

    /**
     * The response to a vote or pre-vote request.
     *
     * @param term the term of the request if granted; otherwise the sender's own
     * @param newDirectory the sender's directory id, if it denied the vote only because its disk replaced the
     *     expected one; otherwise {@link Voter#NO_DIRECTORY}
     */
    record VoteResponse(int term, boolean preVote, boolean granted, UUID newDirectory) implements RaftMessage {

        public static VoteResponse toPreVote(int term, boolean granted) {
            return new VoteResponse(term, true, granted, Voter.NO_DIRECTORY);
        }

        public static VoteResponse toVote(int term, boolean granted) {
            return new VoteResponse(term, false, granted, Voter.NO_DIRECTORY);
        }
    }

    /**
     * Raft's AppendEntries request: the entries after {@code previousIndex}, or none for a heartbeat.
     *
     * @param round increases with every request of a leader; echoed in the response
     */
    record AppendRequest(
            int term, long previousIndex, int previousTerm, List<Entry> entries, long commitIndex, long round)
            implements RaftMessage {}

    /**
     * The response to an {@link AppendRequest}.
     *
     * @param matchIndex on success, the last index that matches the leader's log and is fsynced on the sender;
     *     otherwise a hint: the last index that may match
     * @param hintTerm on failure, the term of the sender's entry at the hint; 0 if it has none
     * @param directoryId the sender's directory id; acknowledgements by another disk under the same node id do
     *     not count for it
     */
    record AppendResponse(int term, boolean success, long matchIndex, int hintTerm, long round, UUID directoryId)
            implements RaftMessage {}

    /**
     * A chunk of the snapshot file that covers the log up to {@code lastIndex}.
     *
     * @param voters a static quorum's voters at that index, with their directory ids; empty if the log had not
     *     recorded these. A dynamic quorum's voters are in the file
     */
    @SuppressWarnings("ArrayRecordComponent") // Opaque bytes in transit, never compared.
    record SnapshotChunk(
            int term,
            long lastIndex,
            int lastTerm,
            long offset,
            long totalBytes,
            byte[] data,
            long round,
            List<Voter> voters)
            implements RaftMessage {

        public SnapshotChunk(
                int term, long lastIndex, int lastTerm, long offset, long totalBytes, byte[] data, long round) {
            this(term, lastIndex, lastTerm, offset, totalBytes, data, round, List.of());
        }

        @Override
        public String toString() {
            return "SnapshotChunk[term=%d, %d@%d, %d+%d of %d, round=%d]"
                    .formatted(term, lastIndex, lastTerm, offset, data.length, totalBytes, round);
        }
    }

    /**
     * The response to a {@link SnapshotChunk}.
     *
     * @param nextOffset the file offset that the sender wants next
     * @param installed whether the snapshot, or a later state, is fsynced on the sender
     * @param directoryId the sender's directory id
     */
    record SnapshotAck(int term, long lastIndex, long nextOffset, boolean installed, long round, UUID directoryId)
            implements RaftMessage {}

    /**
     * A follower's response to a node that is looking for the leader. Only a hint: it may be stale.
     *
     * @param voters the sender's effective voter set, with addresses
     */
    record LeaderIs(int term, int leaderId, List<Voter> voters) implements RaftMessage {}

    /** Tells the target of a leadership transfer to start an election immediately. */
    record TimeoutNow(int term) implements RaftMessage {}
}
