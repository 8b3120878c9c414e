package io.odradek.broker.coordinator.txn;

import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What is decided and committed: every partition of the transaction gets a marker. Asked for again
 * until {@link TransactionCoordinator#onMarkersWritten} has heard of all, so one may arrive late: it must not
 * end the next transaction.
 *
 * @param startedMs tells transactions of one producer epoch apart, where the client speaks version 1
 * @param version from 2 on the marker's epoch is higher than that of every record it ends
 */
public record PendingMarkers(
        String transactionalId,
        ProducerIdAndEpoch producer,
        boolean commit,
        long startedMs,
        short version,
        SortedMap<String, SortedSet<Integer>> partitions) {}
