/**
 * Groups of Kafka Streams applications (KIP-1071). Pure; {@code StreamsProtocol} is the way in.
 *
 * <p>Members bring a {@code Topology}; with the cluster's topics it gives a {@code TaskLayout} of tasks.
 * The {@code StreamsTaskAssignor} deals them into a target, and {@code StreamsReconciler} takes each member there,
 * a heartbeat at a time. What must outlive a coordinator changes by {@code StreamsReplay} alone.
 */
@NullMarked
package io.odradek.broker.coordinator.group.streams;

import org.jspecify.annotations.NullMarked;
