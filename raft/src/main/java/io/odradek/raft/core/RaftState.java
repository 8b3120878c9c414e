package io.odradek.raft.core;

import io.odradek.raft.Entry;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.LogEnd;
import io.odradek.raft.quorum.Quorums;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.quorum.VoterSetFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The state of one Raft node, shared by the classes that implement the protocol. Term, vote, voters, leader and commit
 * index change only through methods here, which check their invariants and emit the matching output. The other fields
 * are written by the class that they belong to.
 */
final class RaftState {

    final RaftConfig config;
    final int self;
    final UUID directory;
    final RaftLog log;
    final DurabilityTracker durability = new DurabilityTracker();
    final RandomGenerator random;

    /** Peers that the transport has reported as connected. */
    final Set<Integer> connected = new HashSet<>();

    /** The effective voter set. */
    VoterSet voters;

    final VoterHistory history;

    /** The voters from a leader hint, which may not be in this node's set. */
    private VoterSet hinted = VoterSet.NONE;

    private List<Voter> reachable;

    int term;
    int votedFor;
    UUID votedDirectory;
    int leaderId = -1;
    Role role = Role.FOLLOWER;
    long commitIndex;

    /** The log up to this index is known to match that of the current term's leader. */
    long verifiedIndex;

    long snapshotIndex;
    int snapshotTerm;

    /** The leader-only state; null on other nodes. */
    @Nullable
    LeaderState leadership;

    /** When this node last heard from its leader. */
    long lastLeaderContactNanos;

    /** The highest commit index that a leader has reported. No node may lead without these entries. */
    long leaderCommitIndex;

    /** See {@link RaftCore#replacesLog}. */
    LogEnd lostLogEnd = LogEnd.EMPTY;

    /**
     * A peer knows this static voter by another directory id, so this disk is new. The node neither votes nor campaigns
     * until a leader has brought it up to date.
     */
    boolean diskReplaced;

    /** The connection to the leader was reset after its last message. */
    boolean leaderSuspect;

    /** When a non-leader's election timer expires. */
    long electionDeadlineNanos;

    /** The time of the current step. */
    long now;

    private Output.Sink sink = output -> {};

    RaftState(RaftConfig config, RaftCore.Recovered recovered, RandomGenerator random) {
        this.config = config;
        this.self = config.nodeId();
        this.directory = config.directoryId();
        this.history = recovered.voters();
        this.voters = history.latest();
        this.reachable = voters.voters();

        this.random = random;
        this.log = recovered.log();
        this.term = recovered.term();
        this.votedFor = recovered.votedFor();
        this.votedDirectory = recovered.votedDirectory();
        this.snapshotIndex = recovered.snapshotIndex();
        this.snapshotTerm = recovered.snapshotTerm();
        this.commitIndex = snapshotIndex;
        this.verifiedIndex = commitIndex;
        RaftInvariants.check(log.lastTerm() <= term, "a term is persisted before its entries", log.lastTerm(), term);
        RaftInvariants.check(
                log.baseIndex() <= snapshotIndex && snapshotIndex <= log.lastIndex(),
                "the log continues where the snapshot ends",
                log.baseIndex(),
                snapshotIndex);
    }

    void beginStep(long nowNanos, Output.Sink outputs) {
        now = nowNanos;
        sink = outputs;
    }

    // ---- outputs

    void emit(Output output) {
        sink.emit(output);
    }

    void send(int to, RaftMessage message) {
        sink.emit(new Output.Send(to, message, After.NOW));
    }

    void sendFlushed(int to, RaftMessage message, long index) {
        sink.emit(new Output.Send(to, message, new After.Flushed(term, index)));
    }

    // ---- time

    long electionTimeoutNanos() {
        return config.electionTimeoutMs() * 1_000_000;
    }

    /** Sets the election timer to a random time between one and two election timeouts. */
    void resetElectionTimer() {
        long timeout = electionTimeoutNanos();
        electionDeadlineNanos = now + timeout + random.nextLong(timeout);
    }

