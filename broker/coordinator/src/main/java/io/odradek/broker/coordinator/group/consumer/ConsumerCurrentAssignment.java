package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;

/**
 * The current assignment of a consumer group member (KIP-848), as stored in its record.
 *
 * @param epoch the member epoch; 0 before it has one, {@link #LEAVE_STATIC_EPOCH} for a static member that has
 *     left temporarily
 * @param previousEpoch still accepted from the member, in case the last response was lost
 * @param assigned the partitions that it may consume
 * @param revoking the partitions whose revocation it has not yet acknowledged
 * @param assignmentEpochs the epoch at which each of these partitions was assigned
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

    static final ConsumerCurrentAssignment NEW = new ConsumerCurrentAssignment(
            0, 0, MemberState.STABLE, PartitionSet.EMPTY, PartitionSet.EMPTY, AssignmentEpochs.NONE);

    boolean isReconciledTo(int targetEpoch) {
        return state == MemberState.STABLE && epoch == targetEpoch;
    }

    /** At {@code newEpoch}, with these partitions. */
    ConsumerCurrentAssignment at(int newEpoch, MemberState newState, PartitionSet assigned) {
        // A partition that it has revoked and gets back counts as new.
        AssignmentEpochs kept = assignmentEpochs.holding(this.assigned, epoch);
        return new ConsumerCurrentAssignment(
                newEpoch, epoch, newState, assigned, PartitionSet.EMPTY, kept.holding(assigned, newEpoch));
    }

    /** The member must revoke {@code toRevoke} before it can advance. */
    ConsumerCurrentAssignment startRevoking(PartitionSet kept, PartitionSet toRevoke) {
        return new ConsumerCurrentAssignment(
                epoch,
                epoch,
                MemberState.UNREVOKED_PARTITIONS,
                kept,
                toRevoke,
                assignmentEpochs.holding(kept.plus(toRevoke), epoch));
    }

    /** A static member leaves temporarily: it keeps its partitions until it returns or its session expires. */
    ConsumerCurrentAssignment leaveTemporarily() {
        return new ConsumerCurrentAssignment(
                LEAVE_STATIC_EPOCH,
                epoch,
                MemberState.STABLE,
                assigned,
                PartitionSet.EMPTY,
                assignmentEpochs.holding(assigned, epoch));
    }

    /** The assignment that a static member's next incarnation starts with. */
    ConsumerCurrentAssignment takenOver() {
        return new ConsumerCurrentAssignment(0, 0, MemberState.STABLE, assigned, PartitionSet.EMPTY, assignmentEpochs);
    }
}
