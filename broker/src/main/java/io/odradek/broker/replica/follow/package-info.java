/**
 * Followers: {@code ReplicaFetcherManager} has one {@code ReplicaFetcher} for each broker that leads partitions
 * of the shard; what it brings is appended by the replica itself.
 */
@NullMarked
package io.odradek.broker.replica.follow;

import org.jspecify.annotations.NullMarked;
