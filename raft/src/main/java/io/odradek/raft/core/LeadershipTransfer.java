package io.odradek.raft.core;

import io.odradek.raft.RaftMessage.TimeoutNow;

/**
 * Transfers leadership (Raft thesis §3.10): the leader stops accepting proposals, waits until the target has its whole
 * log, and tells it to start an election immediately.
 */
final class LeadershipTransfer {

    /** For how many election timeouts the leader's disk may lack a committed entry. */
    private static final int DISK_LAG_TIMEOUTS = 5;

    static final int ANY_VOTER = -1;

    private final RaftState state;

    LeadershipTransfer(RaftState state) {
        this.state = state;
    }

    void begin(int preferred) {
        LeaderState leadership = state.leadership;
        if (leadership == null || leadership.transferring) {
            state.emit(new Output.TransferAbandoned());
            return;
        }
        chooseTarget(leadership, preferred);
        if (leadership.transferTarget == -1) {
            state.emit(new Output.TransferAbandoned());
            return;
        }
        leadership.transferring = true;
        leadership.transferDeadlineNanos = state.now + state.electionTimeoutNanos();
        sendTimeoutNowIfCaughtUp();
    }

    /** This leader is no longer a voter, and leads only until another can take over. */
    void resign() {
        LeaderState leadership = state.leadership;
        if (leadership == null) {
            return;
        }
        leadership.resigning = true;
        if (!leadership.transferring) {
            chooseTarget(leadership, ANY_VOTER);
            leadership.transferring = true;
            leadership.transferDeadlineNanos =
                    leadership.transferTarget == -1 ? state.now : state.now + state.electionTimeoutNanos();
            sendTimeoutNowIfCaughtUp();
        }
    }

    private void chooseTarget(LeaderState leadership, int preferred) {
        long best = -1;
        for (FollowerProgress follower : leadership.followers()) {
            boolean voter = state.voters.contains(follower.id, follower.directory);
            boolean reachable = voter && state.connected.contains(follower.id);
            long rank = follower.id == preferred ? Long.MAX_VALUE : follower.matchIndex;
            if (reachable && rank > best) {
                best = rank;
                leadership.transferTarget = follower.id;
            }
        }
    }

    /** Called after every response and at every heartbeat, because TimeoutNow may have been lost. */
    void sendTimeoutNowIfCaughtUp() {
        LeaderState leadership = state.leadership;
        if (leadership == null || !leadership.transferring) {
            return;
        }
        FollowerProgress target = leadership.follower(leadership.transferTarget);
        if (target != null && target.matchIndex == state.log.lastIndex()) {
            state.send(target.id, new TimeoutNow(state.term));
        }
    }

    /**
     * Transfers leadership if the leader's disk hangs. Its followers can commit without it, but it cannot read its log
     * for one that falls behind. Disks that are equally slow commit no sooner than the leader's, and cause no transfer.
     */
    void transferIfDiskHangs() {
        LeaderState leadership = state.leadership;
        if (leadership == null || leadership.transferring) {
            return;
        }
        if (state.durableIndex() >= leadership.overtakenIndex) {
            leadership.overtakenIndex = state.commitIndex;
            leadership.overtakenNanos = state.now;
        } else if (state.now - leadership.overtakenNanos >= DISK_LAG_TIMEOUTS * state.electionTimeoutNanos()) {
            leadership.overtakenNanos = state.now;
            begin(ANY_VOTER);
        }
    }

    void tick() {
        LeaderState leadership = state.leadership;
        if (leadership != null && leadership.transferring && state.now - leadership.transferDeadlineNanos >= 0) {
            leadership.transferring = false;
            leadership.transferTarget = -1;
            state.emit(new Output.TransferAbandoned());
            if (leadership.resigning) {
                state.becomeFollower(state.term, -1);
            }
        }
    }
}
