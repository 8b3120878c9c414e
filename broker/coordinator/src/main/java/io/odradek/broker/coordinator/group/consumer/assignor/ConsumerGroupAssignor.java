package io.odradek.broker.coordinator.group.consumer.assignor;

import java.util.Map;

/** Computes the target assignment of a consumer group. Stateless and deterministic. */
public interface ConsumerGroupAssignor {
    /** The name used by members and in {@code group.consumer.assignors}. */
    String name();

    /**
     * Gives every partition of every topic to exactly one of the members subscribed to it.
     *
     * @return an entry for each member
     */
    Map<String, PartitionSet> assign(GroupSpec group);
}
