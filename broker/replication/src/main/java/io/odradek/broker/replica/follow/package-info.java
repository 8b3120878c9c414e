/**
 * Replica fetchers, the follower side of replication. {@link ReplicaFetcherManager} has one {@link ReplicaFetcher} for
 * each broker that leads partitions of an event loop; the replica itself appends the fetched records.
 *
 * <p>Connections belong to a pair of brokers, not to an event loop, so that their number does not grow with the cores.
 * A follower has {@code num.replica.fetchers} of them to each leader. Each carries one {@link ReplicaFetchSession},
 * which the fetchers of a group of loops share ({@link FetcherLoops}). Records reach their loop without a copy.
 *
 * <p>Leaders stream to followers. A replica fetcher lists a partition once, with its log end offset, and the leader
 * checks for divergence by leader epoch (KIP-595). From then on the leader sends the next records in response to any
 * waiting request. After an error the fetcher retries with backoff.
 *
 * <p>The replication window follows the link ({@code FetchWindow}). A follower has up to 4 requests in flight on a
 * short link, and up to 66 on a long one. The leader holds at least one fewer, as each request tells it in a tagged
 * field ({@code ParkedFetchLimit}), so that the follower can always report a completed fsync. The round trip is the
 * shortest response time on the connection, so the window adapts to a route that has become longer only after a
 * reconnect.
 */
@NullMarked
package io.odradek.broker.replica.follow;

import org.jspecify.annotations.NullMarked;
