package io.odradek.broker.limit;

/**
 * The purpose for which a request needs heap memory. As a {@link HeapBudget} fills up, requests are rejected in this
 * order.
 */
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

    /** The fraction of the budget that may be in use after the allocation. */
    double fraction() {
        return fraction;
    }
}
