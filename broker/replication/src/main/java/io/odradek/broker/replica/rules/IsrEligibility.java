package io.odradek.broker.replica.rules;

import io.odradek.controller.image.Demotions;

/** Which brokers may join an ISR, according to the latest metadata. */
@FunctionalInterface
public interface IsrEligibility {
    /**
     * Whether this incarnation of the broker is registered, not fenced and not shutting down.
     *
     * @param brokerEpoch -1 if the caller does not know it
     */
    boolean mayJoin(int brokerId, long brokerEpoch);

    /**
     * Whether this broker holds its controller lease. Without it, another broker may have become the leader of its
     * partitions and have more records.
     */
    default boolean hasLease() {
        return true;
    }

    /** Empty for a broker without a rack. It does not change while the broker is in an ISR. */
    default String rackOf(int brokerId) {
        return "";
    }

    default Demotions demotions() {
        return Demotions.NONE;
    }
}
