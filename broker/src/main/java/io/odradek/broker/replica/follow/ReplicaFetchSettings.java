package io.odradek.broker.replica.follow;

/**
 * How followers fetch.
 *
 * @param listener the inter-broker listener of leaders
 * @param waitMs how long a fetch may be parked at the leader
 * @param bytes most bytes of one partition in one fetch
 * @param responseBytes most bytes of one fetch
 * @param responseTimeoutNanos how long a leader may leave a fetch unanswered
 * @param backoffNanos how long a partition is not fetched after an error
 */
public record ReplicaFetchSettings(
        String listener, int waitMs, int bytes, int responseBytes, long responseTimeoutNanos, long backoffNanos) {}
