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
 * Raft leader election with pre-vote (Raft §5.2, thesis §9.6). A node increments the term only after a pre-vote shows
 * that it could win. No node votes against a leader that it hears from, so a pre-vote cannot disrupt a healthy quorum
 * and can start on slight suspicion, which makes failover fast.
 */
final class LeaderElection {

    /** The kind of vote that a node requests. */
    private enum VoteKind {
        PRE_VOTE,
        VOTE,
        /** Requested by the old leader, so voters do not wait for their election timeout. */
        VOTE_IN_TRANSFER
    }

    /** How many fast retries fit into one election timeout. */
    private static final int FAST_ATTEMPTS_PER_TIMEOUT = 20;

    /** The number of failed attempts after which a node also asks the bootstrap servers for the voters. */
    private static final int ATTEMPTS_BEFORE_BOOTSTRAP = 3;

    private final RaftState state;
    private final LeaderReplication replication;
    private final Set<Integer> granted = new HashSet<>();
    private final Set<Integer> denied = new HashSet<>();

    /** Voters whose disk was replaced, with the new directory id that reported it. */
    private final Map<Integer, UUID> replacedDisks = new HashMap<>();

    /** The replacements that were already reported. */
    private final Map<Integer, UUID> reported = new HashMap<>();

    /** Attempts since a leader was last known; drives the backoff that separates competing candidates. */
    private int attempts;

    private final LeaderDiscovery discovery;

    LeaderElection(RaftState state, LeaderReplication replication, LeaderDiscovery discovery) {
        this.state = state;
        this.discovery = discovery;
        this.replication = replication;
    }

    /** Sets the initial election timer. */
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

    /** A reset connection to the leader means that its process has probably died. */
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

    /** Called for a message from the current term's leader. */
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

    /** Handles TimeoutNow: the old leader's request replaces the pre-vote. */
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
            // This node's voter set may be stale, so it also looks for the leader.
            discovery.announce(attempts > ATTEMPTS_BEFORE_BOOTSTRAP);
        }
        tallyVotes();
    }

    private void campaign(VoteKind kind) {
        state.role = Role.CANDIDATE;
        state.setLeader(-1);
        state.setTermAndVote(state.term + 1, state.self, state.directory);
        beginRound();
        // A vote request acknowledges nothing, so it is sent while the node's own vote is being fsynced. That vote
        // counts once it is durable (see voteSynced).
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
        // Neither node has to be a voter in this node's set, which may lack the latest change (thesis §4.2.2). But this
        // node must not vote for another disk under its id.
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
        // Two blank nodes must not start a new log together if the quorum is known to have an earlier one.
        boolean bothBlank = state.diskReplaced && request.lastIndex() == 0;
        return Voter.sameDirectory(expected, state.directory) && !lacksData && !bothBlank;
    }

    /**
     * Two nodes whose pre-votes cross would each grant the other's and then split the vote, so the lower id abandons
     * its round.
     */
    private void yieldTo(int rival) {
        if (state.role == Role.PRE_CANDIDATE && rival > state.self) {
            granted.remove(state.self);
            denied.add(state.self);
        }
    }

    /**
     * Denies a vote that was addressed to another disk. In a static quorum only this node can report that the old disk
     * is gone, so it does, unless the candidate lacks committed entries.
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
        // Without its own vote fsynced, a node could win the same term twice after a crash.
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
     * Whether this node may lead without a majority, because so many disks of a static quorum were replaced that no
     * majority of the recorded ones remains. If every voter responds and none has more than this node, its log is the
     * best that is left. With two voters, one lost disk is enough.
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

    /** The granted votes that count: a removed node needs a majority of the others. */
    private int grantedVotes() {
        int votes = 0;
        for (Voter voter : state.voters) {
            boolean anotherOfOwnId = voter.id() == state.self && !state.isSelf(voter);
            votes += granted.contains(voter.id()) && !anotherOfOwnId ? 1 : 0;
        }
        return votes;
    }

    /** If too few voters can still grant their vote, retries with backoff instead of waiting for the timeout. */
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
