package io.odradek.broker.mirror.fetch;

import io.odradek.log.batch.RecordBatchView;

/** What tells a batch from another at the same offsets. Immutable. */
record BatchIdentity(
        long baseOffset,
        long lastOffset,
        long producerId,
        short producerEpoch,
        int sequence,
        int crc,
        int records,
        short attributes,
        long timestampMs) {
    static BatchIdentity of(RecordBatchView batch) {
        return new BatchIdentity(
                batch.baseOffset(),
                batch.lastOffset(),
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.crc(),
                batch.recordCount(),
                batch.attributes(),
                batch.maxTimestamp());
    }

    /** Compaction, on either side, changes a batch's checksum only together with its record count or its attributes. */
    boolean isSameAs(BatchIdentity other) {
        return baseOffset == other.baseOffset
                && lastOffset == other.lastOffset
                && producerId == other.producerId
                && producerEpoch == other.producerEpoch
                && sequence == other.sequence
                && (crc == other.crc || records != other.records || attributes != other.attributes);
    }
}
