package io.odradek.log.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Validates a record batch before it is appended. Not thread-safe, because it reuses scratch state. Compressed batches
 * are not decompressed: the checksum covers their records, and the log does not depend on their contents. If the
 * topic's rules do, or the header lacks the maximum timestamp, {@link Repacking} decompresses them first.
 */
public final class BatchValidator {

    private final RecordScan scan = new RecordScan();

    /**
     * Validates a client's batch and sets its timestamps according to the topic's timestamp type. {@code available} is
     * the number of bytes from the start of the batch.
     */
    public @Nullable BatchProblem checkProduced(RecordBatchView batch, int available, BatchRules rules, long nowMs) {
        BatchProblem problem = checkBytes(batch, available);
        if (problem == null && batch.sizeInBytes() > rules.maxMessageBytes()) {
            problem = new BatchProblem(
                    RejectReason.TOO_LARGE,
                    "The record batch size of "
                            + batch.sizeInBytes()
                            + " bytes exceeds max.message.bytes="
                            + rules.maxMessageBytes()
                            + "; send smaller batches or raise it for the topic");
        }
        if (problem == null) {
            problem = checkCrc(batch);
        }
        if (problem == null) {
            problem = checkHeader(batch);
        }
        if (problem == null && batch.isControl()) {
            problem = invalid("Clients cannot write control batches");
        }
        if (problem == null && !batch.isCompressed()) {
            problem = checkRecords(batch, rules);
        }
        return problem == null ? applyTimestamps(batch, rules, nowMs) : problem;
    }

    private @Nullable BatchProblem checkRecords(RecordBatchView batch, BatchRules rules) {
        String inconsistency = scan.scan(batch);
        if (inconsistency != null) {
            return invalid("The record batch is inconsistent: " + inconsistency);
        }
        return rules.keyRequired() && scan.hasNullKey()
                ? new BatchProblem(
                        RejectReason.INVALID_RECORD,
                        "A compacted topic does not accept records without a key",
                        InvalidRecordFinder.find(batch, record -> record.key() == null))
                : null;
    }

    /** Checks only the size, format and checksum of a batch, not its contents. */
    public static @Nullable BatchProblem checkIntegrity(RecordBatchView batch, int available) {
        BatchProblem problem = checkBytes(batch, available);
        return problem == null ? checkCrc(batch) : problem;
    }

    /** Checks that the records of a client's batch can be iterated. It reads only the header. */
    public static @Nullable BatchProblem checkProducedHeader(RecordBatchView batch, int available) {
        BatchProblem problem = checkBytes(batch, available);
        if (problem == null) {
            problem = checkHeader(batch);
        }
        return problem == null && batch.isControl() ? invalid("Clients cannot write control batches") : problem;
    }

    private static @Nullable BatchProblem checkCrc(RecordBatchView batch) {
        return batch.isCrcValid() ? null : corrupt("The record batch is corrupt: its checksum does not match");
    }

    /** Checks that a batch which the leader has already validated is complete and unchanged. */
    public @Nullable BatchProblem checkReplicated(RecordBatchView batch, int available) {
        BatchProblem problem = checkBytes(batch, available);
        if (problem == null && !batch.isCrcValid()) {
            problem = corrupt("The checksum of the replicated " + batch + " does not match");
        }
        if (problem == null && (batch.baseOffset() < 0 || batch.lastOffsetDelta() < 0)) {
            problem = corrupt("The replicated " + batch + " has negative offsets");
        }
        return problem;
    }

    private static @Nullable BatchProblem checkBytes(RecordBatchView batch, int available) {
        if (available < BatchFormat.MAGIC_END) {
            return corrupt(available + " bytes are too few for a record batch");
        }
        byte magic = batch.magic();
        if (magic == 0 && batch.sizeInBytes() == BatchFormat.PREFIX) {
            return corrupt("The batch header consists of zero bytes");
        }
        if (magic >= 0 && magic < BatchFormat.CURRENT_MAGIC) {
            return new BatchProblem(
                    RejectReason.UNSUPPORTED_FORMAT,
                    "Message format "
                            + magic
                            + " is not accepted here; use a client that writes format 2 (0.11 or"
                            + " later)");
        }
        if (magic != BatchFormat.CURRENT_MAGIC) {
            return corrupt("Unknown message format " + magic);
        }
        if (available < BatchFormat.RECORDS) {
            return corrupt(available + " bytes are too few for a record batch");
        }
        int size = batch.sizeInBytes();
        if (size < BatchFormat.RECORDS || size > available) {
            return corrupt(
                    "The record batch declares a size of " + size + " bytes, but the data has " + available + " bytes");
        }
        return null;
    }

