package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;

/**
 * Computes a member's next step towards its target assignment (KIP-848): it first revokes partitions, then moves to the
 * target epoch, then receives the partitions that other members have released.
 */
final class ConsumerReconciler {
    private ConsumerReconciler() {}

    /** Returns the current instance if there is no step to take. */
    static ConsumerCurrentAssignment next(
            ConsumerGroupMember member, int targetEpoch, OwnedPartitions owned, PartitionOwners owners) {
        ConsumerCurrentAssignment current = member.current();
        return switch (current.state()) {
            case STABLE -> current.epoch() == targetEpoch ? current : towards(member, targetEpoch, owned, owners);
            case UNREVOKED_PARTITIONS ->
                owned.holdsNoneOf(current.revoking()) ? towards(member, targetEpoch, owned, owners) : current;
            case UNRELEASED_PARTITIONS -> towards(member, targetEpoch, owned, owners);
        };
    }

    private static ConsumerCurrentAssignment towards(
            ConsumerGroupMember member, int targetEpoch, OwnedPartitions owned, PartitionOwners owners) {
        ConsumerCurrentAssignment current = member.current();
        PartitionSet target = member.target();
        PartitionSet kept = current.assigned().and(target);
        PartitionSet toRevoke = current.assigned().minus(target);
        if (!toRevoke.isEmpty() && !(owned.settled() && owned.holdsNoneOf(toRevoke))) {
            return current.startRevoking(kept, toRevoke);
        }
        PartitionSet.Builder free = PartitionSet.builder();
        target.minus(kept).forEach((topic, partition) -> {
            if (owners.isFreeFor(member.id(), topic, partition)) {
                free.add(topic, partition);
            }
        });
        PartitionSet assigned = kept.plus(free.build());
        MemberState state = assigned.size() == target.size() ? MemberState.STABLE : MemberState.UNRELEASED_PARTITIONS;
        if (current.epoch() == targetEpoch
                && current.state() == state
                && assigned.equals(current.assigned())
                && current.revoking().isEmpty()) {
            return current;
        }
        return current.at(targetEpoch, state, assigned);
    }

    /**
     * Whether other members have released all partitions that this member waits for. A classic member must rejoin to
     * receive them, and should not do so once per partition.
     */
    static boolean allPendingReleased(ConsumerGroupMember member, PartitionOwners owners) {
        return member.target()
                .minus(member.current().assigned())
                .all((topic, partition) -> owners.isFreeFor(member.id(), topic, partition));
    }
}
