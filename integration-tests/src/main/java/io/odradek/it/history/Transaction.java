package io.odradek.it.history;

/**
 * The outcome of one transaction.
 *
 * @param commitNanos when its commit was requested; meaningless if it never was
 */
public record Transaction(int id, Outcome outcome, long commitNanos) {
    /** The transaction id of a non-transactional record. */
    public static final int NONE = -1;

    /** The outcome as far as the producer knows. */
    public enum Outcome {
        COMMITTED,
        ABORTED,
        UNKNOWN
    }
}
