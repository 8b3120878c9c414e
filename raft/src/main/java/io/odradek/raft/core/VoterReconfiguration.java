package io.odradek.raft.core;

import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.VoterChange;
import io.odradek.raft.VoterChange.Outcome;
import io.odradek.raft.VoterChange.Reason;
import io.odradek.raft.core.PendingVoterChange.Appended;
import io.odradek.raft.core.PendingVoterChange.CatchingUp;
import io.odradek.raft.quorum.VoterChanges;
import io.odradek.raft.quorum.VoterSet;
import java.util.List;
import java.util.Optional;

/**
 * Adds, removes and updates voters (Raft thesis §4.1-4.2, KIP-853): one at a time, and only on a leader that has
 * committed an entry of its own term, so that the majorities of any two voter sets in use overlap.
 */
final class VoterReconfiguration {

    private static final int ROUNDS_MAX = 10;

    /** In election timeouts: how long a new voter may be unresponsive, and how long it may take to catch up. */
    private static final int MAX_IDLE_TIMEOUTS = 3;

    private static final int MAX_CATCH_UP_TIMEOUTS = 60;

    private final RaftState state;
    private final FollowerTracker followers;
    private final LeaderReplication replication;
    private final LeadershipTransfer transfer;

    VoterReconfiguration(
            RaftState state, FollowerTracker followers, LeaderReplication replication, LeadershipTransfer transfer) {
        this.state = state;
        this.followers = followers;
        this.replication = replication;
        this.transfer = transfer;
    }

    void begin(long id, VoterChange change) {
        LeaderState leadership = state.leadership;
        if (leadership == null) {
            complete(id, new Outcome.NotLeader(state.leaderId, state.term));
            return;
        }
        Optional<Outcome.Refused> rejection =
                checkReady(leadership).or(() -> VoterChanges.validate(state.voters, change));
        if (rejection.isPresent()) {
            complete(id, rejection.get());
            return;
        }
        switch (change) {
            case VoterChange.Add(Voter voter) -> catchUp(leadership, id, voter);
            case VoterChange.Remove _, VoterChange.Update _ ->
                append(leadership, id, VoterChanges.apply(state.voters, change));
        }
    }

    private Optional<Outcome.Refused> checkReady(LeaderState leadership) {
        if (state.config.quorum() == RaftConfig.Quorum.STATIC) {
            return reject(
                    Reason.STATIC,
                    "The quorum is static: change controller.quorum.voters on every controller and restart them.");
        }
        boolean transferring = leadership.transferring || leadership.resigning;
        if (transferring || tooEarly(leadership)) {
            return reject(
                    Reason.NOT_READY,
                    transferring
                            ? "Controller %d is transferring leadership: retry with the next leader."
                                    .formatted(state.self)
                            : "Controller %d has just been elected and has not committed an entry yet: retry."
                                    .formatted(state.self));
        }
        boolean uncommitted = state.history.latestIndex() > state.commitIndex;
        if (leadership.change != null || uncommitted) {
            return reject(Reason.IN_PROGRESS, "Another voter change is in progress: retry when it has completed.");
        }
        return Optional.empty();
    }

    private boolean tooEarly(LeaderState leadership) {
        return state.commitIndex < leadership.noOpIndex;
    }

    private static Optional<Outcome.Refused> reject(Reason reason, String message) {
        return Optional.of(new Outcome.Refused(reason, message));
    }

    private void catchUp(LeaderState leadership, long id, Voter voter) {
        FollowerProgress known = leadership.follower(voter.id());
        if (known == null || !voter.is(known.id, known.directory)) {
            followers.admit(leadership, voter.id(), voter.directoryId());
        }
        leadership.change = new CatchingUp(id, voter, leadership.round, state.now, 1, state.now, state.log.lastIndex());
        state.updateReachablePeers();
        replication.connected(voter.id());
        afterStep();
    }

    private void append(LeaderState leadership, long id, VoterSet voters) {
        leadership.change = new Appended(id, state.log.lastIndex() + 1);
        state.append(List.of(state.votersEntry(voters)));
        followers.admitVoters(leadership);
        replication.advanceCommit();
        replication.replicate();
    }

    /** Called after every step of a leader. */
    void afterStep() {
        LeaderState leadership = state.leadership;
        if (leadership == null) {
            return;
        }
        switch (leadership.change) {
            case CatchingUp joining -> {
                if (!leadership.transferring) {
                    checkCatchUp(leadership, joining);
                }
            }
            case Appended(long id, long index) -> {
                if (state.commitIndex >= index) {
                    leadership.change = null;
                    complete(id, new Outcome.Done(index));
                }
            }
            case null -> {}
        }
        boolean committed = state.history.latestIndex() <= state.commitIndex;
        if (committed && !state.isVoter() && !leadership.resigning) {
            transfer.resign();
        }
    }

    private void checkCatchUp(LeaderState leadership, CatchingUp joining) {
        Voter voter = joining.voter();
        FollowerProgress follower = leadership.follower(voter.id());
        long timeout = state.electionTimeoutNanos();
        if (follower == null) {
            abort(leadership, joining, "does not respond");
        } else if (!voter.is(follower.id, follower.directory)) {
            abort(leadership, joining, "responds with another directory id, " + follower.directory);
        } else if (follower.ackedRound > joining.startRound() && follower.matchIndex >= joining.roundIndex()) {
            endRound(leadership, joining);
        } else if (state.now - follower.lastResponseNanos > MAX_IDLE_TIMEOUTS * timeout) {
            abort(leadership, joining, "does not respond");
        } else if (state.now - joining.startNanos() > MAX_CATCH_UP_TIMEOUTS * timeout) {
            abort(leadership, joining, "has not caught up in time");
        }
    }

    private void endRound(LeaderState leadership, CatchingUp joining) {
        if (state.now - joining.roundNanos() < state.electionTimeoutNanos()) {
            append(leadership, joining.id(), state.voters.with(joining.voter()));
        } else if (joining.round() == ROUNDS_MAX) {
            abort(leadership, joining, "falls behind faster than it catches up");
        } else {
            leadership.change = new CatchingUp(
                    joining.id(),
                    joining.voter(),
                    joining.startRound(),
                    joining.startNanos(),
                    joining.round() + 1,
                    state.now,
                    state.log.lastIndex());
        }
    }

    private void abort(LeaderState leadership, CatchingUp joining, String reason) {
        leadership.change = null;
        state.updateReachablePeers();
        complete(
                joining.id(),
                new Outcome.Refused(
                        Reason.NOT_CAUGHT_UP,
                        ("Controller %d at %s:%d with directory %s %s: check that it is running, can reach"
                                        + " this quorum and keeps up, then add it again.")
                                .formatted(
                                        joining.voter().id(),
                                        joining.voter().host(),
                                        joining.voter().port(),
                                        joining.voter().directoryId(),
                                        reason)));
    }

    private void complete(long id, Outcome outcome) {
        state.emit(new Output.VotersChangeEnded(id, outcome));
    }
}
