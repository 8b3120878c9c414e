package io.odradek.raft.core;

import io.odradek.raft.RaftStatus.Voter;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a leader's followers, both voters and observers, by node id and directory id. Only one process responds under
 * a node id at a time. With another directory id it is a different follower, and the previous one's acknowledgements do
 * not count for it (KIP-853).
 */
final class FollowerTracker {

    private final RaftState state;

    FollowerTracker(RaftState state) {
        this.state = state;
    }

    /** Starts tracking every voter that is not tracked yet. */
    void admitVoters(LeaderState leadership) {
        for (Voter voter : state.voters) {
            if (voter.id() != state.self && of(leadership, voter) == null) {
                admit(leadership, voter.id(), voter.directoryId());
            }
        }
    }

    FollowerProgress admit(LeaderState leadership, int id, UUID directory) {
        FollowerProgress follower = new FollowerProgress(id, directory, state.log.lastIndex() + 1, state.now);
        leadership.add(follower);
        return follower;
    }

    /** A voter's progress; null if another directory responds under its node id. */
    static @Nullable FollowerProgress of(LeaderState leadership, Voter voter) {
        FollowerProgress follower = leadership.follower(voter.id());
        return follower != null && voter.is(follower.id, follower.directory) ? follower : null;
    }

    /** The progress of a node that has just responded; null if the observer limit is reached. */
    @Nullable
    FollowerProgress from(LeaderState leadership, int id, UUID directory) {
        FollowerProgress follower = leadership.follower(id);
        if (follower != null && Voter.sameDirectory(follower.directory, directory)) {
            if (Voter.standsForAny(follower.directory)) {
                follower.directory = directory;
            }
            return follower;
        }
        if (follower != null && state.bindsVoterDirectories()) {
            state.emit(new Output.DiskExchanged(id, follower.directory, directory));
        }
        boolean voter = state.voters.contains(id, directory);
        boolean hasCapacity = follower != null
                || observers(leadership) < state.config.limits().observers();
        return id != state.self && (voter || hasCapacity) ? admit(leadership, id, directory) : null;
    }

    private long observers(LeaderState leadership) {
        return leadership.followers().stream()
                .filter(follower -> !isVoter(follower))
                .count();
    }

    boolean isVoter(FollowerProgress follower) {
        return state.voters.contains(follower.id, follower.directory);
    }

    void onResponse(FollowerProgress follower, long round) {
        follower.hasResponded = true;
        follower.lastResponseNanos = state.now;
        follower.ackedRound = Math.max(follower.ackedRound, round);
    }

    /** Stops tracking an observer that has not responded for 10 election timeouts. */
    boolean dropIfIdleObserver(LeaderState leadership, FollowerProgress follower) {
        boolean idle = state.now - follower.lastResponseNanos > 10 * state.electionTimeoutNanos();
        boolean observer = state.voters.byId(follower.id).isEmpty();
        boolean dropped = idle && observer && !leadership.isCatchingUp(follower.id);
        if (dropped) {
            leadership.remove(follower.id);
        }
        return dropped;
    }
}
