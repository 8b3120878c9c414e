package io.odradek.controller.image.event;

import io.odradek.controller.image.PartitionImage;
import org.jspecify.annotations.Nullable;

/**
 * Selects the cause of each part of one partition change. The batch says what the controller reacted to, and the change
 * itself shows the rest: an ISR request that completes a reassignment moves the leader because of that reassignment.
 *
 * @param position that of the change in its batch
 */
record PartitionCauses(BatchCauses batch, int position, PartitionImage old, PartitionImage now, boolean mirrored) {
    private static final Cause REASSIGNMENT_IN_SYNC = CauseCode.REASSIGNMENT.because("all target replicas are in sync");

    Cause ofLeader() {
        if (now.uncleanLeaderEpoch() != old.uncleanLeaderEpoch()) {
            return mirrored && old.leader() == now.leader()
                    ? CauseCode.MIRROR_REWIND.because("a mirror's failover or failback gave up records")
                    : uncleanElection();
        }
        if (old.isReplica(old.leader()) && !now.isReplica(old.leader())) {
            return ofReassignment();
        }
        return ofBroker(old.leader());
    }

    private Cause uncleanElection() {
        Cause trigger = ofBroker(old.leader());
        return trigger.is(CauseCode.UNCLEAN_ELECTION)
                ? trigger
                : CauseCode.UNCLEAN_ELECTION
                        .because("no available replica is known to have all committed records")
                        .and("after " + trigger.code())
                        .and(trigger.detail());
    }

    Cause ofLeaderEpoch() {
        return now.replicas().containsAll(old.replicas()) ? ofRecord() : ofReassignment();
    }

    Cause ofReassignment() {
        Cause cause = ofRecord();
        return cause.is(CauseCode.ISR_REQUEST) ? REASSIGNMENT_IN_SYNC : cause;
    }

    /** Also applies to the ELR, which changes with the ISR. */
    Cause ofIsr() {
        Cause cause = ofRecord();
        for (int id : old.isr()) {
            if (!now.isr().contains(id)) {
                if (!now.isReplica(id)) {
                    return ofReassignment();
                }
                return cause.is(CauseCode.ISR_REQUEST)
                        ? CauseCode.REPLICA_LAGGING.because(cause.detail())
                        : ofBroker(id);
            }
        }
        return cause.is(CauseCode.ISR_REQUEST) ? CauseCode.REPLICA_CAUGHT_UP.because(cause.detail()) : cause;
    }

    private Cause ofBroker(int brokerId) {
        @Nullable Cause own = batch.byRecord().get(position);
        return own != null ? own : batch.byBroker().getOrDefault(brokerId, batch.general());
    }

    private Cause ofRecord() {
        return batch.byRecord().getOrDefault(position, batch.general());
    }
}
