/**
 * Replication quotas (KIP-73): one budget for the whole broker, from which each event loop draws its share.
 *
 * <p>Throttled replication (KIP-73) draws from one budget for the whole broker ({@code ByteRateLimiter}), 100 ms worth
 * at a time. Other partitions are not delayed. Read {@link ReplicationQuotas}, then {@link ReplicationThrottle} and
 * {@link ShardThrottle}.
 */
@NullMarked
package io.odradek.broker.replica.throttle;

import org.jspecify.annotations.NullMarked;
