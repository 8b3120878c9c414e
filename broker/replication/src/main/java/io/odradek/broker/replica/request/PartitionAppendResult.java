package io.odradek.broker.replica.request;

import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a produce request for one partition.
 *
 * @param appendTimeMs -1 unless the topic uses LogAppendTime
 * @param invalidRecords the indexes in the batch of the records that caused {@code message}
 * @param recordMessages a message for each of them; empty if {@code message} applies to all
 */
public record PartitionAppendResult(
        ErrorCode error,
        @Nullable String message,
        long firstOffset,
        long appendTimeMs,
        long logStartOffset,
        int leader,
        int leaderEpoch,
        List<Integer> invalidRecords,
        List<String> recordMessages) {
    public PartitionAppendResult(
            ErrorCode error,
            @Nullable String message,
            long firstOffset,
            long appendTimeMs,
            long logStartOffset,
            int leader,
            int leaderEpoch) {
        this(error, message, firstOffset, appendTimeMs, logStartOffset, leader, leaderEpoch, List.of(), List.of());
    }

    /** The records are invalid, regardless of which broker leads the partition. */
    public static PartitionAppendResult rejected(BatchProblem problem) {
        return new PartitionAppendResult(
                AppendErrorCodes.code(problem.reason()),
                problem.message(),
                -1,
                -1,
                -1,
                -1,
                -1,
                problem.records(),
                List.of());
    }

    public static PartitionAppendResult rejected(AppendOutcome.Rejected rejected, int leader, int epoch) {
        return new PartitionAppendResult(
                AppendErrorCodes.code(rejected.reason()),
                rejected.message(),
                -1,
                -1,
                -1,
                leader,
                epoch,
                rejected.records(),
                List.of());
    }

    public static PartitionAppendResult invalidRecords(String message, List<Integer> indexes, List<String> messages) {
        return new PartitionAppendResult(
                ErrorCode.INVALID_RECORD, message, -1, -1, -1, -1, -1, List.copyOf(indexes), List.copyOf(messages));
    }

    /** The same error, without the list of records. */
    PartitionAppendResult withoutRecordErrors() {
        return failed(error, message, leader, leaderEpoch);
    }

    public static PartitionAppendResult failed(ErrorCode error, @Nullable String message, int leader, int epoch) {
        return new PartitionAppendResult(error, message, -1, -1, -1, leader, epoch);
    }

    /** Maps the log's reasons for rejecting a batch to Kafka error codes. */
    static final class AppendErrorCodes {
        private AppendErrorCodes() {}

        static ErrorCode code(RejectReason reason) {
            return switch (reason) {
                case CORRUPT -> ErrorCode.CORRUPT_MESSAGE;
                case TOO_LARGE -> ErrorCode.MESSAGE_TOO_LARGE;
                case LARGER_THAN_SEGMENT -> ErrorCode.RECORD_LIST_TOO_LARGE;
                case INVALID_RECORD -> ErrorCode.INVALID_RECORD;
                case UNUSABLE_CODEC -> ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
                case UNSUPPORTED_FORMAT -> ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT;
                case INVALID_TIMESTAMP -> ErrorCode.INVALID_TIMESTAMP;
                case OUT_OF_ORDER_SEQUENCE -> ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
                case INVALID_PRODUCER_EPOCH -> ErrorCode.INVALID_PRODUCER_EPOCH;
                case COORDINATOR_FENCED -> ErrorCode.TRANSACTION_COORDINATOR_FENCED;
                case UNEXPECTED_OFFSET -> ErrorCode.UNKNOWN_SERVER_ERROR;
            };
        }
    }
}
