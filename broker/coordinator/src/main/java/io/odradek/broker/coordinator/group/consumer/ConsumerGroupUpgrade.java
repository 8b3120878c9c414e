package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicGroup;
import io.odradek.broker.coordinator.group.classic.ClassicMember;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupSettings.Migration;
import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts a classic group to a consumer group while its members keep consuming (KIP-848). They keep their partitions,
 * with their generation as member epoch, until they rejoin.
 */
record ConsumerGroupUpgrade(Migration policy) {

    /**
     * @throws GroupException GROUP_ID_NOT_FOUND if the group cannot be converted
     */
    void check(ClassicGroup group) {
        if (!policy.upgrades()) {
            throw cannotUpgrade(
                    group,
                    "group.consumer.migration.policy is "
                            + policy
                            + ": stop its members first, or set it to BIDIRECTIONAL or UPGRADE");
        }
        if (!group.protocolType().equals(EmbeddedProtocol.PROTOCOL_TYPE)) {
            throw cannotUpgrade(group, "its members have protocol type '" + group.protocolType() + "'");
        }
        for (ClassicMember member : group.members()) {
            if (EmbeddedProtocol.subscription(protocols(member)).isEmpty()) {
                throw cannotUpgrade(group, "its member " + member.id() + " has no valid consumer subscription");
            }
            if (!EmbeddedProtocol.isPlainAssignment(member.assignment())) {
                throw cannotUpgrade(
                        group,
                        "the assignment of member " + member.id()
                                + " has user data or a custom format. Switch from the custom"
                                + " assignor to a built-in one first");
            }
        }
    }

    /** Must be appended after the classic group's tombstones. */
    void write(ClassicGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        String groupId = group.groupId();
        int epoch = group.generation();
        for (ClassicMember member : group.members()) {
            out.append(ConsumerGroupRecords.member(groupId, member.id(), metadata(member)));
        }
        out.append(ConsumerGroupRecords.epoch(groupId, epoch, 0));
        PartitionSet taken = PartitionSet.EMPTY;
        for (ClassicMember member : group.members()) {
            // A custom strategy may assign a partition to several members; the first one keeps it.
            PartitionSet assigned =
                    EmbeddedProtocol.assignment(member.assignment(), image).minus(taken);
            taken = taken.plus(assigned);
            out.append(ConsumerGroupRecords.target(groupId, member.id(), assigned));
            out.append(ConsumerGroupRecords.current(
                    groupId,
                    member.id(),
                    new ConsumerCurrentAssignment(
                            epoch,
                            epoch,
                            MemberState.STABLE,
                            assigned,
                            PartitionSet.EMPTY,
                            AssignmentEpochs.NONE.holding(assigned, epoch))));
        }
        out.append(ConsumerGroupRecords.assignmentEpoch(groupId, epoch, now.wallMs()));
    }

    private static ConsumerGroupMemberMetadataValue metadata(ClassicMember member) {
        List<ClassicProtocol> protocols = protocols(member);
        Optional<EmbeddedProtocol.Subscription> subscription = EmbeddedProtocol.subscription(protocols);
        return new ConsumerGroupMemberMetadataValue(
                member.instanceId(),
                subscription.map(EmbeddedProtocol.Subscription::rackId).orElse(null),
                member.clientId(),
                member.clientHost(),
                subscription.map(EmbeddedProtocol.Subscription::topics).orElse(List.of()),
                null,
                member.rebalanceTimeoutMs(),
                null,
                new ClassicMemberMetadata(member.sessionTimeoutMs(), protocols));
    }

    private static List<ClassicProtocol> protocols(ClassicMember member) {
        List<ClassicProtocol> protocols = new ArrayList<>();
        for (ClassicMember.Protocol protocol : member.protocols()) {
            protocols.add(new ClassicProtocol(protocol.name(), protocol.metadata()));
        }
        return List.copyOf(protocols);
    }

    private static GroupException cannotUpgrade(ClassicGroup group, String reason) {
        return new GroupException(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Group " + group.groupId() + " is a classic group with members and cannot be converted: " + reason);
    }
}
