package io.odradek.log.remote;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.clean.DeliveryRules;
import java.nio.ByteBuffer;

/**
 * What is known about one object, or about a run of adjacent objects, without reading them.
 *
 * @param endOffset exclusive
 * @param endEpoch the leader epoch at {@code endOffset - 1}, or -1
 * @param bytes the size of the record batches, without footers
 * @param maxTimestamp the largest record timestamp, or -1
 * @param retentionTimestamp the largest batch timestamp; the upload time of an object that has none
 * @param deliveryTimestamp the latest {@code delivery.time} header, or {@link DeliveryHeader#NONE}
 * @param uploadedMs when the newest of these records were first uploaded
 * @param deleteHorizonMs the earliest delete horizon of a batch (KIP-534), or {@link #NO_DELETE_HORIZON}
 */
public record RangeSummary(
        long baseOffset,
        long endOffset,
        int endEpoch,
        long bytes,
        long objectCount,
        long maxTimestamp,
        long retentionTimestamp,
        long deliveryTimestamp,
        long uploadedMs,
        long deleteHorizonMs) {

    public static final long NO_DELETE_HORIZON = Long.MAX_VALUE;

    static final int BYTES = 9 * Long.BYTES + Integer.BYTES;

    public RangeSummary {
        if (baseOffset < 0 || endOffset < baseOffset || bytes < 0 || objectCount < 0) {
            throw new IllegalArgumentException("invalid range: offsets %d to %d, %d bytes, %d objects"
                    .formatted(baseOffset, endOffset, bytes, objectCount));
        }
    }

    /** A range without objects at {@code offset}. */
    public static RangeSummary empty(long offset, int endEpoch) {
        long none = BatchFormat.NO_TIMESTAMP;
        return new RangeSummary(
                offset, offset, endEpoch, 0, 0, none, none, DeliveryHeader.NONE, none, NO_DELETE_HORIZON);
    }

    /** The time from which {@code retention.ms} counts: no record of the range is due later. */
    public long dueMs(DeliveryRules rules) {
        return rules.dueMs(retentionTimestamp, deliveryTimestamp);
    }

    /** See {@link DeliveryRules#spares}. */
    public boolean isSpared(DeliveryRules rules, long nowMs) {
        return rules.spares(retentionTimestamp, deliveryTimestamp, nowMs);
    }

    /** The summary of this range and the one that begins at its end. */
    RangeSummary followedBy(RangeSummary next) {
        if (next.baseOffset != endOffset) {
            throw new IllegalArgumentException(
                    "a range that ends at offset " + endOffset + " is followed by offset " + next.baseOffset);
        }
        return new RangeSummary(
                baseOffset,
                next.endOffset,
                next.endEpoch,
                bytes + next.bytes,
                objectCount + next.objectCount,
                Math.max(maxTimestamp, next.maxTimestamp),
                Math.max(retentionTimestamp, next.retentionTimestamp),
                Math.max(deliveryTimestamp, next.deliveryTimestamp),
                Math.max(uploadedMs, next.uploadedMs),
                Math.min(deleteHorizonMs, next.deleteHorizonMs));
    }

    void writeTo(ByteBuffer out) {
        out.putLong(baseOffset).putLong(endOffset).putInt(endEpoch);
        out.putLong(bytes).putLong(objectCount);
        out.putLong(maxTimestamp).putLong(retentionTimestamp).putLong(deliveryTimestamp);
        out.putLong(uploadedMs).putLong(deleteHorizonMs);
    }

    static RangeSummary readFrom(ByteBuffer in) {
        return new RangeSummary(
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong());
    }
}
