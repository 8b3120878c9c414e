package io.odradek.raft.core;

import io.odradek.raft.RaftMessage.VoteRequest;
import io.odradek.raft.RaftMessage.VoteResponse;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.Quorums;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Who leads (Raft §5.2, thesis §9.6). A node first asks whether it could win; only then it raises
 * the term. Nobody votes against a leader it hears, so a pre-vote disturbs no healthy quorum and
 * may therefore be tried on slight suspicion: that is what makes fail-over fast.
 */
final class LeaderElection {

    /** What a node asks the voters. */
    private enum VoteKind {
        PRE_VOTE,
        VOTE,
        /** At the old leader's wish, so that voters do not wait until they miss it. */
        VOTE_IN_TRANSFER
    }

    /** How many attempts go into one election timeout, while they look hopeful. */
    private static final int FAST_ATTEMPTS_PER_TIMEOUT = 20;

    /** Attempts in vain after which a node asks the bootstrap servers, too, who the voters are. */
    private static final int ATTEMPTS_BEFORE_BOOTSTRAP = 3;

    private final RaftState state;
    private final LeaderReplication replication;
    private final Set<Integer> granted = new HashSet<>();
    private final Set<Integer> denied = new HashSet<>();

    /** Voters whose disk is gone, and the new directory that said so. */
    private final Map<Integer, UUID> replacedDisks = new HashMap<>();

    /** What was said of them already. */
    private final Map<Integer, UUID> reported = new HashMap<>();

    /** Attempts since a leader was known; spreads rivals apart. */
    private int attempts;

    private final LeaderDiscovery discovery;

    LeaderElection(RaftState state, LeaderReplication replication, LeaderDiscovery discovery) {
        this.state = state;
        this.discovery = discovery;
        this.replication = replication;
    }

    /** The first moment of a node's life. */
    void start() {
        state.resetElectionTimer();
        if (state.voters.size() == 1 && state.isVoter()) {
            state.electionDeadlineNanos = state.now;
        } else {
            state.shortenElectionTimer(fastRetryNanos() * 4);
        }
    }

    void tick() {
        if (state.role == Role.LEADER || state.now - state.electionDeadlineNanos < 0) {
            return;
        }
        if (state.mayCampaign()) {
            preVote();
        } else {
            discovery.discover();
        }
    }

    /** The connection to the leader broke: its process is likely gone. */
    void disconnected(int peer) {
        if (peer == state.leaderId && state.role == Role.FOLLOWER) {
            state.leaderSuspect = true;
            state.shortenElectionTimer(fastRetryNanos());
        }
        retryEarlyIfUnwinnable();
    }

    void connected() {
        if (state.leaderId == -1 && state.role != Role.LEADER) {
            state.shortenElectionTimer(fastRetryNanos());
        }
    }

    /** The leader of the term was heard. */
    void onLeaderContact(int leader) {
        if (state.role != Role.FOLLOWER || state.leaderId != leader) {
            state.becomeFollower(state.term, leader);
        } else {
            state.resetElectionTimer();
        }
        state.lastLeaderContactNanos = state.now;
        state.leaderSuspect = false;
        attempts = 0;
    }

    /** The old leader asks this node to take over: its word replaces the pre-vote. */
    void takeOver() {
        if (state.mayCampaign()) {
            campaign(VoteKind.VOTE_IN_TRANSFER);
        }
    }

    private void preVote() {
        state.role = Role.PRE_CANDIDATE;
        state.setLeader(-1);
        beginRound();
        granted.add(state.self);
        requestVotes(state.term + 1, VoteKind.PRE_VOTE);
        if (attempts > ATTEMPTS_BEFORE_BOOTSTRAP || !state.isVoter()) {
            // These voters may be voters no more: somebody else may know.
            discovery.announce(attempts > ATTEMPTS_BEFORE_BOOTSTRAP);
        }
        tallyVotes();
    }

