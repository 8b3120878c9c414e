package io.odradek.it.history;

/** An event in the history of one consumer. */
public sealed interface ReaderEvent {
    long atNanos();

    Partition partition();

    /**
     * The records of one partition from one poll, in the order received.
     *
     * @param offsets has the same length as {@code values}; neither is ever modified
     */
    // Arrays, because there are millions of records; polls are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Poll(long atNanos, Partition partition, long[] offsets, long[] values) implements ReaderEvent {}

    /**
     * The consumer may continue at any offset, because the partition was assigned or revoked, or the consumer called
     * seek.
     */
    record PositionReset(long atNanos, Partition partition, String reason) implements ReaderEvent {}
}
