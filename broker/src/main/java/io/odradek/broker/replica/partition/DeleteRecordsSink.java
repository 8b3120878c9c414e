package io.odradek.broker.replica.partition;

import io.odradek.wire.api.ErrorCode;

/**
 * Takes the answers to the parts of a DeleteRecords request, each once, on the partitions' shards.
 */
@FunctionalInterface
public interface DeleteRecordsSink {
    /**
     * @param index which part of the request
     * @param lowWatermark the first offset that an in-sync replica may still have; -1 with an error
     */
    void deleted(int index, ErrorCode error, long lowWatermark);
}
