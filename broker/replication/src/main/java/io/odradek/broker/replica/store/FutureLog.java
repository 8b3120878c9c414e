package io.odradek.broker.replica.store;

import io.odradek.log.partition.PartitionLog;
import java.util.UUID;

/**
 * The copy of a log that is being built in another log directory (KIP-113). Used by one thread at a time.
 *
 * @param id distinguishes it from other copies of the same partition
 */
public record FutureLog(LogDirectory directory, UUID id, PartitionLog log) {}
