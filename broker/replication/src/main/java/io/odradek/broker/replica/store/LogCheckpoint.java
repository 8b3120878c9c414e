package io.odradek.broker.replica.store;

import io.odradek.log.partition.PartitionLog;

/** The offsets of one log that are periodically written to the checkpoint files. */
public record LogCheckpoint(
        String topic, int partition, long highWatermark, long recoveryPoint, long logStartOffset, long cleanedTo) {

    public static LogCheckpoint of(String topic, int partition, PartitionLog log, long highWatermark) {
        return new LogCheckpoint(
                topic,
                partition,
                highWatermark,
                log.recoveryPoint(),
                log.logStartOffset(),
                log.cleanedTo() > log.logStartOffset() ? log.cleanedTo() : 0);
    }

    /** A copy whose recovery point is {@code offset}, up to which the log is fsynced. */
    public LogCheckpoint flushedTo(long offset) {
        return new LogCheckpoint(topic, partition, highWatermark, offset, logStartOffset, cleanedTo);
    }

    /** For a log that is about to end at {@code offset}. */
    public LogCheckpoint atMost(long offset) {
        return new LogCheckpoint(
                topic,
                partition,
                Math.min(highWatermark, offset),
                Math.min(recoveryPoint, offset),
                Math.min(logStartOffset, offset),
                0);
    }
}
