package io.odradek.raft.core;

import io.odradek.raft.RaftStatus.Voter;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who follows a leader, by id and directory: the voters, and whoever asked to observe. One process
 * at a time answers under an id; when its directory is another, it is another follower, and what
 * the one before promised does not count for it (KIP-853).
 */
final class FollowerTracker {

    private final RaftState state;

    FollowerTracker(RaftState state) {
        this.state = state;
    }

    /** Every voter is followed up from its first moment on. */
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

    /** What is known of a voter; null when another directory answers under its id. */
    static @Nullable FollowerProgress of(LeaderState leadership, Voter voter) {
        FollowerProgress follower = leadership.follower(voter.id());
        return follower != null && voter.is(follower.id, follower.directory) ? follower : null;
    }

    /** Who just answered; null when there is no room for one more observer. */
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
        boolean hasCapacity =
                follower != null || observers(leadership) < state.config.limits().observers();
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

    /** An observer that was silent for long is no longer followed up. */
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
