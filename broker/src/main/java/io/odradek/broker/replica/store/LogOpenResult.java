package io.odradek.broker.replica.store;

import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;

/** Why a log could not be opened, or the log and its checkpointed watermark. */
public sealed interface LogOpenResult {
    record Ready(PartitionLog log, long highWatermark) implements LogOpenResult {}

    record Failed(LogException cause, long highWatermark) implements LogOpenResult {
        Failed(LogException cause) {
            this(cause, 0);
        }
    }

    /** It is in a directory that does not work. */
    record Offline() implements LogOpenResult {}
}
