package io.odradek.raft.core;

import io.odradek.raft.RaftMessage.SnapshotAck;
import io.odradek.raft.RaftMessage.SnapshotChunk;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot to a follower that needs entries which the log no longer has (Raft §7). One chunk is in flight at a
 * time, at the offset that the follower requests, so a transfer resumes after any loss.
 */
final class SnapshotSender {

    private final RaftState state;

    SnapshotSender(RaftState state) {
        this.state = state;
    }

    void begin(LeaderState leadership, FollowerProgress follower) {
        RaftInvariants.check(
                state.snapshotIndex >= state.log.baseIndex(),
                "the log starts at or before the snapshot's end",
                state.log.baseIndex(),
                state.snapshotIndex);
        follower.beginSnapshot(state.snapshotIndex, state.snapshotTerm, state.staticVotersAt(state.snapshotIndex));
        read(follower);
    }

    /** Called at every heartbeat, because a chunk or its response may have been lost. */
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

    /** Returns the follower once it can continue with log entries. */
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
            // After the last chunk the follower installs the snapshot, and then reports without being asked.
            follower.chunkInFlight = ack.nextOffset() == follower.snapshotBytes;
            if (!follower.chunkInFlight) {
                read(follower);
            }
        }
        return null;
    }

    /** Resumes log replication if the follower has reached the snapshot's index by any means. */
    void matched(LeaderState leadership, FollowerProgress follower) {
        if (follower.matchIndex >= follower.snapshotIndex) {
            follower.probeFrom(follower.matchIndex + 1, leadership.round + 1);
        }
    }
}
