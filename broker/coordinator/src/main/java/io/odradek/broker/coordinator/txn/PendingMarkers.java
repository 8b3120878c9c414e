package io.odradek.broker.coordinator.txn;

import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A committed decision to write a marker to every partition of a transaction. It is retried until
 * {@link TransactionCoordinator#onMarkersWritten} has been called for all of them, so a marker may arrive late and must
 * not end the next transaction.
 *
 * @param startedMs distinguishes the transactions of one producer epoch under transaction version 1
 * @param version the transaction version; from 2 on, the marker's epoch is higher than that of every record it
 *     ends
 */
public record PendingMarkers(
        String transactionalId,
        ProducerIdAndEpoch producer,
        boolean commit,
        long startedMs,
        short version,
        SortedMap<String, SortedSet<Integer>> partitions) {}
