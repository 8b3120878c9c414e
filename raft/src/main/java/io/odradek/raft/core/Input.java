package io.odradek.raft.core;

import io.odradek.raft.Entry;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.VoterChange;
import io.odradek.raft.quorum.VoterSet;
import java.util.List;

/** An event that the Raft core processes in one step. */
public sealed interface Input {

    /** Time has passed; see {@link RaftCore#nextDeadlineNanos}. */
    record Tick() implements Input {}

    record Received(int from, RaftMessage message) implements Input {}

    /** Answered by {@link Output.Proposed}. The entry is sent at the next {@link Replicate}. */
    @SuppressWarnings("ArrayRecordComponent") // Opaque bytes in transit, never compared.
    record Propose(int term, byte[] payload) implements Input {
        @Override
        public String toString() {
            return "Propose[term=" + term + ", bytes=" + payload.length + "]";
        }
    }

    /** The end of an event-loop iteration: send the entries proposed in it. */
    record Replicate() implements Input {}

    /** Every write up to {@code sequence} (see {@link RaftCore#writeSequence}) is fsynced. */
    record Synced(long sequence) implements Input {}

    /** The result of {@link Output.ReadLog}; empty if the log no longer contains {@code from}. */
    record LogRead(int to, long from, List<Entry> entries) implements Input {}

    /** The result of {@link Output.ReadSnapshot}; {@code totalBytes} is -1 if a newer snapshot replaced that one. */
    @SuppressWarnings("ArrayRecordComponent") // Opaque bytes in transit, never compared.
    record SnapshotRead(int to, long index, long offset, long totalBytes, byte[] data) implements Input {
        @Override
        public String toString() {
            return "SnapshotRead[to=%d, index=%d, %d+%d of %d]".formatted(to, index, offset, data.length, totalBytes);
        }
    }

    /** This node's own snapshot is durable, and the log now starts at {@code firstIndex}. */
    record SnapshotTaken(long index, int term, long firstIndex) implements Input {}

    /** The result of {@link Output.FinishSnapshot}: the snapshot is verified and durable, and has these voters. */
    record SnapshotReceived(long index, int term, VoterSet voters) implements Input {}

    /** The result of {@link Output.FinishSnapshot}: the received snapshot is corrupt. */
    record SnapshotDamaged(long index, int term) implements Input {}

    record Connected(int peer) implements Input {}

    record Disconnected(int peer) implements Input {}

    /** Answered by {@link Output.LeaderChanged} or {@link Output.TransferAbandoned}. */
    record TransferLeadership() implements Input {}

    /** The same, to that voter if it is connected. */
    record TransferLeadershipTo(int voter) implements Input {}

    /** Answered by {@link Output.ReadConfirmed} or {@link Output.ReadRefused}. */
    record Read(long id) implements Input {}

    /** Answered by {@link Output.VotersChangeEnded}, once. */
    record ChangeVoters(long id, VoterChange change) implements Input {}
}
