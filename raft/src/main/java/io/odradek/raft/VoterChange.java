package io.odradek.raft;

import io.odradek.raft.RaftStatus.Voter;
import java.util.UUID;

/** A change of one voter (KIP-853); see {@link Raft#changeVoters}. */
public sealed interface VoterChange {

    /** Adds {@code voter}, which must already replicate from the leader as an observer. */
    record Add(Voter voter) implements VoterChange {}

    /** Removes a voter. If it is the leader, it then transfers leadership. */
    record Remove(int id, UUID directoryId) implements VoterChange {}

    /** Changes the address of the voter with this node id and directory id. */
    record Update(Voter voter) implements VoterChange {}

    /** The outcome of a voter change. */
    sealed interface Outcome {

        /** The change was committed by the entry at {@code index}, or was already in effect. */
        record Done(long index) implements Outcome {}

        /** This node is not the leader, and nothing changed. {@code leaderId} is -1 if unknown. */
        record NotLeader(int leaderId, int term) implements Outcome {}

        /**
         * The change was rejected, and nothing changed.
         *
         * @param message for the operator: the voter, the reason and the next step
         */
        record Refused(Reason reason, String message) implements Outcome {}

        /**
         * Leadership was lost before the change committed, so it may or may not take effect. Check the new leader's
         * voters.
         */
        record Unknown() implements Outcome {}
    }

    /** Why a change was rejected. */
    enum Reason {
        /** The quorum is static ({@code controller.quorum.voters}). */
        STATIC,
        /** Another change is in progress. Retriable. */
        IN_PROGRESS,
        /** The leader has not committed an entry of its own term yet. Retriable. */
        NOT_READY,
        /** A voter with that id already exists. */
        DUPLICATE,
        /** There is no such voter. */
        NOT_FOUND,
        /** The last voter cannot be removed. */
        LAST_VOTER,
        /** The new voter is not replicating, or too slowly. Retriable. */
        NOT_CAUGHT_UP
    }
}
