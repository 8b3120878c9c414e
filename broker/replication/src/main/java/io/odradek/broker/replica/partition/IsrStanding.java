package io.odradek.broker.replica.partition;

/** What a replica's membership in the ISR says about its log, for the {@link FollowerAppender}. Confined to its event loop. */
final class IsrStanding {
    private boolean inSync;
    private boolean knownCurrent;

    /** Takes what the metadata says; returns whether the replica has left the ISR. */
    boolean update(boolean inIsr) {
        boolean left = inSync && !inIsr;
        inSync = inIsr;
        return left;
    }

    boolean isInSync() {
        return inSync;
    }

    /** Whether the log may be an outdated copy. It cannot once it was empty or in sync when its leader responded, which is when to call this. */
    boolean mayBeOutdated(boolean isEmpty) {
        knownCurrent |= inSync || isEmpty;
        return !knownCurrent;
    }
}
