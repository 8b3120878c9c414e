package io.odradek.broker.replica.rules;

import java.util.List;

/**
 * The ISR that a leader proposes to the controller.
 *
 * @param deletedBefore the log start offset that the controller is to record with it; 0 for none
 */
public record IsrProposal(int leaderEpoch, int partitionEpoch, List<Member> members, long deletedBefore) {

    /**
     * @param brokerEpoch the epoch of the incarnation that fetched; -1 if unknown
     */
    public record Member(int brokerId, long brokerEpoch) {}

    public IsrProposal {
        members = List.copyOf(members);
    }

    boolean contains(int brokerId) {
        for (Member member : members) {
            if (member.brokerId() == brokerId) {
                return true;
            }
        }
        return false;
    }
}
