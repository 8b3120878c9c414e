package io.odradek.log.batch;

import java.util.List;

/**
 * A topic's validation settings for produced batches.
 *
 * @param maxMessageBytes {@code max.message.bytes}: the maximum size of a batch as received
 * @param timestampType {@code message.timestamp.type}
 * @param timestampBeforeMaxMs how far a record's timestamp may be in the past
 * @param timestampAfterMaxMs how far it may be in the future
 * @param keyRequired whether every record needs a key, as in a compacted topic
 */
public record BatchRules(
        int maxMessageBytes,
        TimestampType timestampType,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        boolean keyRequired) {

    /** Apache Kafka's defaults. */
    public static final BatchRules DEFAULT = new BatchRules(
            1024 * 1024 + BatchFormat.PREFIX, TimestampType.CREATE_TIME, Long.MAX_VALUE, 3_600_000, false);

    boolean isTooOld(long timestamp, long nowMs) {
        return timestamp != BatchFormat.NO_TIMESTAMP && nowMs - timestamp > timestampBeforeMaxMs;
    }

    boolean isTooNew(long timestamp, long nowMs) {
        return timestamp != BatchFormat.NO_TIMESTAMP && timestamp - nowMs > timestampAfterMaxMs;
    }

    boolean refusesTimestamp(long timestamp, long nowMs) {
        return timestampType == TimestampType.CREATE_TIME && (isTooOld(timestamp, nowMs) || isTooNew(timestamp, nowMs));
    }

    /** @param records the indexes of the records with such timestamps, if they are known */
    BatchProblem timestampProblem(long timestamp, long nowMs, List<Integer> records) {
        String limit = isTooOld(timestamp, nowMs)
                ? "message.timestamp.before.max.ms=" + timestampBeforeMaxMs
                : "message.timestamp.after.max.ms=" + timestampAfterMaxMs;
        return new BatchProblem(
                RejectReason.INVALID_TIMESTAMP,
                "Timestamp %d is further from the broker's clock (%d) than %s".formatted(timestamp, nowMs, limit),
                records);
    }

    public BatchRules withMaxMessageBytes(int bytes) {
        return new BatchRules(bytes, timestampType, timestampBeforeMaxMs, timestampAfterMaxMs, keyRequired);
    }
}
