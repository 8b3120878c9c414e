package io.odradek.broker.coordinator.group.consumer.assignor;

import java.util.Map;

/**
 * Balances partition counts to within one and moves as few partitions as possible (KIP-848). If subscriptions differ,
 * no member has two more partitions than another member that could take one of them.
 */
public final class UniformAssignor implements ConsumerGroupAssignor {
    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public Map<String, PartitionSet> assign(GroupSpec group) {
        return group.isHomogeneous()
                ? new HomogeneousAssignmentBuilder(group).assign()
                : new HeterogeneousAssignmentBuilder(group).assign();
    }
}
