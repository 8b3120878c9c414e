package io.odradek.broker.replica.follow;

/**
 * The settings of replica fetchers.
 *
 * @param listener the inter-broker listener name
 * @param waitMs how long a fetch may wait at the leader
 * @param bytes the maximum bytes per partition in one fetch
 * @param responseBytes the maximum bytes of one fetch response
 * @param responseTimeoutNanos how long to wait for a response before reconnecting
 * @param backoffNanos how long a partition is not fetched after an error
 */
public record ReplicaFetchSettings(
        String listener, int waitMs, int bytes, int responseBytes, long responseTimeoutNanos, long backoffNanos) {}
