package io.odradek.broker.coordinator.group.consumer.assignor;

import static java.util.Objects.requireNonNull;

import io.odradek.broker.coordinator.group.common.RackAlignment;
import io.odradek.broker.coordinator.group.common.RackAlignment.Slot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Balances partition counts to within one and moves as few partitions as possible (KIP-848). If subscriptions differ,
 * no member has two more partitions than another member that could take one of them. Within that balance, a member with a rack
 * gets partitions that have a replica there, even if that moves more of them.
 */
public final class UniformAssignor implements ConsumerGroupAssignor {
    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public Map<String, PartitionSet> assign(GroupSpec group) {
        boolean homogeneous = group.isHomogeneous();
        Map<String, PartitionSet> balanced = homogeneous
                ? new HomogeneousAssignmentBuilder(group).assign()
                : new HeterogeneousAssignmentBuilder(group).assign();
        return group.members().stream().allMatch(member -> member.rack() == null)
                ? balanced
                : alignWithRacks(group, balanced, homogeneous);
    }

    private record Partition(UUID topic, int index) {}

    /** If subscriptions differ, members exchange only partitions of the same topic. */
    private static Map<String, PartitionSet> alignWithRacks(
            GroupSpec group, Map<String, PartitionSet> balanced, boolean homogeneous) {
        Map<Optional<UUID>, List<Slot<Partition>>> pools = new LinkedHashMap<>();
        Map<String, PartitionSet.Builder> aligned = new LinkedHashMap<>();
        for (GroupSpec.MemberSpec member : group.members()) {
            aligned.put(member.memberId(), PartitionSet.builder());
            balanced.getOrDefault(member.memberId(), PartitionSet.EMPTY)
                    .forEach((topic, index) -> pools.computeIfAbsent(
                                    homogeneous ? Optional.empty() : Optional.of(topic), _ -> new ArrayList<>())
                            .add(new Slot<>(
                                    member.memberId(),
                                    member.rack(),
                                    new Partition(topic, index),
                                    member.current().contains(topic, index))));
        }
        for (List<Slot<Partition>> pool : pools.values()) {
            RackAlignment.align(pool, partition -> group.racks().apply(partition.topic, partition.index));
            pool.forEach(slot ->
                    requireNonNull(aligned.get(slot.member())).add(slot.partition().topic, slot.partition().index));
        }
        Map<String, PartitionSet> result = new LinkedHashMap<>();
        aligned.forEach((member, partitions) -> result.put(member, partitions.build()));
        return result;
    }
}
