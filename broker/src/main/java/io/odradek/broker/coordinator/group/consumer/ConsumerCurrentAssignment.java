package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;

/**
 * The current assignment of a member (KIP-848), as its record in the log has it.
 *
 * @param epoch the epoch it is told; 0 before it has one, {@link #LEAVE_STATIC_EPOCH} for a static member that is
 *     to come back
 * @param previousEpoch it may still send this one, if our last answer was lost
 * @param assigned what it may read
 * @param revoking what it read before and has not said to have given up
 * @param assignmentEpochs from when it has had any of these
 */
record ConsumerCurrentAssignment(
        int epoch,
        int previousEpoch,
        MemberState state,
        PartitionSet assigned,
        PartitionSet revoking,
        AssignmentEpochs assignmentEpochs) {
    static final int LEAVE_EPOCH = -1;
    static final int LEAVE_STATIC_EPOCH = -2;

    static final ConsumerCurrentAssignment NEW =
            new ConsumerCurrentAssignment(0, 0, MemberState.STABLE, PartitionSet.EMPTY, PartitionSet.EMPTY, AssignmentEpochs.NONE);

    boolean isReconciledTo(int targetEpoch) {
        return state == MemberState.STABLE && epoch == targetEpoch;
    }

    /** At {@code newEpoch}, with these partitions. */
    ConsumerCurrentAssignment at(int newEpoch, MemberState newState, PartitionSet assigned) {
        // A partition that it has revoked and gets back counts as new.
        AssignmentEpochs kept = assignmentEpochs.holding(this.assigned, epoch);
        return new ConsumerCurrentAssignment(newEpoch, epoch, newState, assigned, PartitionSet.EMPTY, kept.holding(assigned, newEpoch));
    }

    /** It is to keep only {@code kept} before it gets any further. */
    ConsumerCurrentAssignment startRevoking(PartitionSet kept, PartitionSet toRevoke) {
        return new ConsumerCurrentAssignment(
                epoch,
                epoch,
                MemberState.UNREVOKED_PARTITIONS,
                kept,
                toRevoke,
                assignmentEpochs.holding(kept.plus(toRevoke), epoch));
    }

    /** A static member's leave: it keeps what it has until it is back or its session ends. */
    ConsumerCurrentAssignment leaveTemporarily() {
        return new ConsumerCurrentAssignment(
                LEAVE_STATIC_EPOCH, epoch, MemberState.STABLE, assigned, PartitionSet.EMPTY, assignmentEpochs.holding(assigned, epoch));
    }

    /** What a static member's next incarnation begins with. */
    ConsumerCurrentAssignment takenOver() {
        return new ConsumerCurrentAssignment(0, 0, MemberState.STABLE, assigned, PartitionSet.EMPTY, assignmentEpochs);
    }
}
