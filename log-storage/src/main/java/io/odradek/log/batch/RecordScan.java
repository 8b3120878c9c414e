package io.odradek.log.batch;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates the records of a batch without allocating objects for them: sizes must add up, and offset deltas must be 0, 1, 2, and so on.
 * Compressed records are scanned as they are decompressed, one block at a time. Retains what it has found in the last batch.
 * Not thread-safe.
 */
final class RecordScan {
    /** Limits the size of the response. */
    static final int MAX_REPORTED = 1000;

    private final RecordInput in = new RecordInput();
    private long maxTimestamp;
    private long refusedTimestamp;
    private long refusedDeliveryMs;
    private int largestRecord;

    /** Of the record that is being scanned. */
    private long deliveryMs;

    private List<Integer> withoutKey = List.of();
    private List<Integer> outOfTime = List.of();
    private List<Integer> dueTooLate = List.of();

    /** Scans an uncompressed batch. Returns a description of the problem, or null if the batch is well-formed. */
    @Nullable
    String scan(RecordBatchView batch, BatchRules rules, long nowMs) {
        try (in) {
            in.openUncompressed(batch);
            return scanRecords(batch, rules, nowMs);
        } catch (MalformedRecordException e) {
            return e.getMessage();
        }
    }

    /**
     * Scans a compressed batch, with the same result.
     *
     * @param buffer holds one block; its maximum size limits all blocks together
     * @throws MalformedRecordException if the records cannot be decompressed within that size
     */
    @Nullable
    String scanCompressed(RecordBatchView batch, BatchRules rules, long nowMs, BoundedByteArray buffer) {
        try (in) {
            in.openCompressed(batch, Lz4Frames.Dialect.PRODUCED, buffer, buffer.maxSize());
            return scanRecords(batch, rules, nowMs);
        }
    }

    private @Nullable String scanRecords(RecordBatchView batch, BatchRules rules, long nowMs) {
        maxTimestamp = BatchFormat.NO_TIMESTAMP;
        largestRecord = 0;

        withoutKey = List.of();
        outOfTime = List.of();
        dueTooLate = List.of();
        int count = batch.recordCount();
        long baseTimestamp = batch.baseTimestamp();
        for (int i = 0; i < count; i++) {
            int size = in.readInt();
            long recordEnd = in.position() + size;
            var _ = in.readByte();
            long timestamp = baseTimestamp + in.readLong();
            int offsetDelta = in.readInt();
            if (offsetDelta != i) {
                return "record " + i + " has offset delta " + offsetDelta;
            }
            int keyLength = in.readInt();
            if (!skip(keyLength, recordEnd) || !skip(in.readInt(), recordEnd)) {
                return "record " + i + " has a key or value of an invalid length";
            }
            int headers = in.readInt();
            if (headers < 0 || headers > recordEnd - in.position()) {
                return "record " + i + " declares " + headers + " headers";
            }
            deliveryMs = DeliveryHeader.NONE;
            for (int h = 0; h < headers; h++) {
                if (!scanHeader(recordEnd)) {
                    return "record " + i + " has a header of an invalid length";
                }
            }
            if (in.position() != recordEnd) {
                return "record " + i + " does not match its declared size";
            }
            maxTimestamp = Math.max(maxTimestamp, timestamp);
            largestRecord = Math.max(largestRecord, size);
            if (keyLength < 0 && rules.keyRequired()) {
                withoutKey = with(withoutKey, i);
            }
            if (rules.refusesTimestamp(timestamp, nowMs)) {
                refusedTimestamp = timestamp;
                outOfTime = with(outOfTime, i);
            }
            if (rules.refusesDeliveryTime(deliveryMs, timestamp, nowMs)) {
                refusedDeliveryMs = deliveryMs;
                dueTooLate = with(dueTooLate, i);
            }
        }
        return in.hasRemaining() ? "more bytes follow the last of " + count + " records" : null;
    }

    /** Returns false if a length is invalid. Only a {@link DeliveryHeader} allocates. */
    private boolean scanHeader(long recordEnd) {
        int keyLength = in.readInt();
        if (keyLength != DeliveryHeader.NAME.length() || keyLength > recordEnd - in.position()) {
            return keyLength >= 0 && skip(keyLength, recordEnd) && skip(in.readInt(), recordEnd);
        }
        boolean isDelivery = true;
        for (int i = 0; i < keyLength; i++) {
            isDelivery &= Character.toLowerCase(in.readByte() & 0xff) == DeliveryHeader.NAME.charAt(i);
        }
        int length = in.readInt();
        if (isDelivery && length > 0 && length <= Math.min(DeliveryHeader.TEXT_BYTES_MAX, recordEnd - in.position())) {
            deliveryMs = DeliveryHeader.parse(in.read(length));
            return true;
        }
        deliveryMs = isDelivery ? DeliveryHeader.NONE : deliveryMs;
        return skip(length, recordEnd);
    }

    private static List<Integer> with(List<Integer> found, int index) {
        List<Integer> all = found.isEmpty() ? new ArrayList<>() : found;
        if (all.size() < MAX_REPORTED) {
            all.add(index);
        }
        return all;
    }

    /** Only -1 stands for null: librdkafka cannot read a record with another negative length. */
    private boolean skip(int length, long recordEnd) {
        return length >= -1 && in.skip(length, recordEnd);
    }

    /** What the scan of a compressed batch has decompressed, even if it has failed. */
    long decompressedBytes() {
        return in.decodedBytes();
    }

    long maxTimestamp() {
        return maxTimestamp;
    }

    int largestRecord() {
        return largestRecord;
    }

    /** Why the topic does not accept the well-formed records; null if it does. */
    @Nullable
    BatchProblem violation(BatchRules rules, long nowMs) {
        if (!withoutKey.isEmpty()) {
            return new BatchProblem(
                    RejectReason.INVALID_RECORD,
                    "A compacted topic does not accept records without a key",
                    List.copyOf(withoutKey));
        }
        if (!outOfTime.isEmpty()) {
            return rules.timestampProblem(refusedTimestamp, nowMs, List.copyOf(outOfTime));
        }
        return dueTooLate.isEmpty() ? null : rules.deliveryTimeProblem(refusedDeliveryMs, List.copyOf(dueTooLate));
    }
}
