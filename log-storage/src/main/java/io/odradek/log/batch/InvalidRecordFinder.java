package io.odradek.log.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds the records for which a batch is refused, so that a producer can tell whose they are. */
final class InvalidRecordFinder {
    /** So many are named; an answer is no place for more. */
    static final int MAX_REPORTED = 1000;

    private InvalidRecordFinder() {}

    /** The numbers of those in a consistent, plain {@code batch} that are {@code isInvalid}. */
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
