/**
 * Reads partitions within a memory budget. {@code KafkaConsumer} allocates whatever size a response or a compressed
 * record declares, which could exhaust the heap that the proxy shares with its broker. So this package sends Fetch
 * requests through {@code KafkaConnections}, and decodes the batches itself. Begin with {@link Fetcher}.
 */
@NullMarked
package io.odradek.http.proxy.fetch;

import org.jspecify.annotations.NullMarked;
