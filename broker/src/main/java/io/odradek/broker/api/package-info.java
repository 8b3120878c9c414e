/**
 * Request handlers: a class for each Kafka API, with the versions it serves beside it.
 *
 * <p>A request about partitions is taken apart by shard, asked there ({@code broker.replica},
 * {@code broker.fetch}), and its answers are put together again. One about the cluster is answered
 * from the metadata image, or passed on to the active controller ({@link
 * io.odradek.broker.api.ControllerForwarder}). {@link io.odradek.broker.api.UnsupportedApis} lists the APIs
 * that are answered with an error.
 */
@NullMarked
package io.odradek.broker.api;

import org.jspecify.annotations.NullMarked;
