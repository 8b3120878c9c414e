package io.odradek.raft.core;

import io.odradek.raft.RaftMessage.AppendResponse;
import io.odradek.raft.RaftMessage.LeaderIs;
import io.odradek.raft.RaftMessage.VoteRequest;
import io.odradek.raft.RaftStatus.Voter;
import java.util.Set;

/**
 * Finds the leader for an observer. The observer announces its log end to the voters that it knows, and the leader
 * starts replicating to it. If it knows no voters, or stale ones, it contacts the transport's bootstrap servers;
 * followers there respond with the leader's id.
 */
final class LeaderDiscovery {

    /** The number of hints to follow per announcement; stale hints could form a cycle. */
    private static final int HOPS_MAX = 3;

    private final RaftState state;
    private final LeaderReplication replication;
    private final Set<Integer> bootstrap;
    private int hops;

    LeaderDiscovery(RaftState state, LeaderReplication replication, Set<Integer> bootstrap) {
        this.state = state;
        this.replication = replication;
        this.bootstrap = Set.copyOf(bootstrap);
    }

    /** Called when an observer's election timer expires. */
    void discover() {
        state.setLeader(-1);
        state.resetElectionTimer();
        announce(true);
    }

    /**
     * @param includeBootstrap also announce to the bootstrap servers
     */
    void announce(boolean includeBootstrap) {
        hops = HOPS_MAX;
        for (Voter voter : state.voters) {
            if (!state.isSelf(voter)) {
                announce(voter.id());
            }
        }
        if (includeBootstrap) {
            bootstrap.stream().sorted().forEach(this::announce);
        }
    }

    private void announce(int to) {
        state.send(
                to,
                new AppendResponse(state.term, false, state.log.lastIndex(), state.log.lastTerm(), 0, state.directory));
    }

    /** Responds with a leader hint if an announcement reached this node and it is not the leader. */
    void redirectToLeader(int from, AppendResponse announcement) {
        boolean knowsLeader = state.leaderId != -1 && state.leaderId != from;
        if (knowsLeader && !announcement.success() && announcement.round() == 0 && state.leadership == null) {
            state.send(from, new LeaderIs(state.term, state.leaderId, state.voters.voters()));
        }
    }

    void onHint(LeaderIs hint) {
        boolean wanted = state.leaderId == -1 && state.leadership == null && hops > 0;
        if (wanted && hint.term() >= state.term && hint.leaderId() != state.self) {
            hops--;
            state.hint(hint.voters());
            announce(hint.leaderId());
        }
    }

    /**
     * A removed voter that does not know of its removal still requests votes; the leader replicates to it so that it
     * learns.
     */
    void admitRemovedVoter(int from, VoteRequest request) {
        LeaderState leadership = state.leadership;
        boolean nonVoter = !state.voters.contains(from, request.candidateDirectory());
        if (leadership != null && nonVoter && request.term() - 1 <= state.term) {
            replication.admitObserver(
                    from,
                    new AppendResponse(
                            request.term() - 1,
                            false,
                            request.lastIndex(),
                            request.lastTerm(),
                            0,
                            request.candidateDirectory()));
        }
    }
}
