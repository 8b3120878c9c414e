package io.odradek.iceberg.catalog;

/** What a worker has read is outdated, so it begins again from the table's state. Nothing has failed. */
public final class TableChangedException extends RuntimeException {
    /** @param reason a phrase about the table */
    public TableChangedException(String reason) {
        super(reason, null, false, false);
    }
}
