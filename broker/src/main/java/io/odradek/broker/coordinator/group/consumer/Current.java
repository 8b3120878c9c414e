package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;

/**
 * The current assignment of a member (KIP-848), as its record in the log has it.
 *
 * @param epoch the epoch it is told; 0 before it has one, {@link #AWAY} for a static member that is
 *     to come back
 * @param previousEpoch it may still send this one, if our last answer was lost
 * @param assigned what it may read
 * @param revoking what it read before and has not said to have given up
 * @param since from when it has had any of these
 */
record Current(
        int epoch,
        int previousEpoch,
        MemberState state,
        PartitionSet assigned,
        PartitionSet revoking,
        AssignmentEpochs since) {
    static final int LEFT = -1;
    static final int AWAY = -2;

    static final Current NEW =
            new Current(0, 0, MemberState.STABLE, PartitionSet.EMPTY, PartitionSet.EMPTY, AssignmentEpochs.NONE);

    boolean isReconciledTo(int targetEpoch) {
        return state == MemberState.STABLE && epoch == targetEpoch;
    }

    /** At {@code newEpoch}, with these partitions. */
    Current at(int newEpoch, MemberState newState, PartitionSet assigned) {
        // A partition that it has revoked and gets back counts as new.
        AssignmentEpochs kept = since.holding(this.assigned, epoch);
        return new Current(newEpoch, epoch, newState, assigned, PartitionSet.EMPTY, kept.holding(assigned, newEpoch));
    }

    /** It is to keep only {@code kept} before it gets any further. */
    Current givingUp(PartitionSet kept, PartitionSet toRevoke) {
        return new Current(
                epoch,
                epoch,
                MemberState.UNREVOKED_PARTITIONS,
                kept,
                toRevoke,
                since.holding(kept.plus(toRevoke), epoch));
    }

    /** A static member's leave: it keeps what it has until it is back or its session ends. */
    Current away() {
        return new Current(
                AWAY, epoch, MemberState.STABLE, assigned, PartitionSet.EMPTY, since.holding(assigned, epoch));
    }

    /** What a static member's next incarnation begins with. */
    Current takenOver() {
        return new Current(0, 0, MemberState.STABLE, assigned, PartitionSet.EMPTY, since);
    }
}
