package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * Rewrites batches during compaction. Offsets, leader epoch, producer fields and timestamps are preserved, whichever
 * records are removed. Stateless.
 */
public final class BatchRewrite {

    private static final int MAX_BYTES = Integer.MAX_VALUE - 64;

    private BatchRewrite() {}

    /**
     * Returns a copy with only the records whose {@link RawRecordCursor#index} is in {@code retained} (at least one),
     * compressed with the same codec.
     *
     * @param records the records of this batch, at any position
     * @param horizonMs the delete horizon for its tombstones or marker, which replaces the base timestamp
     *     (KIP-534); ignored if the batch already has one; -1 for none
     */
    public static ByteBuffer retainRecords(
            RecordBatchView batch, RawRecordCursor records, BitSet retained, long horizonMs) {
        boolean rebased = horizonMs >= 0 && !batch.hasDeleteHorizon();
        BoundedByteArray uncompressed = new BoundedByteArray(batch.sizeInBytes(), MAX_BYTES);
        long maxTimestamp = BatchFormat.NO_TIMESTAMP;
        int count = 0;
        records.rewind();
        while (records.next()) {
            if (retained.get(records.index())) {
                if (rebased) {
                    records.copyTo(uncompressed, horizonMs);
                } else {
                    records.copyTo(uncompressed);
                }
                maxTimestamp = Math.max(maxTimestamp, records.timestamp());
                count++;
            }
        }
        BoundedByteArray out = new BoundedByteArray(BatchFormat.RECORDS + uncompressed.size(), MAX_BYTES);
        out.put(header(batch));
        Codecs.compress(batch.compression(), uncompressed.view(), out);
        ByteBuffer copy = out.view();
        if (rebased) {
            copy.putShort(BatchFormat.ATTRIBUTES, (short) (batch.attributes() | BatchFormat.DELETE_HORIZON_BIT));
            copy.putLong(BatchFormat.BASE_TIMESTAMP, horizonMs);
        }
        if (batch.timestampType() == TimestampType.CREATE_TIME) {
            copy.putLong(BatchFormat.MAX_TIMESTAMP, maxTimestamp);
        }
        return finish(copy, count);
    }

    /**
     * Returns only the header. It preserves the offset range and the producer's last sequence number, but does not open
     * a transaction.
     */
    public static ByteBuffer emptyBatch(RecordBatchView batch) {
        ByteBuffer copy = bareHeader(batch);
        return finish(copy, 0);
    }

    /**
     * Returns a non-transactional copy of a batch whose transaction was committed, so that it no longer needs its
     * marker.
     */
    public static ByteBuffer withoutTransactionalFlag(ByteBuffer batch) {
        ByteBuffer copy =
                ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip();
        copy.putShort(BatchFormat.ATTRIBUTES, (short)
                (copy.getShort(BatchFormat.ATTRIBUTES) & ~BatchFormat.TRANSACTIONAL_BIT));
        return finish(copy, copy.getInt(BatchFormat.RECORD_COUNT));
    }

    /** Returns a header that preserves only the offset range, without producer fields. */
    public static ByteBuffer offsetPlaceholder(RecordBatchView batch) {
        ByteBuffer copy = bareHeader(batch);
        copy.putLong(BatchFormat.PRODUCER_ID, BatchFormat.NO_PRODUCER_ID);
        copy.putShort(BatchFormat.PRODUCER_EPOCH, BatchFormat.NO_PRODUCER_EPOCH);
        copy.putInt(BatchFormat.BASE_SEQUENCE, BatchFormat.NO_SEQUENCE);
        return finish(copy, 0);
    }

    private static ByteBuffer bareHeader(RecordBatchView batch) {
        ByteBuffer copy =
                ByteBuffer.allocate(BatchFormat.RECORDS).put(header(batch)).flip();
        copy.putShort(BatchFormat.ATTRIBUTES, (short) (batch.attributes() & BatchFormat.LOG_APPEND_TIME_BIT));
        return copy;
    }

    private static ByteBuffer header(RecordBatchView batch) {
        return batch.buffer().slice(batch.position(), BatchFormat.RECORDS);
    }

    private static ByteBuffer finish(ByteBuffer copy, int count) {
        copy.putInt(BatchFormat.LENGTH, copy.limit() - BatchFormat.PREFIX);
        copy.putInt(BatchFormat.RECORD_COUNT, count);
        RecordBatchView view = new RecordBatchView().wrap(copy, 0);
        copy.putInt(BatchFormat.CRC, view.computeCrc());
        return copy;
    }
}