    private void campaign(VoteKind kind) {
        state.role = Role.CANDIDATE;
        state.setLeader(-1);
        state.setTermAndVote(state.term + 1, state.self, state.directory);
        beginRound();
        // Asking promises nothing, so the requests leave while the own vote is being synced; it
        // counts once it is on the disk (see voteSynced).
        requestVotes(state.term, kind);
    }

    private void beginRound() {
        granted.clear();
        denied.clear();
        replacedDisks.clear();
        attempts = Math.min(attempts + 1, 16);
        state.resetElectionTimer();
    }

    private void requestVotes(int term, VoteKind kind) {
        for (Voter voter : state.voters) {
            if (!state.isSelf(voter)) {
                state.send(
                        voter.id(),
                        new VoteRequest(
                                term,
                                kind == VoteKind.PRE_VOTE,
                                lastIndex(),
                                lastTerm(),
                                kind == VoteKind.VOTE_IN_TRANSFER,
                                state.directory,
                                voter.directoryId()));
            }
        }
    }

    void voteSynced() {
        if (state.role == Role.CANDIDATE && state.durability.voteDurable()) {
            granted.add(state.self);
            tallyVotes();
        }
    }

    void onRequest(int from, VoteRequest request) {
        // Neither needs to be a voter by this node's set, which may lack the latest change (thesis
        // §4.2.2); but the vote of another disk under this id is not this node's to give.
        if (!isAddressedToThisDisk(request)) {
            denyForOtherDisk(from, request);
            return;
        }
        if (request.preVote()) {
            boolean grant = request.term() > state.term && !state.leaderIsLive() && state.isUpToDate(request);
            int term = grant ? request.term() : state.term;
            state.send(from, VoteResponse.toPreVote(term, grant));
            discovery.admitRemovedVoter(from, request);
            if (grant) {
                yieldTo(from);
            }
            return;
        }
        if (request.term() > state.term) {
            if (state.leaderIsLive() && !request.transfer()) {
                return;
            }
            state.becomeFollower(request.term(), -1);
        }
        boolean grant = request.term() == state.term
                && (state.votedFor == -1 || state.hasVotedFor(from, request.candidateDirectory()))
                && state.leaderId == -1
                && state.isUpToDate(request);
        if (!grant) {
            state.send(from, VoteResponse.toVote(state.term, false));
            return;
        }
        if (state.votedFor == -1) {
            state.setTermAndVote(state.term, from, request.candidateDirectory());
        }
        state.resetElectionTimer();
        state.sendFlushed(from, VoteResponse.toVote(state.term, true), 0);
    }

    private boolean isAddressedToThisDisk(VoteRequest request) {
        UUID expected = request.voterDirectory();
        boolean lacksData = expected.equals(Voter.KEPT_DIRECTORY) && (state.isBlank() || state.diskReplaced);
        // Two that are blank must not begin anew together where somebody knows of a past.
        boolean bothBlank = state.diskReplaced && request.lastIndex() == 0;
        return (Voter.sameDirectory(expected, state.directory) && !lacksData && !bothBlank)
                || state.has(Flaw.VOTES_WITH_ANY_DIRECTORY);
    }

    /** Two whose pre-votes cross would each get the other's, and then split the vote: the lower id gives its round up. */
    private void yieldTo(int rival) {
        if (state.role == Role.PRE_CANDIDATE && rival > state.self) {
            granted.remove(state.self);
            denied.add(state.self);
        }
    }

