package io.odradek.raft.core;

import io.odradek.raft.Entry;
import io.odradek.raft.Raft.Proposal;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftMessage.AppendRequest;
import io.odradek.raft.RaftMessage.AppendResponse;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.VoterSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The leader side of log replication: sends entries and heartbeats, and advances the commit index (Raft §5.3, §5.4).
 */
final class LeaderReplication {

    private static final byte[] EMPTY_PAYLOAD = {};

    private final RaftState state;
    private final FollowerTracker followers;
    private final SnapshotSender snapshots;

    LeaderReplication(RaftState state, FollowerTracker followers, SnapshotSender snapshots) {
        this.state = state;
        this.followers = followers;
        this.snapshots = snapshots;
    }

    /**
     * Becomes the leader after a won election.
     *
     * @param replacedDisks static voters that count with these new directory ids from now on; see
     *     {@link LeaderElection}
     */
    void becomeLeader(Map<Integer, UUID> replacedDisks) {
        RaftInvariants.check(state.durability.voteDurable(), "a leader's vote is fsynced", state.term, 0);
        long noOp = state.log.lastIndex() + 1;
        LeaderState leadership = new LeaderState(state.term, noOp);
        state.role = Role.LEADER;
        state.leadership = leadership;
        followers.admitVoters(leadership);
        if (replacedDisks.isEmpty()) {
            state.append(List.of(new Entry(noOp, state.term, Entry.Kind.NO_OP, EMPTY_PAYLOAD)));
        } else {
            VoterSet rebound = VoterDirectoryBinding.withDirectories(state.voters, replacedDisks);
            state.append(List.of(VoterDirectoryBinding.entry(state, noOp, rebound)));
            followers.admitVoters(leadership);
        }
        boolean unwritten = state.history.latestIndex() == 0;
        if (unwritten && state.config.quorum() == RaftConfig.Quorum.DYNAMIC) {
            // Writes the initial voter set, so that joining nodes learn it from the log.
            state.append(List.of(state.votersEntry(state.voters)));
        }
        state.emit(new Output.Leads(state.term, noOp));
        state.setLeader(state.self);
        heartbeat(leadership);
        replicate();
    }

    Proposal propose(int term, byte[] payload) {
        LeaderState leadership = state.leadership;
        if (leadership == null || leadership.term != term) {
            return new Proposal.NotLeader(state.leaderId, state.term);
        }
        int limit = state.config.limits().uncommittedBytes();
        if (leadership.transferring || leadership.uncommittedBytes() >= limit) {
            return new Proposal.Busy();
        }
        Entry entry = new Entry(state.log.lastIndex() + 1, state.term, Entry.Kind.COMMAND, payload);
        leadership.addUncommitted(entry.index(), entry.weight());
        state.append(List.of(entry));
        return new Proposal.Accepted(entry.index());
    }

    void tick() {
        LeaderState leadership = state.leadership;
        if (leadership == null || state.now - leadership.nextHeartbeatNanos < 0) {
            return;
        }
        if (state.now - lastMajorityContactNanos(leadership) > state.electionTimeoutNanos()) {
            // Check-quorum: a majority may have another leader by now, and clients should look for it.
            state.becomeFollower(state.term, -1);
            return;
        }
        heartbeat(leadership);
    }

    /** Sends a heartbeat to every follower, which also detects lost requests. */
    void heartbeat(LeaderState leadership) {
        leadership.nextHeartbeatNanos = state.now + state.config.heartbeatMs() * 1_000_000;
        List.copyOf(leadership.followers()).forEach(follower -> sendHeartbeat(leadership, follower));
    }

    private void sendHeartbeat(LeaderState leadership, FollowerProgress follower) {
        if (followers.dropIfIdleObserver(leadership, follower)) {
            return;
        }
        // A pipelined follower rejects this if an earlier request was lost. One that is receiving a snapshot matches
        // only at index 0.
        long previous = follower.nextIndex - 1;
        if (follower.mode == FollowerProgress.Mode.SNAPSHOT || !state.log.knows(previous)) {
            sendAppend(leadership, follower, 0, 0, List.of());
            snapshots.resume(leadership, follower);
        } else {
            sendAppend(leadership, follower, previous, state.log.termAt(previous), List.of());
        }
    }

    /** Sends every follower as much as the limits allow. */
    void replicate() {
        LeaderState leadership = state.leadership;
        if (leadership != null) {
            leadership.followers().forEach(follower -> replicateTo(leadership, follower));
        }
    }

    private void replicateTo(LeaderState leadership, FollowerProgress follower) {
        var limits = state.config.limits();
        while (follower.mode != FollowerProgress.Mode.SNAPSHOT
                && !follower.reading
                && follower.nextIndex <= state.log.lastIndex()
                && follower.hasInflightCapacity(limits.inflightAppends(), limits.inflightBytes())) {
            long next = follower.nextIndex;
            if (next < state.log.firstIndex()) {
                snapshots.begin(leadership, follower);
            } else if (state.log.cached(next)) {
                long last = state.log.lastIndex();
                sendEntries(leadership, follower, state.log.slice(next, last, limits.appendBytes()));
            } else {
                follower.reading = true;
                state.emit(new Output.ReadLog(follower.id, next, limits.appendBytes()));
            }
        }
    }

    /** Handles entries that were read from disk for a lagging follower. */
    void onLogRead(Input.LogRead read) {
        LeaderState leadership = state.leadership;
        FollowerProgress follower = leadership == null ? null : leadership.follower(read.to());
        if (leadership == null || follower == null) {
            return;
        }
        follower.reading = false;
        var limits = state.config.limits();
        boolean usable = follower.mode != FollowerProgress.Mode.SNAPSHOT
                && !read.entries().isEmpty()
                && read.from() == follower.nextIndex
                && state.log.knows(read.from() - 1)
                && matchesLog(read.entries())
                && follower.hasInflightCapacity(limits.inflightAppends(), limits.inflightBytes());
        if (usable) {
            sendEntries(leadership, follower, read.entries());
        }
        replicateTo(leadership, follower);
    }

