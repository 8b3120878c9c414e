package io.odradek.log.batch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates a record batch before it is appended. Not thread-safe, because it reuses scratch state. Compressed batches
 * are not decompressed here; {@link ContentValidator} and {@link Repacking} do that first.
 */
public final class BatchValidator {

    private final RecordScan scan = new RecordScan();

    /**
     * Validates a client's batch and sets its timestamps according to the topic's timestamp type. {@code available} is
     * the number of bytes from the start of the batch.
     */
    public @Nullable BatchProblem checkProduced(RecordBatchView batch, int available, BatchRules rules, long nowMs) {
        BatchProblem problem = checkEnvelope(batch, available, rules);
        if (problem == null && !batch.isCompressed()) {
            problem = checkRecords(batch, rules, nowMs);
        }
        return problem == null ? applyTimestamps(batch, rules, nowMs) : problem;
    }

    /** Checks a client's batch apart from its records and timestamps. */
    static @Nullable BatchProblem checkEnvelope(RecordBatchView batch, int available, BatchRules rules) {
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
        return problem;
    }

    private @Nullable BatchProblem checkRecords(RecordBatchView batch, BatchRules rules, long nowMs) {
        String inconsistency = scan.scan(batch, rules, nowMs);
        return inconsistency == null ? scan.violation(rules, nowMs) : inconsistent(inconsistency);
    }

    static BatchProblem inconsistent(String reason) {
        return invalid("The record batch is inconsistent: " + reason);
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
        if (!batch.isCompressed()) {
            if (scan.maxTimestamp() != batch.maxTimestamp()) {
                batch.setMaxTimestamp(TimestampType.CREATE_TIME, scan.maxTimestamp());
            }
        } else if (rules.isTooOld(batch.baseTimestamp(), nowMs)) {
            return rules.timestampProblem(batch.baseTimestamp(), nowMs, List.of());
        } else if (rules.isTooNew(batch.maxTimestamp(), nowMs)) {
            return rules.timestampProblem(batch.maxTimestamp(), nowMs, List.of());
        }
        return null;
    }

    private static BatchProblem corrupt(String message) {
        return new BatchProblem(RejectReason.CORRUPT, message);
    }

    private static BatchProblem invalid(String message) {
        return new BatchProblem(RejectReason.INVALID_RECORD, message);
    }
}
