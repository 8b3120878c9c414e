/**
 * Request handlers: one class per Kafka API, each declaring the versions it supports. Together they correspond to
 * Apache Kafka's KafkaApis.
 *
 * <p>A request for partitions is split by event loop, executed there, and the partial results are merged into one
 * response. A cluster-level request is answered from the metadata image or forwarded to the active controller
 * ({@link io.odradek.broker.api.ControllerForwarder}). {@link io.odradek.broker.api.UnsupportedApis} lists the APIs
 * that always return an error.
 */
@NullMarked
package io.odradek.broker.api;

import org.jspecify.annotations.NullMarked;
