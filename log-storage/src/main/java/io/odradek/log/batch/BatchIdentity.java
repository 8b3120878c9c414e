package io.odradek.log.batch;

/**
 * What tells a batch from another at the same offsets. Immutable.
 *
 * @param rewritten whether compaction has changed it, in a way that can differ from one log to another
 */
public record BatchIdentity(
        long baseOffset,
        long lastOffset,
        long producerId,
        short producerEpoch,
        int sequence,
        int crc,
        boolean transactional,
        boolean rewritten) {
    public static BatchIdentity of(RecordBatchView batch) {
        return new BatchIdentity(
                batch.baseOffset(),
                batch.lastOffset(),
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.crc(),
                batch.isTransactional(),
                batch.hasDeleteHorizon() || batch.recordCount() <= batch.lastOffsetDelta());
    }

    /** Compaction may also clear the transactional flag of a committed batch. */
    public boolean isSameAs(BatchIdentity other) {
        return baseOffset == other.baseOffset
                && lastOffset == other.lastOffset
                && producerId == other.producerId
                && producerEpoch == other.producerEpoch
                && sequence == other.sequence
                && (crc == other.crc || rewritten || other.rewritten || transactional != other.transactional);
    }
}
