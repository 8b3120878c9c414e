package io.odradek.broker.coordinator.group.classic;

/** The state of a classic group. */
enum ClassicGroupState {
    /** Nobody is in it; it may still have offsets. */
    EMPTY("Empty"),
    /** Members are asked to join again; who does waits for the others. */
    PREPARING_REBALANCE("PreparingRebalance"),
    /** The next generation is known, its leader is working out who gets what. */
    COMPLETING_REBALANCE("CompletingRebalance"),
    STABLE("Stable");

    private final String displayName;

    ClassicGroupState(String displayName) {
        this.displayName = displayName;
    }

    /** As DescribeGroups and ListGroups show it. */
    String displayName() {
        return displayName;
    }
}
