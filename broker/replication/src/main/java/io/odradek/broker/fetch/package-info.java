/**
 * Fetch request handling: incremental fetch sessions (KIP-227), whose cost is proportional to the number of partitions
 * with new data, and the delayed fetches that wait in them.
 *
 * <p>A partition's log is read on the partition's own event loop. I/O threads read data that is not in the page cache
 * before it is sent, and down-convert records for old clients.
 *
 * <p>A backlog does not delay other partitions. It shares its connection with records that producers wait for, so only
 * as much is in transit as the link needs ({@code TransitWindow}), and partitions without a backlog get every other
 * response ({@code FollowerFetchPacer}). A batch is never split, so one can still hold the link for as long as it takes.
 *
 * <p>Idle partitions cause no replication work. A {@code FetchSession} (KIP-227) reads only partitions with new data.
 * While nothing is written, replica fetches wait up to 16 times {@code replica.fetch.wait.max.ms}. A new high watermark
 * reaches followers with the next records or within 500 ms, and immediately if {@code replica.selector.class} lets
 * consumers read from followers.
 *
 * <p>A consumer's session runs on the loop of its partitions, or of its connection if they span loops. A
 * consumer that was sent the last records waits for the next ones without another read, and without a message to the
 * partition's loop ({@code FetchWatch.acceptOffer}).
 */
@NullMarked
package io.odradek.broker.fetch;

import org.jspecify.annotations.NullMarked;
