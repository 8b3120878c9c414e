package io.odradek.broker.replica.store;

import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;

/** The result of opening a log: the log and its checkpointed high watermark, or the reason for the failure. */
public sealed interface LogOpenResult {
    record Ready(PartitionLog log, long highWatermark) implements LogOpenResult {}

    record Failed(LogException cause, long highWatermark) implements LogOpenResult {
        Failed(LogException cause) {
            this(cause, 0);
        }
    }

    /** The log is in an offline directory. */
    record Offline() implements LogOpenResult {}
}
