package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces a static member that rejoins under its instance id. The new incarnation inherits the assignment, so that a
 * restart causes no rebalance (KIP-345, KIP-814).
 */
final class StaticMemberReplacement {
    private StaticMemberReplacement() {}

    static void replace(
            ClassicRebalancer rebalancer,
            ClassicGroup group,
            ClassicMember former,
            ClassicMember successor,
            ParkedRequest<JoinGroupResponse> join,
            StepTime now,
            CoordinatorEffects out) {
        String formerLeaderId = group.leaderId();
        boolean sameSubscription = sameSubscription(group, former, successor);
        ClassicResponses.failJoin(group.park(former, null), former.id(), ErrorCode.FENCED_INSTANCE_ID, out);
        ClassicResponses.failSync(former, ErrorCode.FENCED_INSTANCE_ID, out);
        rebalancer.sessions().cancel(group, former.id());
        group.replace(former, successor);
        new GroupEvents(group.groupId(), out).replaced(former.id(), successor.describe());
        rebalancer.sessions().renew(group, successor, now);

        boolean withoutRebalance = group.state() == ClassicGroupState.STABLE
                && sameSubscription
                && Objects.equals(group.selectProtocol(), group.protocol());
        if (withoutRebalance) {
            ClassicGroupRecord.write(group, out);
            out.reply(
                    join.to(),
                    takeOver(group, successor, formerLeaderId == null ? "" : formerLeaderId, join.version()));
        } else {
            group.park(successor, join);
            rebalancer.requestRebalance(group, now, out);
        }
    }

    /**
     * A restarted leader would compute an assignment, which a stable group ignores. The response therefore sets
     * SkipAssignment or, in older versions, names the previous member id as leader.
     */
    private static JoinGroupResponse takeOver(
            ClassicGroup group, ClassicMember successor, String formerLeaderId, short version) {
        if (version < ClassicResponses.SKIP_ASSIGNMENT_VERSION) {
            return ClassicResponses.joined(group, successor, formerLeaderId, List.of(), false);
        }
        String leaderId = group.leaderId();
        boolean leads = group.isLeader(successor);
        return ClassicResponses.joined(
                group,
                successor,
                leaderId == null ? "" : leaderId,
                leads ? ClassicResponses.allMembers(group) : List.of(),
                leads);
    }

    /** Whether it subscribes to the same topics, as far as the coordinator can decode the metadata. */
    private static boolean sameSubscription(ClassicGroup group, ClassicMember former, ClassicMember successor) {
        if (!group.protocolType().equals(ClassicGroup.CONSUMER)) {
            return true;
        }
        Optional<Set<String>> before = ClassicSubscriptions.read(former.metadataFor(group.protocol()));
        Optional<Set<String>> after = ClassicSubscriptions.read(successor.metadataFor(group.protocol()));
        return before.isEmpty() || after.isEmpty() || before.equals(after);
    }
}
