/**
 * Replica fetchers, the follower side of replication. {@link ReplicaFetcherManager} has one {@link ReplicaFetcher} for
 * each broker that leads partitions of an event loop; the replica itself appends the fetched records.
 */
@NullMarked
package io.odradek.broker.replica.follow;

import org.jspecify.annotations.NullMarked;
