package io.odradek.raft.core;

import io.odradek.raft.RaftMessage.SnapshotAck;
import io.odradek.raft.RaftMessage.SnapshotChunk;
import io.odradek.raft.quorum.VoterSet;
import org.jspecify.annotations.Nullable;

/** How a follower takes in a snapshot, and how a node's own snapshots shorten its log. */
final class SnapshotReceiver {

    /** Half received. Two leaders' snapshots of one index may differ, so the term counts too. */
    private record PartialSnapshot(int leaderTerm, long index, int term, long total, long nextOffset, boolean finishing) {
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

    /** {@code chunk} is of the present term, from its leader. */
    void onChunk(int from, SnapshotChunk chunk) {
        if (chunk.lastIndex() <= state.commitIndex) {
            acknowledge(from, chunk.lastIndex(), chunk.totalBytes(), chunk.round());
            return;
        }
        PartialSnapshot partial = partialSnapshot;
        if (partial == null || !partial.is(state.term, chunk)) {
            if (partial != null && partial.finishing) {
                // The disk is busy with the other one; the leader will ask again.
                return;
            }
            if (chunk.offset() != 0) {
                requestOffset(from, chunk, 0);
                return;
            }
            partial = new PartialSnapshot(state.term, chunk.lastIndex(), chunk.lastTerm(), chunk.totalBytes(), 0, false);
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
        RaftInvariants.check(next <= partial.total, "a snapshot keeps its size", next, partial.total);
        state.emit(new Output.WriteSnapshot(chunk.offset(), chunk.data()));
        boolean complete = next == partial.total;
        if (complete) {
            // A leader of an older version tells no directories: then those known here stay.
            VoterSet voters = chunk.voters().isEmpty() ? state.staticVotersAt(partial.index) : new VoterSet(chunk.voters());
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

    /** The snapshot is on the disk: everything it stands for is committed. */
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
        // The next chunk of the leader finds nothing here, and it begins again.
        partialSnapshot = null;
    }

    /** This node wrote a snapshot of its own. */
    void onTaken(Input.SnapshotTaken taken) {
        if (taken.index() > state.snapshotIndex) {
            RaftInvariants.check(
                    taken.index() <= state.commitIndex,
                    "a snapshot holds only what is committed",
                    taken.index(),
                    state.commitIndex);
            state.snapshotIndex = taken.index();
            state.snapshotTerm = taken.term();
        }
        state.log.truncateBefore(Math.min(taken.firstIndex(), state.snapshotIndex + 1));
        state.history.dropBefore(state.snapshotIndex);
    }
}
