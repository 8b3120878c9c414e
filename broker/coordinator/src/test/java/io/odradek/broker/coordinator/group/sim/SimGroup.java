package io.odradek.broker.coordinator.group.sim;

import org.jspecify.annotations.Nullable;

/**
 * What the simulated members share: the network to their coordinator, and the checkers.
 *
 * @param classicOwners null unless all members use the classic protocol
 */
record SimGroup(
        String id,
        SimWorld world,
        SimNet net,
        @Nullable ClassicOwnershipChecker classicOwners,
        CommittedOffsetChecker offsets) {}
