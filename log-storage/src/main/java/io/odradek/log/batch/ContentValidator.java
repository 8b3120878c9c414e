package io.odradek.log.batch;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the records inside a client's compressed batches, holding only one block of them at a time. Like Apache Kafka, it corrects a
 * wrong maximum timestamp, in place. Not thread-safe.
 */
public final class ContentValidator {
    /** A larger buffer is not kept for the next batch. */
    private static final int KEPT_BYTES_MAX = 1 << 20;

    private final RecordScan scan = new RecordScan();
    private final RecordBatchView view = new RecordBatchView();
    private BoundedByteArray block;
    private long decompressedBytes;

    /** @param bytesMax the limit for a decompressed batch; it is lower if the heap could not hold such a batch later */
    public ContentValidator(int bytesMax) {
        this.block = new BoundedByteArray(0, Math.min(bytesMax, Codecs.MAX_DECOMPRESSED_BYTES));
    }

    /**
     * Returns null if the batches are valid.
     *
     * @param recordBytesMax {@code max.decompressed.message.bytes}
     */
    public @Nullable BatchProblem check(ByteBuffer records, BatchRules rules, int recordBytesMax, long nowMs) {
        decompressedBytes = 0;
        for (int at = records.position(); at < records.limit(); at += view.sizeInBytes()) {
            BatchProblem problem = BatchValidator.checkEnvelope(view.wrap(records, at), records.limit() - at, rules);
            if (problem == null && view.isCompressed()) {
                problem = decompressedBytes > block.maxSize() ? tooLarge() : checkRecords(rules, recordBytesMax, nowMs);
            }
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    private BatchProblem tooLarge() {
        return new BatchProblem(
                RejectReason.TOO_LARGE,
                ("The records decompress to more than %d bytes; send smaller batches, or raise the topic's"
                                + " max.message.bytes above their decompressed size and the broker's heap above four times that")
                        .formatted(block.maxSize()));
    }

    private @Nullable BatchProblem checkRecords(BatchRules rules, int recordBytesMax, long nowMs) {
        try {
            String inconsistency = scan.scanCompressed(view, rules, nowMs, block);
            return inconsistency == null
                    ? judge(rules, recordBytesMax, nowMs)
                    : BatchValidator.inconsistent(inconsistency);
        } catch (MalformedRecordException e) {
            // The checksum matches, so a retry would bring the same bytes.
            RejectReason reason = e.reason() == RejectReason.CORRUPT ? RejectReason.INVALID_RECORD : e.reason();
            return reason == RejectReason.TOO_LARGE
                    ? tooLarge()
                    : new BatchProblem(reason, "The record batch was rejected: " + e.getMessage());
        } finally {
            decompressedBytes += scan.decompressedBytes();
            if (block.size() + block.available() > KEPT_BYTES_MAX) {
                block = new BoundedByteArray(0, block.maxSize());
            }
        }
    }

    private @Nullable BatchProblem judge(BatchRules rules, int recordBytesMax, long nowMs) {
        if (scan.largestRecord() > recordBytesMax) {
            return new BatchProblem(
                    RejectReason.INVALID_RECORD,
                    "A record decompresses to %d bytes, more than max.decompressed.message.bytes=%d"
                            .formatted(scan.largestRecord(), recordBytesMax));
        }
        if (view.timestampType() == TimestampType.CREATE_TIME && view.maxTimestamp() != scan.maxTimestamp()) {
            view.setMaxTimestamp(TimestampType.CREATE_TIME, scan.maxTimestamp());
        }
        return scan.violation(rules, nowMs);
    }

    /** What the last check has decompressed, as a measure of its cost. */
    public long decompressedBytes() {
        return decompressedBytes;
    }
}
