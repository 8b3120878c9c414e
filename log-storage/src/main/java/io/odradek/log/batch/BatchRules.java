package io.odradek.log.batch;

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

    public BatchRules withMaxMessageBytes(int bytes) {
        return new BatchRules(bytes, timestampType, timestampBeforeMaxMs, timestampAfterMaxMs, keyRequired);
    }
}
