/**
 * Reads and writes the offsets of this cluster's partitions and groups, which are spread over its brokers. A destination
 * does so to see what has arrived and to store group offsets, and a source to take a cut.
 *
 * <p>{@code OwnCluster} sends SyncMirrors requests, and {@code SyncRequestHandler} serves them. They need only ClusterAction,
 * which brokers have, whereas Kafka's own APIs would need permissions on every topic and group.
 */
@NullMarked
package io.odradek.broker.mirror.cluster;

import org.jspecify.annotations.NullMarked;
