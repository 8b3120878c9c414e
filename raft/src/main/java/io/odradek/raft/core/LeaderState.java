package io.odradek.raft.core;

import io.odradek.raft.VoterChange.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state that a Raft node keeps only while it is the leader; discarded when it steps down. */
final class LeaderState {

    /** A linearizable read that waits until a majority has acknowledged {@code round}. */
    record PendingRead(long id, long round, long index) {}

    private record UncommittedEntry(long index, int bytes) {}

    final int term;
    final long noOpIndex;

    /** Increases with every request sent. */
    long round;

    long nextHeartbeatNanos;
    final List<PendingRead> reads = new ArrayList<>();

    /** The target of a leadership transfer; -1 if there is none. */
    int transferTarget = -1;

    boolean transferring;

    /** The leader has removed itself from the voters, and steps down even if the transfer times out. */
    boolean resigning;

    /** The voter change in progress. */
    @Nullable
    PendingVoterChange change;

    long transferDeadlineNanos;

    /** An index that the followers committed before the leader's own disk had it, and when that was noticed. */
    long overtakenIndex;

    long overtakenNanos;

    private final Map<Integer, FollowerProgress> followers = new LinkedHashMap<>();
    private final ArrayDeque<UncommittedEntry> uncommitted = new ArrayDeque<>();
    private long uncommittedBytes;

    LeaderState(int term, long noOpIndex) {
        this.term = term;
        this.noOpIndex = noOpIndex;
    }

    void add(FollowerProgress follower) {
        followers.put(follower.id, follower);
    }

    void remove(int id) {
        followers.remove(id);
    }

    Collection<FollowerProgress> followers() {
        return followers.values();
    }

    @Nullable
    FollowerProgress follower(int id) {
        return followers.get(id);
    }

    boolean isCatchingUp(int id) {
        return change instanceof PendingVoterChange.CatchingUp joining
                && joining.voter().id() == id;
    }

    long nextRound() {
        return ++round;
    }

    void addUncommitted(long index, int bytes) {
        uncommitted.add(new UncommittedEntry(index, bytes));
        uncommittedBytes += bytes;
    }

    long uncommittedBytes() {
        return uncommittedBytes;
    }

    void committed(long index) {
        while (!uncommitted.isEmpty() && uncommitted.getFirst().index <= index) {
            uncommittedBytes -= uncommitted.removeFirst().bytes;
        }
    }

    void abandon(RaftState state) {
        reads.forEach(read -> state.emit(new Output.ReadRefused(read.id())));
        Outcome outcome = switch (change) {
            case null -> null;
            case PendingVoterChange.CatchingUp _ -> new Outcome.NotLeader(-1, term);
            case PendingVoterChange.Appended _ -> new Outcome.Unknown();
        };
        if (change != null && outcome != null) {
            state.emit(new Output.VotersChangeEnded(change.id(), outcome));
        }
    }
}
