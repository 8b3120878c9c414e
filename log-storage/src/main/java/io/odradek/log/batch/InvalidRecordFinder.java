package io.odradek.log.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds the records that caused a batch to be rejected, so that the Produce response can list them. */
final class InvalidRecordFinder {
    /** Limits the size of the response. */
    static final int MAX_REPORTED = 1000;

    private InvalidRecordFinder() {}

    /**
     * Returns the indexes of the records that match {@code isInvalid}. The batch must be well-formed and uncompressed.
     */
    static List<Integer> find(RecordBatchView batch, Predicate<LogRecord> isInvalid) {
        List<Integer> found = new ArrayList<>();
        RecordIterator records = new RecordIterator(batch, batch.sizeInBytes());
        for (int i = 0; records.hasNext() && found.size() < MAX_REPORTED; i++) {
            if (isInvalid.test(records.next())) {
                found.add(i);
            }
        }
        return List.copyOf(found);
    }
}
