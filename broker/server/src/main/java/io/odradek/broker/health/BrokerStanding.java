package io.odradek.broker.health;

/** How far a broker can trust its metadata about its own partitions. */
public enum BrokerStanding {
    /** It has a controller, or no reason to believe that anything has changed. */
    SERVING,
    /** It reaches neither a controller nor enough peers to tell whether it has been replaced. */
    CUT_OFF,
    /** A peer has reported a change that it has missed. */
    OUTDATED
}
