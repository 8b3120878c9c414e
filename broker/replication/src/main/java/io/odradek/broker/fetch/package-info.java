/**
 * Fetch request handling: incremental fetch sessions (KIP-227), whose cost is proportional to the number of partitions
 * with new data, and the delayed fetches that wait in them.
 *
 * <p>A partition's log is read on the partition's own event loop. I/O threads read data that is not in the page cache
 * before it is sent, and down-convert records for old clients.
 */
@NullMarked
package io.odradek.broker.fetch;

import org.jspecify.annotations.NullMarked;
