package io.odradek.broker.replica.request;

import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ErrorCode;

/** Receives the result for each partition of a DeleteRecords request, exactly once, on that partition's event loop. */
@FunctionalInterface
public interface DeleteRecordsSink {
    /**
     * @param index the partition's position in the request
     * @param lowWatermark the first offset that an in-sync or eligible replica may still have; -1 with an error
     */
    void deleted(int index, ErrorCode error, long lowWatermark);

    /** Why the records are deleted, and on whose request. */
    default Cause cause() {
        return CauseCode.DELETE_RECORDS.because("");
    }
}
