package io.odradek.broker.coordinator.group.classic;

/** The state of a classic group. */
enum ClassicGroupState {
    /** The group has no members; it may still have offsets. */
    EMPTY("Empty"),
    /** Members must rejoin; those that have rejoined wait for the others. */
    PREPARING_REBALANCE("PreparingRebalance"),
    /** The next generation has formed, and its leader is computing the assignment. */
    COMPLETING_REBALANCE("CompletingRebalance"),
    STABLE("Stable");

    private final String displayName;

    ClassicGroupState(String displayName) {
        this.displayName = displayName;
    }

    /** The name that DescribeGroups and ListGroups return. */
    String displayName() {
        return displayName;
    }
}
