package io.odradek.log.remote;

/** A batch that was to be uploaded is corrupt or out of order. The bucket is not affected. */
public final class InvalidBatchException extends RuntimeException {
    private final long offset;

    InvalidBatchException(long offset) {
        super("The batch at or after offset " + offset + " is corrupt or out of order");
        this.offset = offset;
    }

    /** The batches below this offset are valid. */
    public long offset() {
        return offset;
    }
}
