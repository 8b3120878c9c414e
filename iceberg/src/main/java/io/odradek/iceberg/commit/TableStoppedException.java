package io.odradek.iceberg.commit;

/** A table cannot be continued without losing or repeating records. The message is for its operator. */
public final class TableStoppedException extends RuntimeException {
    public TableStoppedException(String message) {
        super(message, null, false, false);
    }
}
