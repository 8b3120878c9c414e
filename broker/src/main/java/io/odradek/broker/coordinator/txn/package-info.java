/**
 * Transactions (KIP-98, KIP-360, KIP-890): who may write under a transactional id, which partitions
 * its transaction has, and how it ends. Pure, like the group coordinator; what is to be told to
 * other brokers leaves as {@link io.odradek.broker.coordinator.txn.PendingMarkers}s.
 */
@NullMarked
package io.odradek.broker.coordinator.txn;

import org.jspecify.annotations.NullMarked;