    /** A read that started in an earlier term may return entries that were truncated since. */
    private boolean matchesLog(List<Entry> entries) {
        Entry last = entries.getLast();
        return state.log.matches(last.index(), last.term());
    }

    private void sendEntries(LeaderState leadership, FollowerProgress follower, List<Entry> entries) {
        long previous = entries.getFirst().index() - 1;
        sendAppend(leadership, follower, previous, state.log.termAt(previous), entries);
        int bytes = 0;
        for (Entry entry : entries) {
            bytes += entry.weight();
        }
        follower.sent(entries.getLast().index(), bytes);
    }

    private void sendAppend(
            LeaderState leadership, FollowerProgress follower, long previous, int previousTerm, List<Entry> entries) {
        state.send(
                follower.id,
                new AppendRequest(
                        state.term, previous, previousTerm, entries, state.commitIndex, leadership.nextRound()));
    }

    /** {@code response} must be of the current term. */
    void onResponse(int from, AppendResponse response) {
        LeaderState leadership = state.leadership;
        if (leadership == null) {
            return;
        }
        FollowerProgress follower = followers.from(leadership, from, response.directoryId());
        if (follower == null) {
            return;
        }
        followers.onResponse(follower, response.round());
        if (response.success()) {
            RaftInvariants.check(
                    response.matchIndex() <= state.log.lastIndex(),
                    "a follower's match index is within the leader's log",
                    response.matchIndex(),
                    state.log.lastIndex());
            follower.matched(response.matchIndex(), leadership.round);
            switch (follower.mode) {
                case PROBE -> {
                    if (response.round() >= follower.probeRound) {
                        follower.mode = FollowerProgress.Mode.STREAM;
                    }
                }
                case STREAM -> {}
                case SNAPSHOT -> snapshots.matched(leadership, follower);
            }
            noteCaughtUp(follower);
            advanceCommit();
        } else if (follower.mode != FollowerProgress.Mode.SNAPSHOT && response.round() >= follower.probeRound) {
            follower.resetIfLogLost(response.matchIndex(), response.round());
            follower.probeFrom(nextIndexAfterRejection(response), leadership.round + 1);
        }
        replicateTo(leadership, follower);
    }

    /**
     * The next index to probe, skipping whole terms. If this log does not reach back that far, the result is before its
     * first entry, and replicateTo switches to the snapshot.
     */
    private long nextIndexAfterRejection(AppendResponse response) {
        if (response.matchIndex() < state.log.baseIndex()) {
            return response.matchIndex() + 1;
        }
        long candidate = state.log.lastNotAbove(response.matchIndex(), response.hintTerm());
        return state.log.termAt(candidate) <= response.hintTerm() ? candidate + 1 : candidate;
    }

    /** Starts replicating to a non-voter that contacted this leader, possibly with an older term. */
    void admitObserver(int from, AppendResponse request) {
        LeaderState leadership = state.leadership;
        if (leadership != null && !state.voters.contains(from, request.directoryId())) {
            FollowerProgress follower = followers.from(leadership, from, request.directoryId());
            if (follower != null) {
                followers.onResponse(follower, 0);
                follower.probeFrom(nextIndexAfterRejection(request), leadership.round + 1);
                sendHeartbeat(leadership, follower);
            }
        }
    }

    private void noteCaughtUp(FollowerProgress follower) {
        if (follower.matchIndex == state.log.lastIndex()) {
            follower.caughtUp = true;
            follower.caughtUpNanos = state.now;
        }
    }

    /** Commits the entries that a majority has fsynced, if the last of them is of this term (§5.4.2). */
    void advanceCommit() {
        LeaderState leadership = state.leadership;
        if (leadership == null) {
            return;
        }
        long own = state.durability.voteDurable() ? state.durableIndex() : 0;
        long replicated = state.voters.reachedByMajority(voter -> state.isSelf(voter) ? own : match(leadership, voter));
        if (replicated > state.commitIndex && state.log.termAt(replicated) == state.term) {
            state.commit(replicated);
            leadership.committed(replicated);
        }
    }

    private static long match(LeaderState leadership, Voter voter) {
        FollowerProgress follower = FollowerTracker.of(leadership, voter);
        return follower == null ? 0 : follower.matchIndex;
    }

    /** The last time by which a majority, including this node, had responded. */
    private long lastMajorityContactNanos(LeaderState leadership) {
        // Compares differences, because the clock may overflow.
        return state.now + state.voters.reachedByMajority(voter -> state.isSelf(voter) ? 0 : -age(leadership, voter));
    }

    private long age(LeaderState leadership, Voter voter) {
        FollowerProgress follower = FollowerTracker.of(leadership, voter);
        return follower == null ? Long.MAX_VALUE / 4 : state.now - follower.lastResponseNanos;
    }

    void connected(int peer) {
        LeaderState leadership = state.leadership;
        FollowerProgress follower = leadership == null ? null : leadership.follower(peer);
        if (leadership != null && follower != null) {
            sendHeartbeat(leadership, follower);
        }
    }

    void disconnected(int peer) {
        LeaderState leadership = state.leadership;
        FollowerProgress follower = leadership == null ? null : leadership.follower(peer);
        if (leadership != null && follower != null) {
            follower.onDisconnected(leadership.round + 1);
        }
    }
}
