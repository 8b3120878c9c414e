package io.odradek.broker.replica.rules;

/**
 * The configured parameters of the replication rules.
 *
 * @param lagMaxNanos how long a follower may lag before it is removed from the ISR
 * @param joinTimeoutNanos how long the high watermark waits for a follower that is about to join the ISR: one
 *     whose log has reached it but is not yet fsynced
 * @param rackAwareReads whether consumers are directed to an in-sync replica in their own rack (KIP-392)
 */
public record ReplicationPolicy(
        int brokerId, Durability durability, long lagMaxNanos, long joinTimeoutNanos, boolean rackAwareReads) {}
