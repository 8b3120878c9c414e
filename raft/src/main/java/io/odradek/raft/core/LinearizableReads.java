package io.odradek.raft.core;

import io.odradek.raft.RaftStatus.Voter;

/**
 * Linearizable reads without a log write (ReadIndex, Raft thesis §6.4). If a majority responds to a request sent after
 * the read started, no newer leader had committed anything by then.
 */
final class LinearizableReads {

    /** The maximum number of waiting reads; further ones are rejected, and their callers retry. */
    private static final int PENDING_MAX = 10_000;

    private final RaftState state;
    private final LeaderReplication replication;

    LinearizableReads(RaftState state, LeaderReplication replication) {
        this.state = state;
        this.replication = replication;
    }

    void begin(long id) {
        LeaderState leadership = state.leadership;
        if (leadership == null || leadership.reads.size() >= PENDING_MAX) {
            state.emit(new Output.ReadRefused(id));
            return;
        }
        // Until its no-op is committed, a leader does not know its true commit index (§6.4), so the read also waits for
        // the no-op to be applied.
        long index = Math.max(state.commitIndex, leadership.noOpIndex);
        leadership.reads.add(new LeaderState.PendingRead(id, leadership.round + 1, index));
        replication.heartbeat(leadership);
        confirm();
    }

    /** Called after every response. */
    void confirm() {
        LeaderState leadership = state.leadership;
        if (leadership == null || leadership.reads.isEmpty()) {
            return;
        }
        long round = state.voters.reachedByMajority(
                voter -> state.isSelf(voter) ? Long.MAX_VALUE : acked(leadership, voter));
        leadership.reads.removeIf(read -> {
            boolean confirmed = read.round() <= round;
            if (confirmed) {
                state.emit(new Output.ReadConfirmed(read.id(), read.index()));
            }
            return confirmed;
        });
    }

    private static long acked(LeaderState leadership, Voter voter) {
        FollowerProgress follower = FollowerTracker.of(leadership, voter);
        return follower == null ? 0 : follower.ackedRound;
    }
}
