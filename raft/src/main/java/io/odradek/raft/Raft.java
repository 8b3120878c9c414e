package io.odradek.raft;

import java.util.function.Consumer;

/** A node's interface to its replicated log. Confined to the node's event loop. */
public interface Raft {

    /**
     * Appends {@code command} to the log if this node is the leader of {@code term}. Accepted does not mean committed:
     * the command takes effect when {@link StateMachine#apply} delivers it at the returned index, and may be lost if
     * the term ends first. Proposals of one event-loop iteration are replicated and fsynced together.
     *
     * @throws IllegalArgumentException if the command exceeds {@link RaftConfig#ENTRY_BYTES_MAX}
     */
    Proposal propose(int term, byte[] command);

    RaftStatus status();

    /**
     * Transfers leadership to the most up-to-date voter, as in a graceful shutdown. {@code done} runs on the event loop
     * when a new leader is known, when the transfer is abandoned after an election timeout, or immediately if this node
     * is not the leader.
     */
    void transferLeadership(Runnable done);

    /** The same, but prefers {@code voter} to a more up-to-date one. */
    default void transferLeadership(int voter, Runnable done) {
        transferLeadership(done);
    }

    /**
     * Adds, removes or updates one voter (KIP-853) if this node is the leader; one change at a time. A new voter must
     * catch up first. {@code done} runs on the event loop exactly once, with {@link VoterChange.Outcome.Done} once the
     * change is committed. A leader that removes itself then transfers leadership.
     */
    void changeVoters(VoterChange change, Consumer<VoterChange.Outcome> done);

    /**
     * A linearizable read (ReadIndex). {@code outcome} runs on the event loop with {@code true} once this node has
     * confirmed that it was still the leader after this call and has applied everything committed before it, or with
     * {@code false} if it cannot.
     */
    void read(Consumer<Boolean> outcome);

    /** The outcome of {@link #propose}. */
    sealed interface Proposal {
        record Accepted(long index) implements Proposal {}

        /** This node is not the leader of that term. {@code leaderId} is -1 if unknown. */
        record NotLeader(int leaderId, int term) implements Proposal {}

        /** Too many bytes are uncommitted, or leadership is in transition; retry later. Nothing was appended. */
        record Busy() implements Proposal {}
    }
}
