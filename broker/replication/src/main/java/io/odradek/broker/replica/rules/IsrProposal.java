package io.odradek.broker.replica.rules;

import java.util.List;

/** A new ISR that a leader proposes to the controller. */
public record IsrProposal(int leaderEpoch, int partitionEpoch, List<Member> members) {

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
