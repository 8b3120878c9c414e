package io.odradek.iceberg.commit;

import io.odradek.iceberg.row.SourceRecord;

/**
 * How far a table has a partition.
 *
 * @param lastOffset that of the last record before {@code next}; negative if it is unknown
 * @param lastFingerprint that record's
 * @param caughtUpMs the table has all that the partition had at this time; before that is first so, the time of the first read
 */
public record Position(long next, long lastOffset, String lastFingerprint, long caughtUpMs) {
    public static Position at(long next, long caughtUpMs) {
        return new Position(next, -1, "", caughtUpMs);
    }

    public static Position after(SourceRecord record, long caughtUpMs) {
        long offset = record.origin().offset();
        return new Position(offset + 1, offset, record.fingerprint(), caughtUpMs);
    }
}
