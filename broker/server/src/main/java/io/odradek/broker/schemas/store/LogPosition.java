package io.odradek.broker.schemas.store;

/**
 * An offset to fetch from.
 *
 * @param lastEpoch the leader epoch of the batch before it, by which the leader detects truncation; -1 if unknown
 */
record LogPosition(long offset, int lastEpoch) {
    static LogPosition at(long offset) {
        return new LogPosition(offset, -1);
    }
}
