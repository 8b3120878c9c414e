package io.odradek.broker.replica.rules;

/** Who may be in an in-sync set, according to the newest metadata. */
@FunctionalInterface
public interface IsrEligibility {
    /**
     * Whether this incarnation of the broker is registered, not fenced and not shutting down.
     *
     * @param brokerEpoch -1 when the caller does not know
     */
    boolean mayJoin(int brokerId, long brokerEpoch);

    /**
     * Whether the controllers surely count on this broker now. While they may not, another may lead
     * what this one believes to lead, and have more records.
     */
    default boolean hasLease() {
        return true;
    }

    /** Whether the broker has a gray failure, and so joins only an ISR that is too small without it. */
    default boolean isDemoted(int brokerId) {
        return false;
    }
}
