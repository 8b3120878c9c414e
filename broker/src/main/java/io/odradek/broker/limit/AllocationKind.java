package io.odradek.broker.limit;

/** What a request needs memory for. As a budget fills up, demands are refused in this order. */
public enum AllocationKind {
    /** State for a new client, such as a new group. It leaves a reserve for existing ones. */
    NEW(0.75),
    /** More state for an existing client, such as an offset for another partition. */
    GROWTH(1),
    /** State that mostly replaces what is already counted, such as a member's next subscription. */
    REPLACEMENT(1.5);

    private final double fraction;

    AllocationKind(double fraction) {
        this.fraction = fraction;
    }

    /** How full the budget may be afterwards. */
    double fraction() {
        return fraction;
    }
}
