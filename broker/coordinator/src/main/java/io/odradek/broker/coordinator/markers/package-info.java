/**
 * Completes transactions: makes the leaders of a transaction's partitions write its commit or abort marker. Begin with
 * {@link MarkerSender}.
 */
@NullMarked
package io.odradek.broker.coordinator.markers;

import org.jspecify.annotations.NullMarked;
