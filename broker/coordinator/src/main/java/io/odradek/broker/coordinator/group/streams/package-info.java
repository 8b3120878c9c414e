/**
 * Streams groups (KIP-1071). Pure; {@code StreamsProtocol} is the entry point.
 *
 * <p>Members send a {@link Topology}, which together with the cluster's topics gives a {@link TaskLayout} of tasks. The
 * {@link StreamsTaskAssignor} computes the target assignment, and {@link StreamsReconciler} moves each member towards
 * it, one heartbeat at a time. Persisted state changes only through {@link StreamsReplay}.
 */
@NullMarked
package io.odradek.broker.coordinator.group.streams;

import org.jspecify.annotations.NullMarked;