    /** Moves the election timer forward to a random time in {@code bound/4 .. bound} from now. */
    void shortenElectionTimer(long boundNanos) {
        long bound = Math.min(boundNanos, electionTimeoutNanos());
        long at = now + bound / 4 + random.nextLong(Math.max(1, bound - bound / 4));
        if (at - electionDeadlineNanos < 0) {
            electionDeadlineNanos = at;
        }
    }

    /** Whether the leader was heard from so recently that votes for others must be denied (check-quorum, §6). */
    boolean leaderIsLive() {
        return switch (role) {
            case LEADER -> true;
            case PRE_CANDIDATE, CANDIDATE -> false;
            case FOLLOWER -> leaderId != -1 && !leaderSuspect && now - lastLeaderContactNanos < electionTimeoutNanos();
        };
    }

    // ---- members

    /** Whether this node is a voter. */
    boolean isVoter() {
        return voters.contains(self, directory);
    }

    boolean isSelf(Voter voter) {
        return voter.is(self, directory);
    }

    /**
     * Whether this node may campaign. A voter whose removal is not known to be committed may still be needed as a
     * leader (thesis §4.2.2).
     */
    boolean mayCampaign() {
        if (diskReplaced
                || log.lastIndex() < leaderCommitIndex
                || !lostLogEnd.isReachedBy(log.lastTerm(), log.lastIndex())) {
            return false;
        }
        boolean uncommitted = history.latestIndex() > commitIndex;
        return isVoter() || (uncommitted && history.previous().contains(self, directory));
    }

    /** Whether the log records the directory ids of static voters; see {@link VoterDirectoryBinding}. */
    boolean bindsVoterDirectories() {
        return config.quorum() == RaftConfig.Quorum.STATIC && !directory.equals(Voter.NO_DIRECTORY);
    }

    /**
     * The static voters with their directory ids as of {@code index}. Empty if the log has not recorded them, or in a
     * dynamic quorum, whose voters are in the snapshot itself.
     */
    VoterSet staticVotersAt(long index) {
        return bindsVoterDirectories() ? history.at(index) : VoterSet.NONE;
    }

    /**
     * Interprets a voter set from the log or a snapshot. In a static quorum only its directory ids apply, because the
     * voters and their addresses are configured.
     */
    VoterSet effective(VoterSet recorded) {
        return bindsVoterDirectories() && !recorded.isEmpty() ? voters.withDirectoriesOf(recorded) : recorded;
    }

    /** Whether the log records this exact directory id for this voter. */
    boolean isDirectoryBound() {
        return voters.byId(self).stream().anyMatch(v -> v.directoryId().equals(directory));
    }

    /** Whether the log is empty, so that this node may have lost any earlier state. */
    boolean isBlank() {
        return log.lastIndex() == 0;
    }

    Entry votersEntry(VoterSet set) {
        return new Entry(log.lastIndex() + 1, term, Entry.Kind.VOTERS, VoterSetFormat.encode(set));
    }

    /** Adopts the latest voter set of the history. */
    void votersChanged() {
        voters = history.latest();
        hinted = VoterSet.NONE;
        emit(new Output.VotersChanged(voters));
        updateReachablePeers();
    }

    void hint(List<Voter> others) {
        hinted = new VoterSet(others);
        updateReachablePeers();
    }

    /** Emits the peers that this node may send to, if they changed. */
    void updateReachablePeers() {
        VoterSet all = hinted;
        if (leadership != null && leadership.change instanceof PendingVoterChange.CatchingUp joining) {
            all = all.with(joining.voter());
        }
        for (Voter voter : voters) {
            all = all.with(voter);
        }
        if (!all.voters().equals(reachable)) {
            reachable = all.voters();
            emit(new Output.Reach(reachable));
        }
    }

    // ---- term and role

    void setTermAndVote(int newTerm, int vote, UUID voteDirectory) {
        RaftInvariants.check(newTerm >= term, "the term never decreases", newTerm, term);
        RaftInvariants.check(
                newTerm > term || votedFor == -1 || hasVotedFor(vote, voteDirectory),
                "at most one vote per term",
                votedFor,
                vote);
        if (newTerm > term) {
            verifiedIndex = commitIndex;
        }
        term = newTerm;
        votedFor = vote;
        votedDirectory = voteDirectory;
        durability.wroteVote();
        emit(new Output.SaveVote(term, votedFor, votedDirectory));
    }

