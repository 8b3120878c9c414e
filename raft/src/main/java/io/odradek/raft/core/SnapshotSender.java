package io.odradek.raft.core;

import io.odradek.raft.RaftMessage.SnapshotAck;
import io.odradek.raft.RaftMessage.SnapshotChunk;
import org.jspecify.annotations.Nullable;

/**
 * How a leader brings up a follower that its log no longer reaches (Raft §7): chunk by chunk, one
 * under way, each where the follower says it is. So a transfer resumes after any loss.
 */
final class SnapshotSender {

    private final RaftState state;

    SnapshotSender(RaftState state) {
        this.state = state;
    }

    void begin(LeaderState leadership, FollowerProgress follower) {
        RaftInvariants.check(
                state.snapshotIndex >= state.log.baseIndex(),
                "the log begins where the snapshot ends, or before",
                state.log.baseIndex(),
                state.snapshotIndex);
        follower.beginSnapshot(state.snapshotIndex, state.snapshotTerm, state.staticVotersAt(state.snapshotIndex));
        read(follower);
    }

    /** At every heartbeat: a chunk or its answer may have been lost. */
    void resume(LeaderState leadership, FollowerProgress follower) {
        if (follower.mode != FollowerProgress.Mode.SNAPSHOT) {
            begin(leadership, follower);
            return;
        }
        long resendAfterNanos = 2 * state.config.heartbeatMs() * 1_000_000;
        boolean stuck = !follower.chunkInFlight || state.now - follower.chunkSentNanos > resendAfterNanos;
        if (stuck && !follower.reading) {
            follower.chunkInFlight = false;
            read(follower);
        }
    }

    private void read(FollowerProgress follower) {
        if (!follower.reading) {
            follower.reading = true;
            state.emit(new Output.ReadSnapshot(
                    follower.id,
                    follower.snapshotIndex,
                    follower.snapshotTerm,
                    follower.snapshotOffset,
                    state.config.limits().snapshotChunkBytes()));
        }
    }

    void onRead(Input.SnapshotRead read) {
        LeaderState leadership = state.leadership;
        FollowerProgress follower = leadership == null ? null : leadership.follower(read.to());
        if (leadership == null || follower == null) {
            return;
        }
        follower.reading = false;
        if (follower.mode != FollowerProgress.Mode.SNAPSHOT) {
            return;
        }
        boolean gone = read.totalBytes() < 0;
        boolean newer = follower.snapshotIndex < state.snapshotIndex;
        boolean same = read.index() == follower.snapshotIndex && read.offset() == follower.snapshotOffset;
        if (gone && newer) {
            begin(leadership, follower);
        } else if (!gone && same) {
            follower.snapshotBytes = read.totalBytes();
            follower.chunkInFlight = true;
            follower.chunkSentNanos = state.now;
            state.send(
                    follower.id,
                    new SnapshotChunk(
                            state.term,
                            follower.snapshotIndex,
                            follower.snapshotTerm,
                            read.offset(),
                            read.totalBytes(),
                            read.data(),
                            leadership.nextRound(),
                            follower.snapshotVoters));
        }
    }

    /** Returns the follower once it may go on with entries. */
    @Nullable
    FollowerProgress onAck(int from, SnapshotAck ack) {
        LeaderState leadership = state.leadership;
        FollowerProgress follower = leadership == null ? null : leadership.follower(from);
        if (leadership == null
                || follower == null
                || follower.mode != FollowerProgress.Mode.SNAPSHOT
                || ack.lastIndex() != follower.snapshotIndex) {
            return null;
        }
        if (ack.installed()) {
            follower.matched(ack.lastIndex(), leadership.round);
            matched(leadership, follower);
            return follower;
        }
        if (ack.nextOffset() != follower.snapshotOffset) {
            follower.snapshotOffset = ack.nextOffset();
            // With the last piece the follower has work to do; then it tells by itself.
            follower.chunkInFlight = ack.nextOffset() == follower.snapshotBytes;
            if (!follower.chunkInFlight) {
                read(follower);
            }
        }
        return null;
    }

    /** The follower may hold the whole snapshot by now, whoever told. */
    void matched(LeaderState leadership, FollowerProgress follower) {
        if (follower.matchIndex >= follower.snapshotIndex) {
            follower.probeFrom(follower.matchIndex + 1, leadership.round + 1);
        }
    }
}
