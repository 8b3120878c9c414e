package io.odradek.raft.core;

import io.odradek.raft.RaftMessage.SnapshotAck;
import io.odradek.raft.RaftMessage.SnapshotChunk;
import io.odradek.raft.quorum.VoterSet;
import org.jspecify.annotations.Nullable;

/** Receives and installs a snapshot on a follower, and trims the log after a node's own snapshots. */
final class SnapshotReceiver {

    /**
     * A partly received snapshot. Two leaders' snapshots at one index may differ, so the leader's term is part of its
     * identity.
     */
    private record PartialSnapshot(
            int leaderTerm, long index, int term, long total, long nextOffset, boolean finishing) {
        boolean is(int leader, SnapshotChunk chunk) {
            return leaderTerm == leader
                    && index == chunk.lastIndex()
                    && term == chunk.lastTerm()
                    && total == chunk.totalBytes();
        }
    }

    private final RaftState state;
    private @Nullable PartialSnapshot partialSnapshot;

    SnapshotReceiver(RaftState state) {
        this.state = state;
    }

    /** {@code chunk} must come from the current term's leader. */
    void onChunk(int from, SnapshotChunk chunk) {
        if (chunk.lastIndex() <= state.commitIndex) {
            acknowledge(from, chunk.lastIndex(), chunk.totalBytes(), chunk.round());
            return;
        }
        PartialSnapshot partial = partialSnapshot;
        if (partial == null || !partial.is(state.term, chunk)) {
            if (partial != null && partial.finishing) {
                // The previous snapshot is still being installed; the leader will resend.
                return;
            }
            if (chunk.offset() != 0) {
                requestOffset(from, chunk, 0);
                return;
            }
            partial =
                    new PartialSnapshot(state.term, chunk.lastIndex(), chunk.lastTerm(), chunk.totalBytes(), 0, false);
            state.emit(new Output.BeginSnapshot(chunk.lastIndex(), chunk.lastTerm()));
        }
        if (!partial.finishing && chunk.offset() == partial.nextOffset) {
            partial = writeChunk(partial, chunk);
        }
        partialSnapshot = partial;
        requestOffset(from, chunk, partial.nextOffset);
    }

    private PartialSnapshot writeChunk(PartialSnapshot partial, SnapshotChunk chunk) {
        long next = chunk.offset() + chunk.data().length;
        RaftInvariants.check(next <= partial.total, "a chunk ends within its snapshot", next, partial.total);
        state.emit(new Output.WriteSnapshot(chunk.offset(), chunk.data()));
        boolean complete = next == partial.total;
        if (complete) {
            // A leader of an older version sends no directory ids, so the local ones are kept.
            VoterSet voters =
                    chunk.voters().isEmpty() ? state.staticVotersAt(partial.index) : new VoterSet(chunk.voters());
            state.emit(new Output.FinishSnapshot(partial.index, partial.term, voters));
        }
        return new PartialSnapshot(partial.leaderTerm, partial.index, partial.term, partial.total, next, complete);
    }

    private void requestOffset(int to, SnapshotChunk chunk, long nextOffset) {
        state.send(
                to, new SnapshotAck(state.term, chunk.lastIndex(), nextOffset, false, chunk.round(), state.directory));
    }

    private void acknowledge(int to, long index, long total, long round) {
        state.sendFlushed(to, new SnapshotAck(state.term, index, total, true, round, state.directory), index);
    }

    /** The snapshot is durable, and everything that it covers is committed. */
    void onReceived(long index, int term, VoterSet voters) {
        PartialSnapshot done = partialSnapshot;
        partialSnapshot = null;
        if (index > state.snapshotIndex) {
            state.snapshotIndex = index;
            state.snapshotTerm = term;
        }
        if (index <= state.commitIndex) {
            return;
        }
        if (!state.log.matches(index, term)) {
            state.history.truncateFrom(index + 1);
            state.log.reset(index, term);
            state.durability.wroteLog(index + 1);
            state.emit(new Output.ResetLog(index, term));
            state.verifiedIndex = index;
        }
        state.verifiedIndex = Math.max(state.verifiedIndex, index);
        state.history.snapshot(index, state.effective(voters));
        if (!state.history.latest().equals(state.voters)) {
            state.votersChanged();
        }
        state.emit(new Output.Restore(index, term));
        state.commit(index);
        if (done != null && state.leaderId != -1 && state.role == Role.FOLLOWER) {
            acknowledge(state.leaderId, index, done.total, 0);
        }
    }

    void onCorrupt() {
        // The leader's next chunk finds no partial snapshot, so the transfer restarts.
        partialSnapshot = null;
    }

    /** Called after this node has written its own snapshot. */
    void onTaken(Input.SnapshotTaken taken) {
        if (taken.index() > state.snapshotIndex) {
            RaftInvariants.check(
                    taken.index() <= state.commitIndex,
                    "a snapshot covers only committed entries",
                    taken.index(),
                    state.commitIndex);
            state.snapshotIndex = taken.index();
            state.snapshotTerm = taken.term();
        }
        state.log.truncateBefore(Math.min(taken.firstIndex(), state.snapshotIndex + 1));
        state.history.dropBefore(state.snapshotIndex);
    }
}