    /**
     * The vote asked for was another disk's. In a static quorum nobody else will ever tell that
     * this disk is gone: so this one does, unless more is committed than the candidate holds.
     */
    private void denyForOtherDisk(int from, VoteRequest request) {
        boolean hasDirectoryId = !request.voterDirectory().equals(Voter.NO_DIRECTORY);
        boolean yields = state.bindsVoterDirectories()
                && hasDirectoryId
                && !state.isDirectoryBound()
                && !state.leaderIsLive()
                && state.mayHoldCommitted(request);
        if (yields && !state.diskReplaced) {
            state.diskReplaced = true;
            state.emit(new Output.DiskExchanged(state.self, request.voterDirectory(), state.directory));
        }
        int previousTerm = request.preVote() ? request.term() - 1 : request.term();
        state.send(
                from,
                yields && previousTerm >= state.term
                        ? new VoteResponse(previousTerm, request.preVote(), false, state.directory)
                        : new VoteResponse(state.term, request.preVote(), false, Voter.NO_DIRECTORY));
    }

    void onResponse(int from, VoteResponse response) {
        boolean expected = response.preVote() ? state.role == Role.PRE_CANDIDATE : state.role == Role.CANDIDATE;
        if (!expected) {
            return;
        }
        if (!response.granted()) {
            denied.add(from);
            if (!response.newDirectory().equals(Voter.NO_DIRECTORY)) {
                replacedDisks.put(from, response.newDirectory());
                report(from, response.newDirectory());
            }
        } else if (response.term() == (response.preVote() ? state.term + 1 : state.term)) {
            granted.add(from);
        }
        tallyVotes();
    }

    private void tallyVotes() {
        // Without its own vote on the disk a node could, after a crash, win the same term twice.
        boolean ownVote = granted.contains(state.self);
        boolean majority = Quorums.wins(grantedVotes(), state.voters.size());
        if (ownVote && (majority || isSoleSurvivor())) {
            if (state.role == Role.PRE_CANDIDATE) {
                campaign(VoteKind.VOTE);
            } else if (state.role == Role.CANDIDATE) {
                attempts = 0;
                replication.becomeLeader(majority ? Map.of() : Map.copyOf(replacedDisks));
            }
            return;
        }
        retryEarlyIfUnwinnable();
    }

    /**
     * So many disks of a static quorum were exchanged that no majority is left of those its log
     * names. If every voter answers, and none knows of more than this node, then there is nothing
     * better to go on from: with two voters already when one disk is lost.
     */
    private boolean isSoleSurvivor() {
        for (Voter voter : state.voters) {
            if (!granted.contains(voter.id()) && !replacedDisks.containsKey(voter.id())) {
                return false;
            }
        }
        return !replacedDisks.isEmpty();
    }

    private void report(int id, UUID found) {
        UUID known = state.voters.byId(id).map(Voter::directoryId).orElse(Voter.NO_DIRECTORY);
        if (!found.equals(reported.put(id, found))) {
            state.emit(new Output.DiskExchanged(id, known, found));
        }
    }

    /** Votes that count: a node that was removed wins by others' alone. */
    private int grantedVotes() {
        int votes = 0;
        for (Voter voter : state.voters) {
            boolean anotherOfOwnId = voter.id() == state.self && !state.isSelf(voter);
            votes += granted.contains(voter.id()) && !anotherOfOwnId ? 1 : 0;
        }
        return votes;
    }

    /** When those who can still answer are too few, waiting out the timeout is pointless. */
    private void retryEarlyIfUnwinnable() {
        if (state.role != Role.PRE_CANDIDATE && state.role != Role.CANDIDATE) {
            return;
        }
        int possible = grantedVotes();
        for (Voter voter : state.voters) {
            int id = voter.id();
            boolean open = !granted.contains(id) && !denied.contains(id);
            if (open && (state.isSelf(voter) || state.connected.contains(id))) {
                possible++;
            }
        }
        if (!Quorums.wins(possible, state.voters.size())) {
            state.shortenElectionTimer(fastRetryNanos() << attempts);
        }
    }

    private long fastRetryNanos() {
        return state.electionTimeoutNanos() / FAST_ATTEMPTS_PER_TIMEOUT;
    }

    private long lastIndex() {
        return state.log.lastIndex();
    }

    private int lastTerm() {
        return state.log.lastTerm();
    }
}