    boolean hasVotedFor(int id, UUID otherDirectory) {
        return votedFor == id && Voter.sameDirectory(votedDirectory, otherDirectory);
    }

    /** Becomes a follower of {@code leader} in {@code newTerm}; -1 if the leader is unknown. */
    void becomeFollower(int newTerm, int leader) {
        endLeadership();
        if (newTerm > term) {
            setTermAndVote(newTerm, -1, Voter.NO_DIRECTORY);
        }
        role = Role.FOLLOWER;
        setLeader(leader);
        resetElectionTimer();
    }

    void endLeadership() {
        LeaderState ending = leadership;
        if (ending != null) {
            leadership = null;
            ending.abandon(this);
            updateReachablePeers();
            emit(new Output.LeadsNoMore(term));
        }
    }

    void setLeader(int leader) {
        if (leader == leaderId) {
            return;
        }
        leaderId = leader;
        leaderSuspect = false;
        emit(new Output.LeaderChanged(leader, term));
    }

    // ---- log

    void append(List<Entry> entries) {
        int previousTerm = log.lastTerm();
        durability.wroteLog(log.lastIndex() + 1);
        entries.forEach(log::append);
        emit(new Output.Append(previousTerm, entries));
        for (Entry entry : entries) {
            switch (entry.kind()) {
                case VOTERS -> {
                    failIfStatic(entry);
                    history.append(entry.index(), VoterSetFormat.decode(entry.payload()));
                    votersChanged();
                }
                case NO_OP -> {
                    if (entry.payload().length > 0 && bindsVoterDirectories()) {
                        VoterSet recorded = VoterSetFormat.decode(entry.payload());
                        history.append(entry.index(), effective(recorded));
                        votersChanged();
                    }
                }
                case COMMAND -> {
                    if (history.latestIndex() == 0 && bindsVoterDirectories()) {
                        history.lived();
                        voters = history.latest();
                    }
                }
            }
        }
    }

    private void failIfStatic(Entry entry) {
        if (config.quorum() == RaftConfig.Quorum.STATIC) {
            throw new IllegalStateException(
                    ("Entry %d changes the voters, but node %d is configured with a static quorum: remove"
                                    + " controller.quorum.voters from its configuration.")
                            .formatted(entry.index(), self));
        }
    }

    void truncateFrom(long index) {
        RaftInvariants.check(index > commitIndex, "committed entries are never truncated", index, commitIndex);
        RaftInvariants.check(index > verifiedIndex, "verified entries are never truncated", index, verifiedIndex);
        log.truncateFrom(index);
        durability.wroteLog(index);
        emit(new Output.TruncateSuffix(index));
        history.truncateFrom(index);
        if (!history.latest().equals(voters)) {
            votersChanged();
        }
    }

    void commit(long index) {
        if (index <= commitIndex) {
            return;
        }
        RaftInvariants.check(index <= log.lastIndex(), "the commit index is within the log", index, log.lastIndex());
        commitIndex = index;
        emit(new Output.Committed(index));
    }

    /** The last fsynced index of this node's log; a snapshot covers everything before it. */
    long durableIndex() {
        return Math.max(snapshotIndex, durability.durableIndex(log.lastIndex()));
    }

    /** The match index that this node may acknowledge; 0 until its term is fsynced. */
    long durableMatch() {
        return durability.voteDurable() ? Math.min(verifiedIndex, durableIndex()) : 0;
    }

    /** Whether the candidate's log may contain everything that this node knows to be committed. */
    boolean mayHoldCommitted(RaftMessage.VoteRequest request) {
        return request.lastIndex() >= Math.max(leaderCommitIndex, commitIndex)
                && request.lastTerm() >= log.termAt(commitIndex)
                && lostLogEnd.isReachedBy(request.lastTerm(), request.lastIndex());
    }

    boolean isUpToDate(RaftMessage.VoteRequest request) {
        return request.lastIndex() >= leaderCommitIndex
                && lostLogEnd.isReachedBy(request.lastTerm(), request.lastIndex())
                && Quorums.upToDate(request.lastTerm(), request.lastIndex(), log.lastTerm(), log.lastIndex());
    }
}
