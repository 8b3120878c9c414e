package io.odradek.raft.core;

import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftMessage.AppendRequest;
import io.odradek.raft.RaftMessage.AppendResponse;
import io.odradek.raft.RaftMessage.LeaderIs;
import io.odradek.raft.RaftMessage.SnapshotAck;
import io.odradek.raft.RaftMessage.SnapshotChunk;
import io.odradek.raft.RaftMessage.TimeoutNow;
import io.odradek.raft.RaftMessage.VoteRequest;
import io.odradek.raft.RaftMessage.VoteResponse;
import io.odradek.raft.VoterChange;
import io.odradek.raft.quorum.LogEnd;
import io.odradek.raft.quorum.VoterSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The Raft protocol for one node as a pure state machine: each step takes an input and the time, and emits outputs.
 * Confined to its driver.
 *
 * <p>The driver must perform writes in order; report {@link Input.Synced} in order, and only for fsynced writes; send a
 * message only once its {@link After} holds (see {@link #isDurable}), and drop it if its term ends first; and deliver
 * {@link Input.Tick} soon after {@link #nextDeadlineNanos}.
 */
public final class RaftCore {

    /**
     * The state recovered from disk.
     *
     * @param votedFor -1 if there is no vote
     * @param log starts at or before the snapshot's end
     * @param voters the voter sets of the snapshot and the log
     */
    public record Recovered(
            int term,
            int votedFor,
            UUID votedDirectory,
            long snapshotIndex,
            int snapshotTerm,
            RaftLog log,
            VoterHistory voters) {}

    /** The leader's view of a follower; an age of -1 means never. */
    public record FollowerView(
            int id, UUID directoryId, boolean voter, long matchIndex, long heardAgoNanos, long caughtUpAgoNanos) {}

    private final RaftState state;
    private final FollowerReplication followerReplication;
    private final LeaderReplication replication;
    private final LeaderElection election;
    private final SnapshotSender sending;
    private final SnapshotReceiver receiving;
    private final LeadershipTransfer transfer;
    private final LinearizableReads reads;
    private final VoterReconfiguration reconfiguration;
    private final VoterDirectoryBinding directoryBinding;
    private final LeaderDiscovery discovery;
    private final FollowerTracker followers;

    /** @param bootstrap see {@link io.odradek.raft.RaftTransport#bootstrap} */
    public RaftCore(
            RaftConfig config, Recovered recovered, RandomGenerator random, Set<Integer> bootstrap, long nowNanos) {
        this.state = new RaftState(config, recovered, random);
        this.followers = new FollowerTracker(state);
        this.sending = new SnapshotSender(state);
        this.receiving = new SnapshotReceiver(state);
        this.replication = new LeaderReplication(state, followers, sending);
        this.followerReplication = new FollowerReplication(state);
        this.discovery = new LeaderDiscovery(state, replication, bootstrap);
        this.election = new LeaderElection(state, replication, discovery);
        this.transfer = new LeadershipTransfer(state);
        this.reconfiguration = new VoterReconfiguration(state, followers, replication, transfer);
        this.directoryBinding = new VoterDirectoryBinding(state, replication);
        this.reads = new LinearizableReads(state, replication);
        state.beginStep(nowNanos, output -> {});
        election.start();
    }

    /**
     * Call before the first step if the log replaces one that was lost. The node then votes as if it still had that log, and does
     * not campaign until its own is as up to date.
     */
    public void replacesLog(LogEnd lost) {
        state.lostLogEnd = lost;
    }

    /** Where the lost log ended; {@link LogEnd#EMPTY} if this node started with a complete one. */
    public LogEnd lostLogEnd() {
        return state.lostLogEnd;
    }

    public void step(Input input, long nowNanos, Output.Sink outputs) {
        state.beginStep(nowNanos, outputs);
        switch (input) {
            case Input.Tick() -> tick();
            case Input.Received(int from, RaftMessage message) -> receive(from, message);
            case Input.Propose(int term, byte[] payload) ->
                state.emit(new Output.Proposed(replication.propose(term, payload)));
            case Input.Replicate() -> replication.replicate();
            case Input.Synced(long sequence) -> synced(sequence);
            case Input.LogRead read -> replication.onLogRead(read);
            case Input.SnapshotRead read -> {
                sending.onRead(read);
                replication.replicate();
            }
            case Input.SnapshotTaken taken -> receiving.onTaken(taken);
            case Input.SnapshotReceived(long index, int term, VoterSet voters) ->
                receiving.onReceived(index, term, voters);
            case Input.SnapshotDamaged _ -> receiving.onCorrupt();
            case Input.Connected(int peer) -> connected(peer);
            case Input.Disconnected(int peer) -> disconnected(peer);
            case Input.TransferLeadership() -> transfer.begin(LeadershipTransfer.ANY_VOTER);
            case Input.TransferLeadershipTo(int voter) -> transfer.begin(voter);
            case Input.Read(long id) -> reads.begin(id);
            case Input.ChangeVoters(long id, VoterChange change) -> reconfiguration.begin(id, change);
        }
        reconfiguration.afterStep();
        directoryBinding.afterStep();
    }

    private void tick() {
        long heartbeatNanos = state.leadership == null ? 0 : state.leadership.nextHeartbeatNanos;
        replication.tick();
        transfer.tick();
        transfer.transferIfDiskHangs();
        if (state.leadership != null && state.leadership.nextHeartbeatNanos != heartbeatNanos) {
            transfer.sendTimeoutNowIfCaughtUp();
        }
        election.tick();
    }

    private void synced(long sequence) {
        state.durability.synced(sequence);
        state.log.evict(state.durableIndex());
        election.voteSynced();
        replication.advanceCommit();
    }

    private void connected(int peer) {
        state.connected.add(peer);
        replication.connected(peer);
        election.connected();
    }

    private void disconnected(int peer) {
        state.connected.remove(peer);
        replication.disconnected(peer);
        election.disconnected(peer);
    }

    private void receive(int from, RaftMessage message) {
        switch (message) {
            case VoteRequest request -> election.onRequest(from, request);
            case VoteResponse response -> {
                // A granted pre-vote carries the requested term, which no node has entered yet.
                if ((response.preVote() && response.granted()) || inTerm(response)) {
                    election.onResponse(from, response);
                }
            }
            case AppendRequest request -> {
                if (fromLeader(from, request, request.round())) {
                    followerReplication.onAppend(from, request);
                }
            }
            case SnapshotChunk chunk -> {
                if (fromLeader(from, chunk, chunk.round())) {
                    receiving.onChunk(from, chunk);
                }
            }
            case AppendResponse response -> {
                if (inTerm(response)) {
                    replication.onResponse(from, response);
                    transfer.sendTimeoutNowIfCaughtUp();
                    reads.confirm();
                    discovery.redirectToLeader(from, response);
                } else if (!response.success()) {
                    discovery.redirectToLeader(from, response);
                    replication.admitObserver(from, response);
                }
            }
            case SnapshotAck ack -> {
                if (inTerm(ack)) {
                    onSnapshotAck(from, ack);
                }
            }
            case LeaderIs hint -> discovery.onHint(hint);
            case TimeoutNow timeoutNow -> {
                if (timeoutNow.term() == state.term && from == state.leaderId) {
                    election.takeOver();
                }
            }
        }
    }

    private void onSnapshotAck(int from, SnapshotAck ack) {
        LeaderState leadership = state.leadership;
        FollowerProgress follower = leadership == null ? null : followers.from(leadership, from, ack.directoryId());
        if (follower != null) {
            followers.onResponse(follower, ack.round());
        }
        if (sending.onAck(from, ack) != null) {
            replication.advanceCommit();
            replication.replicate();
        }
        reads.confirm();
    }

    /** Steps down for a message of a later term; returns false for a stale one. */
    private boolean inTerm(RaftMessage message) {
        if (message.term() > state.term) {
            state.becomeFollower(message.term(), -1);
        }
        return message.term() == state.term;
    }

    private boolean fromLeader(int from, RaftMessage message, long round) {
        if (!inTerm(message)) {
            // Tells a stale leader about the newer term.
            state.send(from, new AppendResponse(state.term, false, 0, 0, round, state.directory));
            return false;
        }
        RaftInvariants.check(
                state.role != Role.LEADER && (state.leaderId == -1 || state.leaderId == from),
                "at most one leader per term",
                state.leaderId,
                from);
        election.onLeaderContact(from);
        return true;
    }

    // ---- queries for the driver

    /** When the next {@link Input.Tick} is due. */
    public long nextDeadlineNanos() {
        LeaderState leadership = state.leadership;
        if (leadership == null) {
            return state.electionDeadlineNanos;
        }
        long heartbeatNanos = leadership.nextHeartbeatNanos;
        boolean sooner = leadership.transferring && leadership.transferDeadlineNanos - heartbeatNanos < 0;
        return sooner ? leadership.transferDeadlineNanos : heartbeatNanos;
    }

    /** The sequence number of the latest write; report it with {@link Input.Synced} once it is fsynced. */
    public long writeSequence() {
        return state.durability.sequence();
    }

    /** Whether the condition {@code after} holds. */
    public boolean isDurable(After after) {
        return switch (after) {
            case After.Now() -> true;
            case After.Flushed(int term, long index) ->
                term == state.term && state.durability.voteDurable() && state.durableIndex() >= index;
        };
    }

    public int term() {
        return state.term;
    }

    /** The node that this one voted for in the current term, or -1. */
    public int votedFor() {
        return state.votedFor;
    }

    public Role role() {
        return state.role;
    }

    public int leaderId() {
        return state.leaderId;
    }

    /** The effective voter set. */
    public VoterSet voters() {
        return state.voters;
    }

    public boolean isVoter() {
        return state.isVoter();
    }

    /** The log index of the effective voter set; 0 if it is not in the log. */
    public long votersIndex() {
        return state.history.latestIndex();
    }

    /** The log index of the voter set as of {@code index}; 0 if it is not in the log. */
    public long votersIndexAt(long index) {
        return state.history.indexAt(index);
    }

    public UUID directoryId() {
        return state.directory;
    }

    /** The voters as of {@code index}, for a snapshot; empty if the log had none by then. */
    public VoterSet votersAt(long index) {
        return state.history.at(index);
    }

    public long commitIndex() {
        return state.commitIndex;
    }

    public long snapshotIndex() {
        return state.snapshotIndex;
    }

    public RaftLog log() {
        return state.log;
    }

    /** All followers if this node is the leader; otherwise empty. */
    public List<FollowerView> followers(long nowNanos) {
        List<FollowerView> views = new ArrayList<>();
        LeaderState leadership = state.leadership;
        if (leadership != null) {
            for (FollowerProgress follower : leadership.followers()) {
                views.add(new FollowerView(
                        follower.id,
                        follower.directory,
                        followers.isVoter(follower),
                        follower.matchIndex,
                        follower.hasResponded ? nowNanos - follower.lastResponseNanos : -1,
                        follower.caughtUp ? nowNanos - follower.caughtUpNanos : -1));
            }
        }
        return views;
    }

    /** The last fsynced index of this node's log. */
    public long durableIndex() {
        return state.durableIndex();
    }
}
