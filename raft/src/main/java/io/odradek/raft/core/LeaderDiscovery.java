package io.odradek.raft.core;

import io.odradek.raft.RaftMessage.AppendResponse;
import io.odradek.raft.RaftMessage.LeaderIs;
import io.odradek.raft.RaftMessage.VoteRequest;
import io.odradek.raft.RaftStatus.Voter;
import java.util.Set;

/**
 * How a node without a vote finds its leader: it tells the voters it knows how far it is, and the
 * one that leads takes it in. One that knows no voters, or the wrong ones, asks the transport's
 * bootstrap servers; whoever follows a leader there answers with its name.
 */
final class LeaderDiscovery {

    /** Hints followed before the next hello: stale ones might lead in a circle. */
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

    /** This node, which has no vote, misses its leader. */
    void discover() {
        state.setLeader(-1);
        state.resetElectionTimer();
        announce(true);
    }

    /**
     * @param includeBootstrap also those of whom only an address is known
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

    /** {@code announcement} reached this node, which does not lead. */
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

    /** One that believes to be a voter still asks a leader for its vote: it shall learn better. */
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