    private static @Nullable BatchProblem checkHeader(RecordBatchView batch) {
        int count = batch.recordCount();
        if (count <= 0) {
            return invalid("A record batch must contain at least one record, but its record count is " + count);
        }
        if (batch.lastOffsetDelta() != count - 1) {
            return invalid("The record batch declares "
                    + count
                    + " records, but its last offset delta is "
                    + batch.lastOffsetDelta());
        }
        if (!Compression.isKnown(batch.compressionId())) {
            return invalid("Unknown compression type id " + batch.compressionId());
        }
        if (batch.hasProducerId()) {
            if (batch.producerId() < 0 || batch.producerEpoch() < 0 || batch.baseSequence() < 0) {
                return invalid("Producer id "
                        + batch.producerId()
                        + " has epoch "
                        + batch.producerEpoch()
                        + " and sequence "
                        + batch.baseSequence()
                        + ", which must not be negative");
            }
        } else if (batch.isTransactional()) {
            return invalid("A transactional batch needs a producer id");
        }
        return null;
    }

    private @Nullable BatchProblem applyTimestamps(RecordBatchView batch, BatchRules rules, long nowMs) {
        if (rules.timestampType() == TimestampType.LOG_APPEND_TIME) {
            batch.setMaxTimestamp(TimestampType.LOG_APPEND_TIME, nowMs);
            return null;
        }
        if (batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
            return new BatchProblem(
                    RejectReason.INVALID_TIMESTAMP,
                    "The batch has the timestamp type LogAppendTime, but the topic uses"
                            + " message.timestamp.type=CreateTime");
        }
        long max = batch.isCompressed() ? batch.maxTimestamp() : scan.maxTimestamp();
        long min = batch.isCompressed() ? batch.baseTimestamp() : scan.minTimestamp();
        if (rules.isTooOld(min, nowMs)) {
            return timestampOutOfRange(
                    batch,
                    record -> rules.isTooOld(record.timestamp(), nowMs),
                    "Timestamp %d is further from the broker's clock (%d) than message.timestamp.before.max.ms=%d"
                            .formatted(min, nowMs, rules.timestampBeforeMaxMs()));
        }
        if (rules.isTooNew(max, nowMs)) {
            return timestampOutOfRange(
                    batch,
                    record -> rules.isTooNew(record.timestamp(), nowMs),
                    "Timestamp %d is further from the broker's clock (%d) than message.timestamp.after.max.ms=%d"
                            .formatted(max, nowMs, rules.timestampAfterMaxMs()));
        }
        if (max != batch.maxTimestamp()) {
            batch.setMaxTimestamp(TimestampType.CREATE_TIME, max);
        }
        return null;
    }

    /** The offending records are listed only for an uncompressed batch. */
    private static BatchProblem timestampOutOfRange(
            RecordBatchView batch, Predicate<LogRecord> faulty, String message) {
        return new BatchProblem(
                RejectReason.INVALID_TIMESTAMP,
                message,
                batch.isCompressed() ? List.of() : InvalidRecordFinder.find(batch, faulty));
    }

    private static BatchProblem corrupt(String message) {
        return new BatchProblem(RejectReason.CORRUPT, message);
    }

    private static BatchProblem invalid(String message) {
        return new BatchProblem(RejectReason.INVALID_RECORD, message);
    }

    /** Finds the records that caused a batch to be rejected, so that the Produce response can list them. */
    static final class InvalidRecordFinder {
        /** Limits the size of the response. */
        static final int MAX_REPORTED = 1000;

        private InvalidRecordFinder() {}

        /**
         * Returns the indexes of the records that match {@code isInvalid}. The batch must be well-formed and uncompressed.
         */
        static List<Integer> find(RecordBatchView batch, Predicate<LogRecord> isInvalid) {
            List<Integer> found = new ArrayList<>();
            RecordIterator records = new RecordIterator(batch, batch.sizeInBytes());
            for (int i = 0; records.hasNext() && found.size() < MAX_REPORTED; i++) {
                if (isInvalid.test(records.next())) {
                    found.add(i);
                }
            }
            return List.copyOf(found);
        }
    }
}
