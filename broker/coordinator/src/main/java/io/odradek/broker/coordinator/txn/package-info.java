/**
 * The transaction coordinator (KIP-98, KIP-360, KIP-890): which producer owns a transactional id, which partitions its
 * transaction includes, and how it ends. Pure, like the group coordinator; the markers to send to other brokers are
 * emitted as {@link io.odradek.broker.coordinator.txn.PendingMarkers}s.
 */
@NullMarked
package io.odradek.broker.coordinator.txn;

import org.jspecify.annotations.NullMarked;
